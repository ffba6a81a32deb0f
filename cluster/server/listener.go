package server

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

	"github.com/prometheus/client_golang/prometheus"

	"github.com/lockstepdb/lockstep/internal/lib/socket"
)

// listener bounds the connections that are open at a time. One that comes beyond the bound takes the place of one that is not in use, or is closed at
// once: left to wait, its client could not tell a busy node from a dead one, and would not try another. Either is counted.
type listener struct {
	net.Listener
	max          int64
	replaces     bool          // whoever serves calls begin and end
	writeTimeout time.Duration // of each write; 0: whoever serves has bounds of its own
	open         prometheus.Gauge
	refused      prometheus.Counter

	count       atomic.Int64
	connections sync.Map  // *connection by remote address
	searched    time.Time // when there was last none to replace; of Accept alone
}

// LimitConnections returns a listener that keeps at most max connections of another one, which it owns.
func LimitConnections(l net.Listener, max int, open prometheus.Gauge, refused prometheus.Counter) net.Listener {
	return &listener{Listener: l, max: int64(max), open: open, refused: refused}
}

// Accept waits for a connection within the bound.
func (l *listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if l.count.Add(1) > l.max {
			if !l.makeRoom(time.Now()) {
				l.count.Add(-1)
				l.refused.Inc()
				c.Close()
				continue
			}
		}
		l.open.Inc()
		kept := &connection{Conn: socket.Wrap(c), listener: l, address: c.RemoteAddr().String(), client: clientOf(nil, remoteAddress(c.RemoteAddr()))}
		kept.since.Store(time.Now().UnixNano())
		l.connections.Store(kept.address, kept)
		return kept, nil
	}
}

// unusedMin is how long a connection has been without a whole request before another may take its place.
const unusedMin = time.Second

// replacedMax bounds the connections that give way at a time. More than one do, since looking for them looks at all.
const replacedMax = 32

// makeRoom closes connections on which no request is being answered: of the client with most of those, the ones where that has been so for the longest
// time. It returns false if there are none.
func (l *listener) makeRoom(now time.Time) bool {
	if !l.replaces || now.Sub(l.searched) < unusedMin/10 {
		return false
	}
	var most client
	unused := map[client][]*connection{}
	l.connections.Range(func(_, v any) bool {
		c := v.(*connection)
		if !c.works() && now.UnixNano()-c.since.Load() > int64(unusedMin) {
			unused[c.client] = append(unused[c.client], c)
			if len(unused[c.client]) > len(unused[most]) {
				most = c.client
			}
		}
		return true
	})
	all := unused[most]
	if len(all) == 0 {
		l.searched = now
		return false
	}
	slices.SortFunc(all, func(a, b *connection) int { return cmp.Compare(a.since.Load(), b.since.Load()) })
	for _, c := range all[:min(len(all), 1+int(l.max/8), replacedMax)] {
		c.Close()
		l.refused.Inc()
	}
	return true
}

// cut closes the connection from an address, and says whether there was one.
func (l *listener) cut(address string) bool {
	c, ok := l.connections.Load(address)
	if ok {
		c.(*connection).Close()
	}
	return ok
}

// connection counts until it is closed.
type connection struct {
	net.Conn
	listener *listener
	address  string
	client   client
	closed   sync.Once

	answering atomic.Int64 // requests that have come, and streams in use
	since     atomic.Int64 // when that was last 0, in nanoseconds since 1970
}

// begin says that a request has come completely.
func (c *connection) begin() { c.answering.Add(1) }

// end says that it is answered.
func (c *connection) end() {
	c.since.Store(time.Now().UnixNano())
	c.answering.Add(-1)
}

func (c *connection) works() bool { return c.answering.Load() > 0 }

type connectionKey struct{}

// withConnection is the http.Server's ConnContext of a listener that replaces.
func withConnection(ctx context.Context, c net.Conn) context.Context {
	if secured, ok := c.(*tls.Conn); ok {
		c = secured.NetConn()
	}
	return context.WithValue(ctx, connectionKey{}, c)
}

// connectionOf is the connection of an HTTP request; one of no use for a request that came by none.
func connectionOf(r *http.Request) *connection {
	if c, ok := r.Context().Value(connectionKey{}).(*connection); ok {
		return c
	}
	return &noConnection
}

var noConnection connection

// Write fails when the client does not read within the listener's bound.
func (c *connection) Write(b []byte) (int, error) {
	if d := c.listener.writeTimeout; d > 0 {
		if err := c.SetWriteDeadline(time.Now().Add(d)); err != nil {
			return 0, err
		}
	}
	return c.Conn.Write(b)
}

// TryWrite passes socket.TryWrite on.
func (c *connection) TryWrite(b []byte) (int, error) { return socket.TryWrite(c.Conn, b) }

// Close may be called more than once.
func (c *connection) Close() error {
	err := c.Conn.Close()
	c.closed.Do(func() {
		c.listener.connections.CompareAndDelete(c.address, c)
		c.listener.count.Add(-1)
		c.listener.open.Dec()
	})
	return err
}
