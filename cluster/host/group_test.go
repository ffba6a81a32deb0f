package host

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/kv"
)

const testTimeout = 60 * time.Second

// eventually polls until the condition holds.
func eventually(t testing.TB, what string, condition func() bool) {
	t.Helper()
	deadline := time.Now().Add(testTimeout)
	for !condition() {
		if time.Now().After(deadline) {
			t.Fatalf("not within %v: %s", testTimeout, what)
		}
		<-time.After(2 * time.Millisecond)
	}
}

// logs is a slog destination that tests can search.
type logs struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *logs) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

func (l *logs) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

// member is one node of a test cluster, across its restarts.
type member struct {
	t        testing.TB
	id       uint64
	dir      string
	config   Config
	deps     Dependencies
	sockets  Listeners // bound for the first start
	logs     *logs
	registry *prometheus.Registry

	host *Host
	ran  chan error // one element: what Run returned
}

// group is a cluster in this process.
type group struct {
	t       testing.TB
	members []*member
}

// newGroup makes nodes 1..n with ports of their own; none is started.
func newGroup(t testing.TB, n int, change func(*Config)) *group {
	g := &group{t: t}
	var peers []Peer
	for id := uint64(1); id <= uint64(n); id++ {
		m := &member{t: t, id: id, dir: filepath.Join(t.TempDir(), "data"), logs: &logs{}}
		m.sockets = bindAll(t)
		peers = append(peers, Peer{
			Node: id, Peer: m.sockets.Peer.Addr().String(), HTTP: m.sockets.HTTP.Addr().String(),
			GRPC: m.sockets.GRPC.Addr().String(),
		})
		g.members = append(g.members, m)
	}
	for _, m := range g.members {
		m.config = testConfig(m, peers)
		if change != nil {
			change(&m.config)
		}
	}
	t.Cleanup(g.kill)
	return g
}

func bindAll(t testing.TB) (l Listeners) {
	for _, at := range []*net.Listener{&l.HTTP, &l.GRPC, &l.Peer, &l.Admin} {
		bound, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		*at = bound
	}
	return l
}

func testConfig(m *member, peers []Peer) Config {
	c := Default()
	c.Cluster, c.Node, c.DataDir, c.Peers = "test", m.id, m.dir, peers
	c.HTTPAddress, c.GRPCAddress = m.sockets.HTTP.Addr().String(), m.sockets.GRPC.Addr().String()
	c.PeerAddress, c.AdminAddress = m.sockets.Peer.Addr().String(), m.sockets.Admin.Addr().String()
	c.Raft.Tick = Duration(20 * time.Millisecond)
	if len(peers) > 1 {
		// a leader that a busy machine does not run for a moment stays one: tests go on with whom
		// they found
		c.Raft.ElectionTicks = 50
	}
	c.Storage.SegmentBytes, c.Storage.DiskReserve = 4<<20, 1<<20
	c.KV.DataBytesMax = 1 << 30
	return c
}

func (g *group) start() *group {
	for _, m := range g.members {
		m.start()
	}
	return g
}

// kill aborts all nodes, without a graceful stop.
func (g *group) kill() {
	for _, m := range g.members {
		m.kill()
		m.sockets.close()
	}
}

// open is Open with this member's configuration.
func (m *member) open() (*Host, error) {
	m.registry = prometheus.NewRegistry()
	deps := m.deps
	deps.Logger, deps.Registry, deps.Version = slog.New(slog.NewTextHandler(m.logs, nil)), m.registry, "test"
	deps.Listeners, m.sockets = m.sockets, Listeners{}
	return Open(m.config, deps)
}

func (m *member) start() {
	m.t.Helper()
	var h *Host
	var err error
	// while it was down another process may have got one of them, for a moment
	eventually(m.t, "its ports are free", func() bool {
		h, err = m.open()
		return !errors.Is(err, syscall.EADDRINUSE)
	})
	require.NoError(m.t, err)
	m.host, m.ran = h, make(chan error, 1)
	ran := m.ran
	go func() { ran <- h.Run(context.Background()) }()
}

func (m *member) kill() {
	if m.host == nil {
		return
	}
	m.host.Abort()
	<-m.ran
	m.host = nil
}

// awaitExit waits until Run returns by itself, and returns its error.
func (m *member) awaitExit() error {
	m.t.Helper()
	select {
	case err := <-m.ran:
		m.ran <- nil // for kill
		return err
	case <-time.After(testTimeout):
		m.t.Fatalf("node %d runs on after %v", m.id, testTimeout)
		return nil
	}
}

