package host

import (
	"bytes"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// network intercepts the peer connections of a group. It can partition one node and limit the rate
// of all links. Clients still reach every node.
type network struct {
	g        *group
	isolated atomic.Pointer[member]
	rate     atomic.Int64 // bytes per second into each node; 0: no limit
}

// withNetwork must be called before the nodes start. It does not outlast a restart.
func (g *group) withNetwork() *network {
	n := &network{g: g}
	for _, m := range g.members {
		m.sockets.Peer = &peerListener{Listener: m.sockets.Peer, network: n, owner: m}
	}
	return n
}

type peerListener struct {
	net.Listener
	network *network
	owner   *member
	wire    sync.Mutex // held while bytes take their time
}

func (l *peerListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &peerConn{Conn: c, listener: l}, nil
}

type peerConn struct {
	net.Conn
	listener *peerListener
	dialler  atomic.Pointer[member] // known from its address in the handshake
}

func (c *peerConn) cut() bool {
	m := c.listener.network.isolated.Load()
	return m != nil && (m == c.listener.owner || m == c.dialler.Load())
}

func (c *peerConn) Read(b []byte) (int, error) {
	l := c.listener
	for {
		n, err := c.Conn.Read(b[:min(len(b), 16<<10)])
		for _, m := range l.network.g.members {
			if c.dialler.Load() == nil && bytes.Contains(b[:n], []byte(m.config.PeerAddress)) {
				c.dialler.Store(m)
			}
		}
		if rate := l.network.rate.Load(); rate > 0 {
			l.wire.Lock()
			time.Sleep(time.Duration(n) * time.Second / time.Duration(rate))
			l.wire.Unlock()
		}
		if err != nil || !c.cut() {
			return n, err
		}
	}
}

func (c *peerConn) Write(b []byte) (int, error) {
	if c.cut() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}
