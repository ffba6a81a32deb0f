package transport

import (
	"net"
	"sync"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/internal/lib/socket"
)

// backlogConn is a connection whose Write never blocks once enabled is set: it buffers what the
// socket does not accept, and a goroutine writes that backlog. It is a layer below TLS, because TLS
// can't continue after a partial write. Callers bound the backlog to one packet by checking
// isDrained before each packet or calling awaitDrained after it.
type backlogConn struct {
	net.Conn
	enabled atomic.Bool
	isProbe bool // the connection was accepted from ProbeTLS; set during the TLS handshake

	mu      sync.Mutex
	backlog []byte
	drained chan struct{} // closed when the backlog is written; nil without a backlog
	err     error         // of the first failed write
}

func (c *backlogConn) Write(b []byte) (int, error) {
	if !c.enabled.Load() {
		return c.Conn.Write(b)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	n := 0
	if c.err == nil && c.drained == nil {
		invariant.Equal(len(c.backlog), 0, "no write overtakes bytes of the backlog")
		n, c.err = socket.TryWrite(c.Conn, b)
	}
	if c.err != nil || n == len(b) {
		return n, c.err
	}
	c.backlog = append(c.backlog, b[n:]...)
	if c.drained == nil {
		c.drained = make(chan struct{})
		go c.drain()
	}
	return len(b), nil
}

func (c *backlogConn) drain() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for len(c.backlog) > 0 && c.err == nil {
		b := c.backlog
		c.backlog = nil
		c.mu.Unlock()
		_, err := c.Conn.Write(b)
		c.mu.Lock()
		c.err = err
	}
	close(c.drained)
	c.drained, c.backlog = nil, nil
}

// isDrained reports whether the backlog is empty.
func (c *backlogConn) isDrained() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.drained == nil
}

// awaitDrained waits until the current backlog is written or the connection has failed.
func (c *backlogConn) awaitDrained() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if drained := c.drained; drained != nil {
		c.mu.Unlock()
		<-drained
		c.mu.Lock()
	}
	return c.err
}
