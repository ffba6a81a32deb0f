package transport

import (
	"net"
	"sync"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/lib/socket"
)

// backlogConn is a connection whose Write, once enabled, never waits: what the socket does not take is kept, and written by a goroutine. It is below
// TLS, which can't continue after a partial write. Its users bound the backlog to one packet, by asking for idle before or await after each.
type backlogConn struct {
	net.Conn
	enabled atomic.Bool

	mu      sync.Mutex
	backlog []byte
	drained chan struct{} // closed when the backlog is written; nil: there is none
	err     error         // of the first write that failed
}

func (c *backlogConn) Write(b []byte) (int, error) {
	if !c.enabled.Load() {
		return c.Conn.Write(b)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	n := 0
	if c.err == nil && c.drained == nil {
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

// idle reports whether the socket has taken everything.
func (c *backlogConn) idle() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.drained == nil
}

// await returns when the socket has taken what was written before, or is closed.
func (c *backlogConn) await() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if drained := c.drained; drained != nil {
		c.mu.Unlock()
		<-drained
		c.mu.Lock()
	}
	return c.err
}
