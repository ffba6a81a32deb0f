package process

import (
	"errors"
	"io"
	"net"
	"os"
	"strconv"
	"sync"
	"syscall"
)

const (
	// portsLowest and portsHighest lie below what systems hand out to outgoing connections, so that a node finds its port free
	// when it starts again.
	portsLowest  = 12000
	portsHighest = 32000
	// claimOffset is from a port to the UDP port that claims it. The one of the same number stays free: `lockstep up` uses it as a lock.
	claimOffset = portsHighest - portsLowest
	// claimsMax bounds the descriptors of claims. The oldest claim ends first.
	claimsMax = 512
)

// ports hands out TCP ports for servers that listen later, and again after a restart. In between a port looks free, so it is claimed by a UDP socket:
// other processes see that, it is in no server's way, and it ends with this process.
type ports struct {
	mu     sync.Mutex
	next   int // from portsLowest
	claims []io.Closer
}

var ownPorts = ports{next: os.Getpid() * 64}

// FreePorts finds so many free ports in a row on loopback, and returns the first. No other call gets them, in this process or in another.
func FreePorts(count int) (first int, err error) { return ownPorts.take(count) }

func (p *ports) take(count int) (first int, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	row := 0
	for range portsHighest - portsLowest {
		port := portsLowest + p.next%(portsHighest-portsLowest)
		p.next++
		if port == portsLowest {
			row = 0
		}
		if err = p.claim(port); err != nil {
			row = 0
		} else if row++; row >= count {
			return port - row + 1, nil
		}
	}
	return 0, errors.Join(errors.New("no free ports found"), err)
}

func (p *ports) claim(port int) error {
	claim, err := net.ListenPacket("udp4", Loopback(port+claimOffset))
	if err != nil {
		return err
	}
	if err := tryBind(port); err != nil {
		claim.Close()
		return err
	}
	if p.claims = append(p.claims, claim); len(p.claims) > claimsMax {
		p.claims[0].Close()
		p.claims = p.claims[1:]
	}
	return nil
}

// tryBind fails if a TCP port is in use on any address. It does not listen, and no child is forked meanwhile, which would hold the port until its exec.
func tryBind(port int) error {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		return err
	}
	defer syscall.Close(socket)
	return syscall.Bind(socket, &syscall.SockaddrInet4{Port: port})
}

// Loopback is the address of a port on this machine alone.
func Loopback(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }
