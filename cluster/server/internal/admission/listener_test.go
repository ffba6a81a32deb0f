package admission

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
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

// scriptedConn takes the given number of bytes in each write, and then reports its deadline.
type scriptedConn struct {
	net.Conn
	takes   []int
	written []byte
}

func (*scriptedConn) SetWriteDeadline(time.Time) error { return nil }

func (c *scriptedConn) Write(b []byte) (n int, err error) {
	n, c.takes = c.takes[0], c.takes[1:]
	if c.written = append(c.written, b[:n]...); n < len(b) {
		err = os.ErrDeadlineExceeded
	}
	return n, err
}

// A pause of the node ends one deadline. Only writeTicks in a row without a byte end the write.
func TestWriteCountsSilentTicks(t *testing.T) {
	write := func(takes ...int) (string, error) {
		conn := &scriptedConn{takes: takes}
		n, err := (&Connection{Conn: conn, listener: &Listener{WriteTimeout: time.Second}}).Write([]byte("abc"))
		require.Len(t, conn.written, n)
		return string(conn.written), err
	}
	written, err := write(0, 0, 0, 1, 0, 0, 0, 2)
	require.NoError(t, err)
	require.Equal(t, "abc", written)
	written, err = write(1, 0, 0, 0, 0)
	require.ErrorIs(t, err, os.ErrDeadlineExceeded)
	require.Equal(t, "a", written)
}

func TestAnEvictedClientOfTLSSeesAClosedConnection(t *testing.T) {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		response := http.NewResponseController(w)
		io.WriteString(w, "sent")
		response.Flush()
		NewDownload(&Budget{}, w, r).Evict(true, false)
		io.WriteString(w, "lost")
		response.Flush()
	}))
	server.Listener = NewListener(server.Listener, 1, prometheus.NewGauge(prometheus.GaugeOpts{Name: "open"}),
		prometheus.NewCounter(prometheus.CounterOpts{Name: "refused"}))
	server.StartTLS()
	defer server.Close()

	response, err := server.Client().Get(server.URL)
	require.NoError(t, err)
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	require.ErrorIs(t, err, io.ErrUnexpectedEOF)
	require.Equal(t, "sent", string(body))
}
