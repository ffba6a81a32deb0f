package defects

import (
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/shrtyk/raft-core/api"
	"github.com/shrtyk/raft-core/raft"
	"github.com/shrtyk/raft-core/storage"
	"github.com/stretchr/testify/require"
)

// Election timeouts, which decide who leads. The first two are within the default range.
const (
	early = 150 * time.Millisecond
	late  = 170 * time.Millisecond
	never = time.Hour
)

var (
	quiet   = slog.New(slog.DiscardHandler)
	errDisk = errors.New("disk failed")
)

// node is a node of the library, with its faults and its state machine.
type node struct {
	*raft.Raft
	t       *testing.T
	id      int
	cluster []*node
	dir     string
	config  *api.RaftConfig
	applies chan *api.ApplyMessage
	history []string // what the state machine has applied since the last start

	nextSave    chan func() error // runs before the next save, to delay or fail it
	isolated    atomic.Bool
	replyDelay  atomic.Int64 // in nanoseconds
	appendBytes atomic.Int64 // size of the last append that was sent to the node
}

// newCluster returns a node for each election timeout. None is started.
func newCluster(t *testing.T, timeouts ...time.Duration) []*node {
	c := make([]*node, len(timeouts))
	for i, timeout := range timeouts {
		config := raft.DefaultConfig()
		config.Timings.ElectionTimeoutBase, config.Timings.ElectionTimeoutRandomDelta = timeout, 1
		c[i] = &node{t: t, id: i, cluster: c, dir: t.TempDir(), config: config, nextSave: make(chan func() error, 1)}
		t.Cleanup(c[i].stop)
	}
	return c
}

// startCluster must be called in a synctest bubble. It returns before the first election.
func startCluster(t *testing.T, timeouts ...time.Duration) []*node {
	c := newCluster(t, timeouts...)
	for _, n := range slices.Backward(c) { // Node 0 sends first, so it starts last.
		n.start()
	}
	t.Cleanup(func() { advance(time.Minute) }) // A save that arrives after Stop would never return.
	return c
}

// withLeader runs a test once node 0 leads and has committed its no-op at index 1.
func withLeader(test func(*testing.T, []*node), others ...time.Duration) func(*testing.T) {
	return inBubble(func(t *testing.T) {
		c := startCluster(t, append([]time.Duration{early}, others...)...)
		advance(time.Second)
		require.True(t, c[0].leads())
		test(t, c)
	})
}

// withFollower runs a test that plays the peers of a follower in term 1.
func withFollower(test func(*testing.T, *node)) func(*testing.T) {
	return inBubble(func(t *testing.T) {
		n := startCluster(t, never, never, never)[0]
		call(t, n.AppendEntries, "Term:1")
		test(t, n)
	})
}

func inBubble(test func(*testing.T)) func(*testing.T) {
	return func(t *testing.T) { synctest.Test(t, test) }
}

// advance lets virtual time pass, and waits until the nodes are idle.
func advance(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func await(t *testing.T, condition func() bool) {
	t.Helper()
	for start := time.Now(); !condition(); advance(time.Millisecond) {
		require.Less(t, time.Since(start), time.Second, "the condition was not met")
	}
}

func (n *node) build(p api.Persister) {
	n.applies, n.history = make(chan *api.ApplyMessage, 100), nil
	network := newTransport(n, n.RequestVote, n.AppendEntries, n.InstallSnapshot)
	r, err := raft.NewNodeBuilder(n.t.Context(), n.id, n.applies, stateMachine{node: n}, network).
		WithConfig(n.config).WithPersister(p).WithLogger(quiet).Build()
	require.NoError(n.t, err)
	n.Raft = r.(*raft.Raft)
}

func (n *node) open() api.Persister {
	wal, err := storage.NewWALStorage(n.dir, quiet, n.config.Fsync)
	require.NoError(n.t, err)
	return newDisk(wal, wal.AppendEntries, n.nextSave)
}

// start starts the node, after a clean stop if it is running.
func (n *node) start() {
	n.stop()
	n.build(n.open())
	require.NoError(n.t, n.Start())
}

func (n *node) stop() {
	if n.Raft != nil && !n.Killed() { // A second Stop would panic.
		require.NoError(n.t, n.Stop())
	}
}

func (n *node) leads() bool {
	_, leads := n.State()
	return leads
}

// apply applies all that the library has delivered, and returns the history: "2:snapshot(a) 3:b".
func (n *node) apply() string {
	synctest.Wait()
	for len(n.applies) > 0 {
		if m := <-n.applies; m.SnapshotValid {
			n.history = append(n.history, fmt.Sprintf("%d:snapshot(%s)", m.SnapshotIndex, m.Snapshot))
		} else {
			n.history = append(n.history, fmt.Sprintf("%d:%s", m.CommandIndex, m.Command))
		}
	}
	return strings.Join(n.history, " ")
}

// write returns once the node has applied the command, which is when a server would acknowledge it.
func (n *node) write(command string) {
	require.True(n.t, n.Submit([]byte(command)).IsLeader)
	await(n.t, func() bool { return strings.HasSuffix(n.apply(), command) })
}

// read returns the history through ReadOnly, or "not leader".
func (n *node) read() string {
	result, err := n.ReadOnly(n.t.Context(), nil)
	require.NoError(n.t, err)
	if !result.IsLeader {
		return "not leader"
	}
	return string(result.Data)
}

func (n *node) file(name string) string {
	content, err := os.ReadFile(filepath.Join(n.dir, name))
	require.NoError(n.t, err)
	return string(content)
}

// stateMachine has only Read. A call of another method, such as Restore, would panic.
type stateMachine struct {
	api.FSM
	node *node
}

func (s stateMachine) Read([]byte) ([]byte, error) {
	return []byte(strings.Join(s.node.history, " ")), nil
}
