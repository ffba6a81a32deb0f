package admission

import (
	"cmp"
	"context"
	"errors"
	"net"
	"net/http"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/internal/lib/socket"
	"github.com/prometheus/client_golang/prometheus"
)

// Listener bounds the number of open connections. A connection beyond the bound replaces an idle
// one, or is closed at once: if it waited, its client could not tell a busy node from a dead one,
// and would not try another. Both cases are counted as refusals.
type Listener struct {
	net.Listener
	max int64
	// EvictsIdle lets new connections replace idle ones. It is for the addresses of clients, whose
	// servers call BeginRequest and EndRequest.
	EvictsIdle bool
	// WriteTimeout is how long a client may take no byte. It is 0 if the server sets its own
	// deadlines.
	WriteTimeout time.Duration
	// Headers and HeadersQuota, of the same size, count the unfinished headers of HTTP unless they
	// are nil; see TrackHeaders.
	Headers      *Budget
	HeadersQuota *Quota
	OnFull       func() // called whenever a new connection is refused; may be nil
	open         prometheus.Gauge
	refused      prometheus.Counter

	count       atomic.Int64
	connections sync.Map // the open connections, as keys of type *Connection
	// lastFailedEviction is when evictIdle last found no idle connection. Only Accept uses it.
	lastFailedEviction time.Time
}

// NewListener returns a listener that keeps at most max connections of l open. It owns l. The
// metric open tracks the open connections, and refused counts those that are closed because of the
// limit.
func NewListener(l net.Listener, max int, open prometheus.Gauge, refused prometheus.Counter) *Listener {
	return &Listener{Listener: l, max: int64(max), open: open, refused: refused}
}

// Accept returns the next connection. At the limit on open connections, a new one replaces an idle
// one or is closed.
func (l *Listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if l.count.Add(1) > l.max && !l.evictIdle(time.Now()) {
			l.count.Add(-1)
			l.refused.Inc()
			if l.OnFull != nil {
				l.OnFull()
			}
			c.Close()
			continue
		}
		l.open.Inc()
		kept := &Connection{Conn: socket.Wrap(c), listener: l, client: ClientOf(nil, RemoteAddress(c.RemoteAddr()))}
		kept.headers.Init(l.Headers, kept, kept)
		kept.headersHold = Hold{Quota: l.HeadersQuota, Urgent: true}
		kept.idleSince.Store(time.Now().UnixNano())
		l.connections.Store(kept, nil)
		if l.EvictsIdle {
			socket.LimitUnsent(kept.Conn, unsentBytesMax)
		}
		return kept, nil
	}
}

// Use returns the number of connections that a new one can't replace, and the bound.
func (l *Listener) Use() (used, limit int64) {
	now := time.Now()
	for key := range l.connections.Range {
		if !key.(*Connection).isIdle(now) {
			used++
		}
	}
	return used, l.max
}

// HeldBy returns 1 for a connection of this listener, and otherwise 0.
func (l *Listener) HeldBy(c *Connection) int64 {
	if c.listener != l {
		return 0
	}
	return 1
}

// unsentBytesMax bounds what waits in the kernel for a client that reads slowly. By default that is
// megabytes for each connection, which no Budget counts, and which hide the client's progress.
const unsentBytesMax = 128 << 10

// idleBeforeEviction is how long a connection must have been without a complete request before a
// new one may replace it.
const idleBeforeEviction = time.Second

// evictionsMax bounds the idle connections that one call of evictIdle closes. It closes several,
// because its search visits all connections.
const evictionsMax = 32

// evictIdle closes the longest idle connections of the client that has the most idle ones. It
// returns false if there are none.
func (l *Listener) evictIdle(now time.Time) bool {
	if !l.EvictsIdle || now.Sub(l.lastFailedEviction) < idleBeforeEviction/10 {
		return false
	}
	var most client
	unused := map[client][]*Connection{}
	l.connections.Range(func(key, _ any) bool {
		c := key.(*Connection)
		if c.isIdle(now) {
			unused[c.client] = append(unused[c.client], c)
			if len(unused[c.client]) > len(unused[most]) {
				most = c.client
			}
		}
		return true
	})
	all := unused[most]
	if len(all) == 0 {
		l.lastFailedEviction = now
		return false
	}
	slices.SortFunc(all, func(a, b *Connection) int { return cmp.Compare(a.idleSince.Load(), b.idleSince.Load()) })
	for _, c := range all[:min(len(all), 1+int(l.max/8), evictionsMax)] {
		c.Close()
		l.refused.Inc()
	}
	return true
}

