package defects

import (
	"errors"
	"net"
	"regexp"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"time"

	grpctransport "github.com/shrtyk/raft-core/transport"
	"github.com/stretchr/testify/require"
)

// serve starts a follower with the library's gRPC server, and returns a client and its closer.
func serve(t *testing.T) (*node, *grpctransport.GRPCTransport, func() error) {
	// The library does not report its port, so the test picks a free one.
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, listener.Close())
	n := newCluster(t, never, never, never)[0]
	n.config.GRPCAddr, n.config.Timings.RPCTimeout = listener.Addr().String(), time.Minute
	n.build(n.open())
	err = n.Start()
	if errors.Is(err, syscall.EADDRINUSE) {
		return serve(t)
	}
	require.NoError(t, err)
	connections, disconnect, err := grpctransport.SetupConnections([]string{n.config.GRPCAddr})
	require.NoError(t, err)
	client, err := grpctransport.NewGRPCTransport(n.config, connections)
	require.NoError(t, err)
	return n, client, disconnect
}

// A failed save should stop the node and appear on Errors. The handler first calls Stop
// (raft/persistence.go:96), which waits for all handlers (raft/grpc_server.go:53), itself included.
// The test looks for that cycle in the stacks, because a timeout would not prove it. The handler
// and the storage remain until the process exits.
func TestStopHangs(t *testing.T) {
	cycle := regexp.MustCompile(`WaitGroup\)\.Wait(.+\n)+.*GracefulStop(.+\n)+.*_AppendEntries_Handler`)
	stacks := make([]byte, 4<<20)
	cycles := func() int { return len(cycle.FindAll(stacks[:runtime.Stack(stacks, true)], -1)) }
	before := cycles()
	n, client, disconnect := serve(t)
	// The client disconnects, so that it is not what Stop waits for.
	n.nextSave <- func() error { return errors.Join(errDisk, disconnect()) }
	_, err := client.SendAppendEntries(t.Context(), 0, parse(t, n.AppendEntries, appendAB))
	require.Error(t, err)
	require.Eventually(t, func() bool { return cycles() > before }, time.Minute, time.Millisecond)
	require.Empty(t, n.Errors())

	t.Run("control without the server", withFollower(func(t *testing.T, n *node) {
		n.nextSave <- failSave
		call(t, n.AppendEntries, appendAB)
		require.ErrorIs(t, <-n.Errors(), errDisk)
	}))
}

// A follower must be able to catch up. Every round sends it all unacknowledged entries in one
// request (raft/leader.go:144), but the server accepts only 4 MiB (raft/grpc_server.go:25).
func TestUnboundedAppend(t *testing.T) {
	t.Run("leader", withLeader(func(t *testing.T, c []*node) {
		c[2].isolated.Store(true)
		for range 5 {
			c[0].Submit(make([]byte, 1<<20))
		}
		for range 3 {
			advance(c[0].config.Timings.HeartbeatTimeout)
			require.Greater(t, c[2].appendBytes.Swap(0), int64(5<<20))
		}
		require.Less(t, c[1].appendBytes.Load(), int64(100), "control: a follower that is up to date")
	}, never, never))
	t.Run("server", func(t *testing.T) {
		n, client, disconnect := serve(t)
		defer disconnect()
		request := parse(t, n.AppendEntries, appendAB)
		request.Entries[0].Cmd = make([]byte, 4<<20)
		_, err := client.SendAppendEntries(t.Context(), 0, request)
		require.ErrorContains(t, err, "larger than max")
	})
}

// A follower should direct a leader that starts before its snapshot to the snapshot's end. Its hint
// points further back (raft/log.go:101-106), so it receives nothing until the leader compacts too.
func TestBackwardHint(t *testing.T) {
	withLeader(func(t *testing.T, c []*node) {
		c[2].replyDelay.Store(int64(time.Second)) // The leader's calls time out.
		c[0].write("a")
		await(t, func() bool { return c[2].apply() == "2:a" })
		require.NoError(t, c[2].Snapshot(2, []byte("a")))
		c[2].replyDelay.Store(0)
		c[0].write("b")
		advance(10 * time.Second)
		require.Equal(t, "2:a", c[2].apply())
		require.NoError(t, c[0].Snapshot(2, []byte("a")))
		advance(time.Second)
		require.Equal(t, "2:a 3:b", c[2].apply(), "control: after the leader's snapshot")
	}, never, never)(t)
}

