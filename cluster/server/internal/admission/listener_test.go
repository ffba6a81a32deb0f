package admission

import (
	"net"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
)

type nopConn struct{ net.Conn }

func (nopConn) Close() error { return nil }

// Of many clients the one with most unused connections gives way, and never with one on which
// something is answered.
func TestWhoGivesWay(t *testing.T) {
	now := time.Now()
	at := func(ago time.Duration, address string, answering int64) *Connection {
		c := &Connection{
			Conn: nopConn{}, client: client{name: address},
			listener: &Listener{open: prometheus.NewGauge(prometheus.GaugeOpts{Name: "open"}), max: 1},
		}
		c.idleSince.Store(now.Add(-ago).UnixNano())
		c.activeRequests.Store(answering)
		return c
	}
	l := &Listener{EvictsIdle: true, max: 8, refused: prometheus.NewCounter(prometheus.CounterOpts{Name: "refused"})}
	all := []*Connection{
		at(time.Hour, "a", 0), at(9*time.Second, "b", 0), at(8*time.Second, "b", 0), at(7*time.Second, "b", 0),
		at(time.Hour, "b", 1), at(0, "b", 0),
	}
	for _, c := range all {
		l.connections.Store(c, nil)
	}
	require.True(t, l.evictIdle(now))
	for i, c := range all {
		closed := true
		c.closed.Do(func() { closed = false })
		require.Equal(t, i == 1 || i == 2, closed, i)
	}
}
