package simnet

import (
	"net"
	"net/netip"
	"syscall"

	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

// backlogMax bounds the connections that wait for Accept. Further attempts get no answer.
const backlogMax = 128

type listener struct {
	n       *Network
	process simrt.Process
	address netip.AddrPort
	backlog chan *conn
	closed  chan struct{}
}

func (n *Network) listen(address string) (net.Listener, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	at, err := netip.ParseAddrPort(address)
	if n.listeners[at] != nil {
		err = syscall.EADDRINUSE
	}
	if err != nil {
		return nil, opError("listen", err)
	}
	l := &listener{n, simrt.Current(), at, make(chan *conn, backlogMax), make(chan struct{})}
	if n.machines[l.process] != nil { // a killed goroutine runs until it blocks
		n.listeners[at] = l
	}
	return l, nil
}

// Listens reports whether a process listens at an address.
func (n *Network) Listens(address string) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.listeners[netip.MustParseAddrPort(address)] != nil
}

func (l *listener) Addr() net.Addr { return net.TCPAddrFromAddrPort(l.address) }

func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.backlog:
		return c, nil
	case <-l.closed:
		return nil, opError("accept", net.ErrClosed)
	}
}

func (l *listener) Close() error {
	l.n.mu.Lock()
	defer l.n.mu.Unlock()
	if l.n.listeners[l.address] != l {
		return opError("close", net.ErrClosed)
	}
	delete(l.n.listeners, l.address)
	close(l.closed)
	for {
		select {
		case c := <-l.backlog:
			c.close()
		default:
			return nil
		}
	}
}
