package driver_test

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/bench/echo"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/testutil/closed"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

// testTimeout bounds an operation. It is long enough for a busy machine.
const testTimeout = time.Minute

func open(t *testing.T, name string, addresses ...string) driver.Client {
	t.Helper()
	d, err := driver.Named(name)
	require.NoError(t, err)
	var nodes []driver.Address
	for _, a := range addresses {
		nodes = append(nodes, driver.Address{HTTP: a, GRPC: a})
	}
	all, err := d.Open(nodes, 1, testTimeout)
	require.NoError(t, err)
	t.Cleanup(func() { driver.Close(all) })
	return all[0]
}

// valueBytes is the size of the values that echo servers answer reads with.
const valueBytes = 5000

// serve runs an echo server until the test ends.
func serve(t *testing.T, protocol string) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- echo.Serve(ctx, protocol, l, valueBytes, echo.Pace{}) }()
	t.Cleanup(func() {
		stop()
		require.NoError(t, <-ended)
	})
	return l.Addr().String()
}

var (
	get    = workload.Operation{Kind: history.Get, Key: []byte("k")}
	put    = workload.Operation{Kind: history.Put, Key: []byte("k"), Value: []byte("v")}
	remove = workload.Operation{Kind: history.Delete, Key: []byte("k")}
)

// Concurrent operations on the no-op servers all count as done.
func TestEchoes(t *testing.T) {
	for name, protocol := range map[string]string{"noop-grpc": "grpc", "noop-http": "http", "tcp-echo": "tcp"} {
		c := open(t, name, serve(t, protocol))
		var asking sync.WaitGroup
		for range 20 {
			asking.Go(func() {
				for _, o := range []workload.Operation{put, get, remove} {
					a := c.Do(context.Background(), &o)
					if a.Outcome != history.Done || a.Found != (o.Kind == history.Get) {
						t.Errorf("%s: %+v", name, a)
					}
					if a.Found && name != "tcp-echo" && len(a.Value) != valueBytes {
						t.Errorf("%s: a read got %d bytes", name, len(a.Value))
					}
				}
			})
		}
		asking.Wait()
	}
}

// An idle connection is reused while it is open, and replaced once the server has closed it. A
// request that the server has received is never sent again.
func TestIdleConnections(t *testing.T) {
	senders := make(chan string, 10)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		senders <- r.RemoteAddr
		if r.Method == http.MethodDelete {
			panic(http.ErrAbortHandler)
		}
	}))
	defer server.Close()
	c := open(t, "kv-http", server.Listener.Addr().String())
	send := func(o workload.Operation, want history.Outcome) (sender string) {
		time.Sleep(50 * time.Millisecond)
		require.Equal(t, want, c.Do(t.Context(), &o).Outcome)
		require.Len(t, senders, 1)
		return <-senders
	}
	first := send(put, history.Done)
	require.Equal(t, first, send(put, history.Done))
	server.CloseClientConnections()
	send(put, history.Done)
	send(remove, history.Unknown)
}

// The bytes in flight on a connection fit into the receiver's window, and all frames are sent
// eventually.
func TestABoundOnWhatIsUnderWay(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	c := open(t, "tcp-echo", l.Addr().String())
	server, err := l.Accept()
	require.NoError(t, err)
	defer server.Close()

	const frames, valueBytes = 40, 64 << 10
	large := workload.Operation{Kind: history.Put, Key: []byte("k"), Value: make([]byte, valueBytes)}
	done := make(chan load.Answer, frames)
	for range frames {
		go func() { done <- c.Do(t.Context(), &large) }()
	}
	came := make([]byte, valueBytes+1)
	_, err = io.ReadFull(server, came)
	require.NoError(t, err)
	require.NoError(t, server.SetReadDeadline(time.Now().Add(300*time.Millisecond)))
	more, err := io.ReadAll(server)
	require.Error(t, err, "it waits for answers")
	came = append(came, more...)
	require.Less(t, len(came), frames*valueBytes/2)

	require.NoError(t, server.SetReadDeadline(time.Time{}))
	go io.Copy(server, io.MultiReader(bytes.NewReader(came), server))
	for range frames {
		require.Equal(t, history.Done, (<-done).Outcome)
	}
}

// A request to a server that is down is refused. One that may have been executed has an unknown
// outcome.
func TestAServerThatIsGone(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	address := l.Addr().String()
	go func() {
		conn, err := l.Accept()
		if err == nil {
			io.ReadFull(conn, make([]byte, 4)) // a request has come, at least in part
			conn.Close()
		}
		l.Close()
	}()
	c := open(t, "tcp-echo", address)
	require.Equal(t, history.Unknown, c.Do(t.Context(), &put).Outcome)
	require.Equal(t, history.Refused, c.Do(t.Context(), &put).Outcome)
	require.Equal(t, history.Refused, open(t, "kvstore-grpc", closed.Address(t)).Do(t.Context(), &put).Outcome)
	require.Equal(t, history.Refused, open(t, "kv-http", closed.Address(t)).Do(t.Context(), &put).Outcome)
}

// store is a small HTTP store. A follower redirects to its leader.
type store struct {
	mu     sync.Mutex
	keys   map[string]string
	leader string
	asked  int
	status int // of all answers, unless 0
}

func (s *store) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked++
	if s.leader != "" {
		http.Redirect(w, r, "http://"+s.leader+r.URL.Path, http.StatusTemporaryRedirect)
		return
	}
	value, there := s.keys[r.URL.Path]
	status := http.StatusOK
	switch {
	case s.status != 0:
		status = s.status
	case r.Method == http.MethodPut:
		body, _ := io.ReadAll(r.Body) // what is missing shows in the value
		s.keys[r.URL.Path] = string(body)
		if !there {
			status = http.StatusCreated
		}
	case r.Method == http.MethodDelete:
		delete(s.keys, r.URL.Path)
		status = http.StatusNoContent
	case !there:
		status = http.StatusNotFound
	}
	w.WriteHeader(status)
	if r.Method == http.MethodGet {
		io.WriteString(w, value)
	}
}

func start(t *testing.T, s *store) string {
	h := httptest.NewServer(s)
	t.Cleanup(h.Close)
	return strings.TrimPrefix(h.URL, "http://")
}

func TestHTTP(t *testing.T) {
	leader := &store{keys: map[string]string{}}
	follower := &store{leader: start(t, leader)}
	c := open(t, "kv-http", start(t, follower))
	ask := func(o workload.Operation) load.Answer { return c.Do(t.Context(), &o) }
	require.Equal(t, history.Done, ask(put).Outcome)
	found := ask(get)
	require.True(t, found.Found)
	require.Equal(t, "v", string(found.Value))
	require.Equal(t, history.Done, ask(remove).Outcome)
	gone := ask(get)
	require.Equal(t, history.Done, gone.Outcome)
	require.False(t, gone.Found)
	require.Equal(t, 1, follower.asked, "the leader is remembered")

	for status, want := range map[int]history.Outcome{
		400: history.Refused, 404: history.Refused, 429: history.Refused, 500: history.Unknown, 503: history.Unknown,
		202: history.Unknown,
	} {
		leader.status = status
		require.Equal(t, want, ask(put).Outcome, status)
	}
}

func TestNames(t *testing.T) {
	_, err := driver.Named("etc")
	require.ErrorContains(t, err, "use lockstep-grpc, ")
}
