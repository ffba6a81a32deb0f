package admission

import (
	"bytes"
	"errors"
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
	// A connection may have that many bytes of unfinished headers for free, or one read with
	// that many lines.
	uncountedLinesMax       = 64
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

// Read counts unfinished headers, before net/http gets them. Those that arrive in one read and have
// few lines, as most do, take no lock.
func (c *Connection) Read(b []byte) (int, error) {
	if !c.inHeaders.Load() {
		return c.Conn.Read(b)
	}
	n, err := c.Conn.Read(b)
	total := c.headerBytes.Add(int64(n))
	// After an error net/http parses the part of a line that it has, and would call a valid request
	// bad. An idle connection is left to net/http, which ends TLS properly.
	hasBegun := total > 0 || c.isNew.Load()
	if hasBegun && errors.Is(err, os.ErrDeadlineExceeded) {
		c.Close()
	}
	if !c.inHeaders.Load() || n == 0 || total <= uncountedHeaderBytesMax ||
		total == int64(n) && bytes.Count(b[:n], []byte{'\n'}) <= uncountedLinesMax {
		return n, err
	}
	more := total*headerMemoryFactor - c.headersCounted.Load()
	for ok := c.headers.Progress(0, more, false); ok; ok = c.headers.Progress(0, 0, false) {
		if c.headersHold.Grow(more) {
			c.headersCounted.Add(more)
			return n, err
		}
		time.Sleep(evictionPollInterval)
	}
	c.Close() // as above; Evict may not have done it yet
	return 0, os.ErrDeadlineExceeded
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
