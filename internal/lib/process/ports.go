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
	// portsLowest and portsHighest bound the ports that FreePorts returns. They are below the
	// ephemeral range, so that no outgoing connection takes the port of a node while it restarts.
	portsLowest  = 12000
	portsHighest = 32000
	// claimOffset is added to the number of a TCP port to get the UDP port that is bound to reserve
	// it. The UDP port with the TCP port's own number must stay free, because `lockstep up` uses it
	// as a lock.
	claimOffset = portsHighest - portsLowest
	// claimsMax limits the UDP sockets that are held open to reserve TCP ports. Beyond it the
	// oldest reservation is released.
	claimsMax = 512
)

// portAllocator hands out TCP ports for servers that start listening later, and again after a
// restart. In between such a port looks free, so the allocator reserves it by binding a UDP socket.
// Other processes see that socket, it does not hinder the server, and it is closed when this
// process exits.
type portAllocator struct {
	mu sync.Mutex
	// next selects the next port to try: portsLowest plus next, modulo the size of the range.
	next   int
	claims []io.Closer
}

var ownPorts = portAllocator{next: os.Getpid() * 64}

// FreePorts reserves `count` consecutive free TCP ports on loopback, and returns the first. No
// other call, in this process or in another, gets them while the reservation lasts: until this
// process exits, or has made claimsMax newer reservations.
func FreePorts(count int) (first int, err error) { return ownPorts.take(count) }

func (p *portAllocator) take(count int) (first int, err error) {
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

func (p *portAllocator) claim(port int) error {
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

// tryBind fails if a TCP port is in use on any address. It does not listen. It blocks forks
// meanwhile, since a forked child would hold the port until its exec.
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

// Loopback returns the loopback address with the given port.
func Loopback(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }
