package admission

import (
	"cmp"
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/socket"
	"github.com/prometheus/client_golang/prometheus"
)

// Listener bounds the connections that are open at a time. One that comes beyond the bound takes the place of one that is not in use, or is closed at
// once: left to wait, its client could not tell a busy node from a dead one, and would not try another. Either is counted.
type Listener struct {
	net.Listener
	max          int64
	EvictsIdle   bool          // whoever serves calls begin and end
	WriteTimeout time.Duration // of each write; 0: whoever serves has bounds of its own
	open         prometheus.Gauge
	refused      prometheus.Counter

	count              atomic.Int64
	connections        sync.Map  // the open ones, as keys of type *Connection
	lastFailedEviction time.Time // when there was last none to replace; of Accept alone
}

// NewListener returns a listener that keeps at most max connections of l open. It owns l.
func NewListener(l net.Listener, max int, open prometheus.Gauge, refused prometheus.Counter) *Listener {
	return &Listener{Listener: l, max: int64(max), open: open, refused: refused}
}

// Accept waits for a connection within the bound.
func (l *Listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if l.count.Add(1) > l.max {
			if !l.evictIdle(time.Now()) {
				l.count.Add(-1)
				l.refused.Inc()
				c.Close()
				continue
			}
		}
		l.open.Inc()
		kept := &Connection{Conn: socket.Wrap(c), listener: l, client: ClientOf(nil, RemoteAddress(c.RemoteAddr()))}
		kept.idleSince.Store(time.Now().UnixNano())
		l.connections.Store(kept, nil)
		if l.EvictsIdle {
			socket.LimitUnsent(kept.Conn, unsentBytesMax)
		}
		return kept, nil
	}
}

// unsentBytesMax bounds what waits in the kernel for a client that reads slowly. By default that is
// megabytes for each connection, which no Budget counts, and which hide the client's progress.
const unsentBytesMax = 128 << 10

// idleBeforeEviction is how long a connection has been without a whole request before another may take its place.
const idleBeforeEviction = time.Second

// evictionsMax bounds the connections that give way at a time. More than one do, since looking for them looks at all.
const evictionsMax = 32

// evictIdle closes connections on which no request is being answered: of the client with most of those, the ones where that has been so for the longest
// time. It returns false if there are none.
func (l *Listener) evictIdle(now time.Time) bool {
	if !l.EvictsIdle || now.Sub(l.lastFailedEviction) < idleBeforeEviction/10 {
		return false
	}
	var most client
	unused := map[client][]*Connection{}
	l.connections.Range(func(key, _ any) bool {
		c := key.(*Connection)
		if !c.IsBusy() && now.UnixNano()-c.idleSince.Load() > int64(idleBeforeEviction) {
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

// Connection counts until it is closed.
type Connection struct {
	net.Conn
	listener *Listener
	client   client
	closed   sync.Once

	activeRequests atomic.Int64 // requests that have come, and streams in use
	idleSince      atomic.Int64 // when that was last 0, in nanoseconds since 1970
}

// BeginRequest says that a request has come completely.
func (c *Connection) BeginRequest() { c.activeRequests.Add(1) }

// EndRequest says that it is answered.
func (c *Connection) EndRequest() {
	c.idleSince.Store(time.Now().UnixNano())
	c.activeRequests.Add(-1)
}

func (c *Connection) IsBusy() bool { return c.activeRequests.Load() > 0 }

type connectionKey struct{}

// WithConnection is the http.Server's ConnContext of a listener that replaces.
func WithConnection(ctx context.Context, c net.Conn) context.Context {
	if secured, ok := c.(*tls.Conn); ok {
		c = secured.NetConn()
	}
	return context.WithValue(ctx, connectionKey{}, c)
}

// ConnectionOf is the connection of an HTTP request; one of no use for a request that came by none.
func ConnectionOf(r *http.Request) *Connection {
	if c, ok := r.Context().Value(connectionKey{}).(*Connection); ok {
		return c
	}
	return &noConnection
}

var noConnection Connection

// Write fails when the client does not read within the listener's bound.
func (c *Connection) Write(b []byte) (int, error) {
	if d := c.listener.WriteTimeout; d > 0 {
		if err := c.SetWriteDeadline(time.Now().Add(d)); err != nil {
			return 0, err
		}
	}
	return c.Conn.Write(b)
}

// TryWrite passes socket.TryWrite on.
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
