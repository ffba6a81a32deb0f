package admission

import (
	"net"
	"net/http"
	"os"
	"time"
)

// net/http builds the headers of a request before any handler can count or refuse them, and a line
// of five bytes takes a hundred. So a connection counts what it reads until the headers are
// complete. The budget evicts the slowest connections. Their memory is free only when their
// goroutines have run, so the quota, which is a little larger, makes the others wait for that.

const (
	// headerMemoryFactor is the most memory that a byte of headers takes.
	headerMemoryFactor = 20
	// uncountedHeaderBytesMax is how much of unfinished headers a connection may have for free.
	uncountedHeaderBytesMax = 512
	evictionPollInterval    = 5 * time.Millisecond
)

// TrackHeaders is the ConnState of an http.Server on a Listener.
func TrackHeaders(conn net.Conn, state http.ConnState) {
	c, ok := rawConn(conn).(*Connection)
	if !ok || c.listener.Headers == nil {
		return
	}
	c.inHeaders.Store(state == http.StateNew || state == http.StateIdle)
	c.isNew.Store(state == http.StateNew)
	if c.releaseHeaders(); state == http.StateClosed {
		c.headers.Close()
		c.headersHold.Close()
	}
}

// Read counts unfinished headers. Those that arrive in one read, as most do, take no lock.
func (c *Connection) Read(b []byte) (int, error) {
	if !c.inHeaders.Load() {
		return c.Conn.Read(b)
	}
	if bytes := c.headerBytes.Load(); bytes > uncountedHeaderBytesMax {
		more := bytes*headerMemoryFactor - c.headersCounted.Load()
		for ok := c.headers.Progress(0, more, false); ; ok = c.headers.Progress(0, 0, false) {
			if !ok {
				return 0, os.ErrDeadlineExceeded
			}
			if c.headersHold.Grow(more) {
				break
			}
			time.Sleep(evictionPollInterval)
		}
		c.headersCounted.Add(more)
	}
	n, err := c.Conn.Read(b)
	c.headerBytes.Add(int64(n))
	return n, err
}

// forgetHello runs before a write. A write that precedes the first request is TLS's handshake, so
// what was read until then were no headers.
func (c *Connection) forgetHello() {
	if c.isNew.Load() && c.isNew.Swap(false) {
		c.releaseHeaders()
	}
}

func (c *Connection) releaseHeaders() {
	c.headerBytes.Store(0)
	if counted := c.headersCounted.Swap(0); counted > 0 {
		c.headers.Release(0)
		c.headersHold.Add(-counted)
	}
}

// Evict implements Holder by closing the connection. It is for what a client without a token
// holds, such as unfinished headers.
func (c *Connection) Evict(_, _ bool) { go c.Close() }