func (m *member) stop() {
	m.t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	require.NoError(m.t, m.host.Stop(ctx))
	require.NoError(m.t, <-m.ran)
	m.host = nil
}

// leader waits until a running node leads and is ready.
func (g *group) leader() *member {
	g.t.Helper()
	var found *member
	eventually(g.t, "a leader is ready", func() bool {
		for _, m := range g.members {
			if m.host != nil {
				if s := m.host.Status(); s.Role.State == cluster.Leader && s.Ready {
					found = m
					return true
				}
			}
		}
		return false
	})
	return found
}

// follower returns a running node that is not the leader, once it is ready.
func (g *group) follower() *member {
	g.t.Helper()
	lead := g.leader()
	for _, m := range g.members {
		if m != lead && m.host != nil {
			m.awaitReady()
			return m
		}
	}
	g.t.Fatal("no follower runs")
	return nil
}

func (m *member) awaitReady() {
	m.t.Helper()
	eventually(m.t, fmt.Sprintf("node %d is ready", m.id), func() bool { return m.host.Status().Ready })
}

// submit submits one request and waits for its reply.
func (m *member) submit(r *server.Request) cluster.Reply { return m.submitWithin(r, testTimeout) }

func (m *member) submitWithin(r *server.Request, timeout time.Duration) cluster.Reply {
	done := make(chan struct{})
	r.DeadlineNanos = m.host.Now() + int64(timeout)
	r.Done = func(*server.Request) { close(done) }
	m.host.Submit(r)
	<-done
	return r.Reply
}

func (m *member) put(key, value string) cluster.Reply {
	return m.submit(&server.Request{
		Kind: server.Write, Command: kv.Command{Kind: kv.Put, Key: []byte(key), Value: []byte(value)},
	})
}

// mustPut retries a put until it is acknowledged, because on a busy machine the leader may change
// meanwhile.
func (m *member) mustPut(key, value string) {
	m.t.Helper()
	eventually(m.t, "a write is done", func() bool { return m.put(key, value).Outcome == cluster.Done })
}

// get reads linearizably.
func (m *member) get(key string) (value string, found bool) {
	m.t.Helper()
	eventually(m.t, "a read is done", func() bool {
		return m.submit(&server.Request{Kind: server.Read}).Outcome == cluster.Done
	})
	item, _, found := m.host.Machine().Get([]byte(key))
	return string(item.Value), found
}

// fill writes n keys of a size through the member, many at a time, and returns when all are done.
func (m *member) fill(prefix string, n, size int) {
	m.t.Helper()
	left := make([]int, n)
	for i := range left {
		left[i] = i
	}
	// on a busy machine another node may be elected meanwhile
	eventually(m.t, "all are written", func() bool {
		left = m.tryPuts(prefix, left, size)
		return len(left) == 0
	})
}

// tryPuts puts each of the numbered keys once, and returns those that failed.
func (m *member) tryPuts(prefix string, keys []int, size int) (failed []int) {
	value := bytes.Repeat([]byte("x"), size)
	var all sync.WaitGroup
	var mu sync.Mutex
	room := make(chan struct{}, 1000)
	for _, i := range keys {
		room <- struct{}{}
		all.Add(1)
		m.host.Submit(&server.Request{Kind: server.Write,
			Command: kv.Command{Kind: kv.Put, Key: fmt.Appendf(nil, "%s%06d", prefix, i), Value: value},
			Done: func(r *server.Request) {
				if r.Reply.Outcome != cluster.Done {
					mu.Lock()
					failed = append(failed, i)
					mu.Unlock()
				}
				<-room
				all.Done()
			}})
	}
	all.Wait()
	return failed
}

func refusalText(t *testing.T, err error) string {
	t.Helper()
	require.Error(t, err)
	return err.Error()
}

// noLeaks fails the test if goroutines of the host outlive it.
func noLeaks(t *testing.T) {
	t.Cleanup(func() {
		deadline := time.Now().Add(testTimeout)
		for {
			buffer := make([]byte, 4<<20)
			stacks := string(buffer[:runtime.Stack(buffer, true)])
			left := 0
			for _, g := range strings.Split(stacks, "\n\n")[1:] {
				if strings.Contains(g, "lockstep/cluster/") && !strings.Contains(g, "testing.tRunner") {
					left++
				}
			}
			if left == 0 {
				return
			}
			if time.Now().After(deadline) {
				t.Fatalf("%d goroutines are left:\n%s", left, stacks)
			}
			<-time.After(5 * time.Millisecond)
		}
	})
}
