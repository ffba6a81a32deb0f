package host

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/kv"
)

const testTimeout, pollInterval = 60 * time.Second, 10 * time.Millisecond

// TestMain fails if goroutines of a node outlive the tests. While tests run in parallel, a
// goroutine can't be attributed to one of them.
func TestMain(m *testing.M) {
	os.Setenv("OTEL_BSP_SCHEDULE_DELAY", "20") // ms until spans are exported
	if flag.Parse(); flag.Lookup("test.bench").Value.String() == "" {
		debug.SetGCPercent(400) // by default, collections take a quarter of the tests' CPU time
	}
	code, stacks := m.Run(), make([]byte, 4<<20)
	for began := time.Now(); code == 0; time.Sleep(pollInterval) {
		_, others, _ := bytes.Cut(stacks[:runtime.Stack(stacks, true)], []byte("\n\n"))
		if !bytes.Contains(others, []byte("lockstep/cluster/")) {
			break
		}
		if time.Since(began) > testTimeout {
			fmt.Printf("goroutines are left:\n%s", others)
			code = 1
		}
	}
	os.Exit(code)
}

// testContext returns a context that ends after testTimeout, or with the test.
func testContext(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	t.Cleanup(cancel)
	return ctx
}

// eventually polls until the condition holds.
func eventually(t testing.TB, what string, condition func() bool) {
	t.Helper()
	deadline := time.Now().Add(testTimeout)
	for !condition() {
		if time.Now().After(deadline) {
			t.Fatalf("not within %v: %s", testTimeout, what)
		}
		time.Sleep(pollInterval)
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

// logContains reports whether one line of the member's log contains all parts.
func logContains(m *member, parts ...string) bool {
	for line := range strings.Lines(m.logs.String()) {
		found := true
		for _, p := range parts {
			found = found && strings.Contains(line, p)
		}
		if found {
			return true
		}
	}
	return false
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

var parallelTests sync.Map // of *testing.T

// inParallel calls t.Parallel unless it has done so for this test before.
func inParallel(tb testing.TB) {
	if t, ok := tb.(*testing.T); ok {
		if _, done := parallelTests.LoadOrStore(t, nil); !done {
			t.Parallel()
		}
	}
}

// newGroup makes nodes 1..n with ports of their own; none is started. A cluster mostly waits, so
// the test runs in parallel with others from here on, and must not call t.Parallel itself.
func newGroup(t testing.TB, n int, change func(*Config)) *group {
	inParallel(t)
	return newSerialGroup(t, n, change)
}

// newSerialGroup is newGroup for a test that must run alone.
func newSerialGroup(t testing.TB, n int, change func(*Config)) *group {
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
	t.Cleanup(func() {
		g.kill()
		for _, m := range g.members {
			if t.Failed() {
				t.Logf("node %d:\n%s", m.id, m.logs)
			}
			// Package testing keeps this function to the end, and each installation of a snapshot
			// would scan the data of all earlier tests.
			m.registry = nil
		}
	})
	return g
}

func bindAll(t testing.TB) Listeners {
	return Listeners{HTTP: bind(t), GRPC: bind(t), Peer: bind(t), Admin: bind(t)}
}

// bind listens on a port that remains the test's own while its node is down. An accepted connection
// keeps the kernel from choosing the port for another socket, but lets a listener ask for it.
func bind(t testing.TB) net.Listener {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	dialed, err := net.Dial("tcp", l.Addr().String())
	require.NoError(t, err)
	accepted, err := l.Accept()
	require.NoError(t, err)
	require.NoError(t, accepted.(*net.TCPConn).SetLinger(0)) // no TIME_WAIT
	t.Cleanup(func() { accepted.Close(); dialed.Close() })
	return l
}

func testConfig(m *member, peers []Peer) Config {
	c := Default()
	c.Cluster, c.Node, c.DataDir, c.Peers = "test", m.id, m.dir, peers
	c.HTTPAddress, c.GRPCAddress = m.sockets.HTTP.Addr().String(), m.sockets.GRPC.Addr().String()
	c.PeerAddress, c.AdminAddress = m.sockets.Peer.Addr().String(), m.sockets.Admin.Addr().String()
	c.Raft.Tick = Duration(25 * time.Millisecond)
	if len(peers) > 1 {
		// A busy process drops ticks, so a timeout of many short ticks grows with the load.
		// Heartbeats cost most of an idle cluster's CPU time.
		c.Raft.ElectionTicks, c.Raft.HeartbeatTicks = 40, 4
	}
	c.Storage.SegmentBytes, c.Storage.DiskReserve = 4<<20, 1<<20
	c.KV.DataBytesMax = 1 << 30
	return c
}

// withJoiners makes the last n nodes wait to be added. They know all nodes, and the others only
// each other.
func (g *group) withJoiners(n int) *group {
	founders := len(g.members) - n
	for i, m := range g.members {
		if m.config.Join = i >= founders; !m.config.Join {
			m.config.Peers = m.config.Peers[:founders:founders]
		}
	}
	return g
}

// asMember returns a running node as a membership change names it.
func (m *member) asMember() cluster.Member {
	return cluster.Member{
		ID: m.id, Instance: m.host.Identity().Instance, Peer: m.config.PeerAddress, HTTP: m.config.HTTPAddress,
		GRPC: m.config.GRPCAddress,
	}
}

func (g *group) start() *group {
	for _, m := range g.members {
		m.start()
	}
	return g
}

// startStable starts a group for a test that must keep its leader, and needs no second election.
func (g *group) startStable() *group {
	for _, m := range g.members {
		m.config.Raft.ElectionTicks, m.config.Raft.IgnoreSlowNodes = 200, true
	}
	g.start().leader()
	return g
}

// kill aborts all nodes, without a graceful stop.
func (g *group) kill() {
	for _, m := range g.members {
		m.kill()
		m.sockets.close()
	}
}

// killExcept aborts all nodes except one.
func (g *group) killExcept(survivor *member) {
	for _, m := range g.members {
		if m != survivor {
			m.kill()
		}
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
	h, err := m.open()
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
	require.NoError(m.t, m.host.Stop(testContext(m.t)))
	require.NoError(m.t, <-m.ran)
	m.host = nil
}

// leader waits until a running node leads and is ready.
func (g *group) leader() *member {
	g.t.Helper()
	var found *member
	first := g.members[rand.IntN(len(g.members))]
	if first.config.Join {
		first = g.members[0]
	}
	eventually(g.t, "a leader is ready", func() bool {
		first.skipFirstElectionTimeout()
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

// skipFirstElectionTimeout makes a node of a new cluster campaign, as a leader transfer does.
// It does nothing while a link is down, since that campaign could fail.
func (m *member) skipFirstElectionTimeout() {
	isDown := func(link transport.PeerStats) bool { return link.Kind == transport.Control && !link.Connected }
	if m.host == nil || !m.host.running.Load() || slices.ContainsFunc(m.host.transport.Stats(), isDown) {
		return
	}
	if r := m.host.Status().Role; r.Term == cluster.FoundingTerm && r.State == cluster.Follower {
		m.host.queue.update(func(i *replica.Inbox) {
			i.Receive(&raftpb.Message{Type: raftpb.MsgTimeoutNow.Enum(), From: new(m.id + 1), To: &m.id, Term: &r.Term})
		})
	}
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

func errorOf(_ any, err error) error { return err }