// Connection is a connection of a Listener, and counts against its bound until it is closed.
type Connection struct {
	net.Conn
	listener *Listener
	client   client
	closed   sync.Once

	activeRequests atomic.Int64 // complete requests without a response, and streams in use
	idleSince      atomic.Int64 // when the last request ended, in Unix nanoseconds

	held  [3]atomic.Int64              // bytes of the quotas for calls, streams and operations
	grant atomic.Pointer[access.Grant] // see SetCaller

	writer   atomic.Pointer[Claim] // gets the progress of writes, during Transfer.WriteChunk
	timedOut atomic.Bool           // a write has reached its deadline

	// See http_headers.go.
	inHeaders, isNew            atomic.Bool
	headerBytes, headersCounted atomic.Int64
	headers                     Claim
	headersHold                 Hold
}

// BeginRequest records that a request has arrived completely. The connection is not idle until
// EndRequest.
func (c *Connection) BeginRequest() { c.activeRequests.Add(1) }

// EndRequest records that a request has been answered.
func (c *Connection) EndRequest() {
	c.idleSince.Store(time.Now().UnixNano())
	c.activeRequests.Add(-1)
}

// IsBusy reports whether a request is being answered on the connection.
func (c *Connection) IsBusy() bool { return c.activeRequests.Load() > 0 }

func (c *Connection) isIdle(now time.Time) bool {
	return !c.IsBusy() && now.UnixNano()-c.idleSince.Load() > int64(idleBeforeEviction)
}

type connectionKey struct{}

// WithConnection is the ConnContext of an http.Server on a Listener. It makes ConnectionOf work.
func WithConnection(ctx context.Context, c net.Conn) context.Context {
	return context.WithValue(ctx, connectionKey{}, rawConn(c))
}

func rawConn(c net.Conn) net.Conn {
	if wrapper, ok := c.(interface{ NetConn() net.Conn }); ok { // such as *tls.Conn
		return wrapper.NetConn()
	}
	return c
}

// ConnectionOf returns the connection of an HTTP request, or a placeholder if the request did not
// come through a Listener.
func ConnectionOf(r *http.Request) *Connection {
	if c, ok := r.Context().Value(connectionKey{}).(*Connection); ok {
		return c
	}
	return &noConnection
}

var noConnection Connection

// writeTicks is the number of deadlines into which Write divides Listener.WriteTimeout. A pause of
// the node costs the client only one of them, however long it is.
const writeTicks = 4

// Write fails if the client takes no byte for Listener.WriteTimeout. After a timeout all writes
// fail: crypto/tls would send its closing alert behind the missing bytes, and the client would
// report a forged record ("bad record MAC") instead of a closed connection.
func (c *Connection) Write(b []byte) (int, error) {
	if c.timedOut.Load() {
		return 0, os.ErrDeadlineExceeded
	}
	c.forgetHello()
	n, err := c.writeWithProgress(b)
	if errors.Is(err, os.ErrDeadlineExceeded) {
		c.timedOut.Store(true)
	}
	return n, err
}

func (c *Connection) writeWithProgress(b []byte) (written int, err error) {
	claim := c.writer.Load()
	if claim == nil {
		return c.write(b)
	}
	for n := 0; err == nil && written < len(b); written += n {
		if !claim.Progress(0, 0, true) {
			return written, os.ErrDeadlineExceeded
		}
		n, err = c.write(b[written:min(len(b), written+writeBytesMax)])
		claim.Progress(n, 0, true)
	}
	return written, err
}

func (c *Connection) write(b []byte) (int, error) {
	tick := c.listener.WriteTimeout / writeTicks
	if tick == 0 {
		return c.Conn.Write(b)
	}
	for written, silentTicks := 0, 0; ; {
		if err := c.SetWriteDeadline(time.Now().Add(tick)); err != nil {
			return written, err
		}
		n, err := c.Conn.Write(b[written:])
		if written, silentTicks = written+n, silentTicks+1; n > 0 {
			silentTicks = 0
		}
		if silentTicks == writeTicks || !errors.Is(err, os.ErrDeadlineExceeded) {
			return written, err
		}
	}
}

// TryWrite lets socket.TryWrite reach the wrapped connection.
func (c *Connection) TryWrite(b []byte) (int, error) { return socket.TryWrite(c.Conn, b) }

// CloseWrite lets net/http end its side first when it refuses a request that is still arriving.
// Otherwise the client would get a reset instead of the response.
func (c *Connection) CloseWrite() error { return socket.CloseWrite(c.Conn) }

// Close may be called more than once.
func (c *Connection) Close() error {
	err := c.Conn.Close()
	c.closed.Do(func() {
		c.listener.connections.Delete(c)
		c.listener.count.Add(-1)
		c.listener.open.Dec()
	})
	return err
}