// Compaction keeps no entry up to the snapshot (raft/log.go:130). Raft allows that, but a follower
// that lacks one entry then receives the complete state.
func TestNoTail(t *testing.T) {
	withLeader(func(t *testing.T, c []*node) {
		c[2].isolated.Store(true)
		c[0].write("a")
		require.NoError(t, c[0].Snapshot(2, []byte("a")))
		c[2].isolated.Store(false)
		advance(time.Second)
		require.Equal(t, "2:snapshot(a)", c[2].apply())
	}, never, never)(t)
}

// Check quorum, an extension of Raft, makes a leader without a majority step down. Without it
// (raft/ticker.go:56-59), an isolated leader continues to accept commands that it cannot commit.
func TestNoQuorumCheck(t *testing.T) {
	withLeader(func(t *testing.T, c []*node) {
		c[0].isolated.Store(true)
		advance(100 * early)
		require.True(t, c[1].leads())
		require.True(t, c[0].Submit([]byte("a")).IsLeader)
	}, late, never)(t)
}

// A round of replication within 10 ms of the last is dropped, not deferred (raft/leader.go:92).
// Raft allows that, but the entry then waits for another command or the next heartbeat.
func TestReplicationInterval(t *testing.T) {
	for gap, want := range map[time.Duration]string{9 * time.Millisecond: "2:a", 10 * time.Millisecond: "2:a 3:b"} {
		t.Run(gap.String(), withLeader(func(t *testing.T, c []*node) {
			c[1].appendBytes.Store(0)
			await(t, func() bool { return c[1].appendBytes.Load() > 0 }) // a heartbeat
			// Submit starts its round after the save, which ends at gap after the next heartbeat.
			// That heartbeat carries "a", but precedes "b", which joins the same save.
			advance(c[0].config.Timings.HeartbeatTimeout + gap - c[0].config.Fsync.Timeout)
			go c[0].Submit([]byte("a"))
			advance(c[0].config.Fsync.Timeout - time.Millisecond)
			c[0].Submit([]byte("b"))
			advance(40 * time.Millisecond)
			require.Equal(t, want, c[0].apply())
		}, never, never))
	}
}

// A single node is its own majority. The library counts votes only when a reply arrives
// (raft/election.go:87), so the node campaigns again and again.
func TestSingleNode(t *testing.T) {
	leakingCandidate(t, inBubble(func(t *testing.T) {
		n := startCluster(t, early)[0]
		advance(5 * early)
		term, leads := n.State()
		require.EqualValues(t, 5, term)
		require.False(t, leads)
	}))
}

// Pre-vote, an extension of Raft, keeps a node that cannot win from raising its term. Without it
// (raft/election.go:15), a returning node deposes a leader that has a majority.
func TestDisruptiveCandidate(t *testing.T) {
	leakingCandidate(t, withLeader(func(t *testing.T, c []*node) {
		c[1].isolated.Store(true)
		advance(2 * late)
		c[0].write("a")
		c[1].isolated.Store(false)
		await(t, func() bool { return !c[0].leads() })
	}, late, never))
}

// leakingCandidate runs a test that ends during an election. Stop does not end the goroutine that
// counts the votes (raft/election.go:60), and synctest reports that with a panic.
func leakingCandidate(t *testing.T, test func(*testing.T)) {
	defer func() {
		err, _ := recover().(error)
		require.ErrorContains(t, err, "blocked goroutines remain")
	}()
	test(t)
}

// A new term needs only two numbers to be saved. The library encodes all entries with them, under
// its lock (raft/persistence.go:16), so the work grows with the log.
func TestFullEncoding(t *testing.T) {
	withFollower(func(t *testing.T, n *node) {
		const size = 4 << 20
		call(t, n.AppendEntries, `Term:1 Entries{Term:1 Cmd:"`+strings.Repeat("a", size)+`"}`)
		var before, atSave runtime.MemStats
		n.nextSave <- func() error {
			runtime.ReadMemStats(&atSave)
			return nil
		}
		runtime.ReadMemStats(&before)
		call(t, n.AppendEntries, "Term:2")
		require.Greater(t, atSave.TotalAlloc, before.TotalAlloc+size)
	})(t)
}
