package proxy

import (
	"net"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/chaos/network"
)

const (
	// dialTimeout bounds the connection to the proxy's target, which is on this machine.
	dialTimeout = 2 * time.Second
	// acceptPause is the wait after a failed accept, whose usual cause is a lack of file
	// descriptors.
	acceptPause = 20 * time.Millisecond
)

// proxy listens on a port and forwards connections to one address of one node.
type proxy struct {
	network  *Network
	node     int
	target   string
	peers    bool
	listener net.Listener
	running  sync.WaitGroup
	done     chan struct{} // closed when the proxy shuts down

	mu     sync.Mutex
	open   map[*connection]struct{}
	closed bool
}

func newProxy(n *Network, node int, target string, peers bool, l net.Listener) *proxy {
	return &proxy{
		network: n, node: node, target: target, peers: peers, listener: l, done: make(chan struct{}),
		open: map[*connection]struct{}{},
	}
}

func (p *proxy) accept() {
	for {
		c, err := p.listener.Accept()
		if err == nil {
			p.running.Go(func() { p.serve(c.(*net.TCPConn)) })
			continue
		}
		select {
		case <-p.done:
			return
		case <-time.After(acceptPause):
		}
	}
}

// serve forwards one accepted connection until it is closed.
func (p *proxy) serve(near *net.TCPConn) {
	from, ok := p.identifySource(near)
	if !ok {
		abort(near)
		return
	}
	link := network.Link{From: from, To: p.node}
	c := &connection{
		link: link, up: p.network.gate(link), down: p.network.gate(link.Back()), client: near,
		done: make(chan struct{}),
	}
	if !p.track(c) {
		abort(near)
		return
	}
	defer p.untrack(c)
	c.run(p.target)
}

// identifySource returns the node that opened a connection, or network.Clients on a client port. It
// returns false if the node cannot be identified.
func (p *proxy) identifySource(c net.Conn) (int, bool) {
	if !p.peers {
		return network.Clients, true
	}
	node, ok := p.network.identify(c.RemoteAddr(), c.LocalAddr())
	if !ok {
		p.network.mu.Lock()
		p.network.unidentified++
		p.network.mu.Unlock()
	}
	return node, ok
}

// track registers an open connection. It returns false if the proxy is closed or has reached its
// limit of connections.
func (p *proxy) track(c *connection) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed || len(p.open) >= connectionsMax {
		return false
	}
	p.open[c] = struct{}{}
	return true
}

func (p *proxy) untrack(c *connection) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.open, c)
}

func (p *proxy) forEachConnection(do func(*connection)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for c := range p.open {
		do(c)
	}
}

func (p *proxy) close() error {
	p.mu.Lock()
	already := p.closed
	p.closed = true
	p.mu.Unlock()
	if already {
		return nil
	}
	close(p.done)
	err := p.listener.Close()
	p.forEachConnection((*connection).reset)
	p.running.Wait()
	return err
}

// abort closes a connection so that its other end gets a TCP reset.
func abort(c *net.TCPConn) {
	_ = c.SetLinger(0) // fails only if the connection is already closed
	c.Close()
}
