package defects

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A linearizable read must see every write that completed before it. ReadOnly can miss one.
func TestStaleRead(t *testing.T) {
	// A new leader's commit index is too low until it commits in its own term (raft/raft.go:213).
	t.Run("no commit in the term", withLeader(func(t *testing.T, c []*node) {
		c[0].write("a")
		c[0].isolated.Store(true)
		await(t, c[1].leads)
		c[1].apply()
		require.Empty(t, c[1].read())
		advance(time.Second)
		c[1].apply()
		require.Equal(t, "2:a", c[1].read(), "control: after the no-op")
	}, late, never))

	readFromDeposedLeader := func(t *testing.T, c []*node) {
		c[0].isolated.Store(true)
		await(t, c[1].leads)
		c[1].write("a")
		require.Empty(t, c[0].read())
		advance(early)
		require.Equal(t, "not leader", c[0].read(), "control: after the leader lease")
	}
	// The followers' timeouts start at the request, but the leader lease starts at the reply
	// (raft/leader.go:80 and 241).
	t.Run("lease starts at the reply", withLeader(func(t *testing.T, c []*node) {
		c[1].replyDelay.Store(int64(90 * time.Millisecond))
		c[2].replyDelay.Store(int64(90 * time.Millisecond))
		go c[0].ConfirmLeadership(t.Context())
		advance(0)
		c[2].replyDelay.Store(0)
		readFromDeposedLeader(t, c)
	}, late, never))
	// Node 2 confirms the leader lease, and votes for node 1 while it lasts (raft/rpc.go:37).
	t.Run("voters ignore the lease", withLeader(func(t *testing.T, c []*node) {
		c[1].isolated.Store(true)
		advance(100 * time.Millisecond)
		require.True(t, c[0].ConfirmLeadership(t.Context()))
		c[1].isolated.Store(false)
		readFromDeposedLeader(t, c)
	}, late, never))
	// An entry counts as applied once it is sent to the channel (raft/applier.go:73-81). This
	// matters if a client can learn of the write from another node, such as the previous leader.
	t.Run("delivered but not applied", withLeader(func(t *testing.T, c []*node) {
		c[0].Submit([]byte("a"))
		await(t, func() bool { return c[1].apply() == "2:a" })
		require.Empty(t, c[0].read())
		c[0].apply()
		require.Equal(t, "2:a", c[0].read(), "control: after the state machine has caught up")
	}, never, never))
}

// A snapshot must contain all entries up to its index. The library takes the index from memory and
// the content from the storage (raft/leader.go:249, raft/applier.go:34). During a save they differ,
// and here a follower never receives "b".
func TestMislabelledSnapshot(t *testing.T) {
	t.Run("sent", withLeader(func(t *testing.T, c []*node) {
		c[2].isolated.Store(true)
		c[0].write("a")
		require.NoError(t, c[0].Snapshot(2, []byte("a")))
		c[0].write("b")
		c[0].nextSave <- delaySave
		go c[0].Snapshot(3, []byte("ab"))
		c[2].isolated.Store(false)
		advance(time.Second)
		require.Equal(t, "3:snapshot(a)", c[2].apply())
	}, never, never))
	t.Run("applied", withFollower(func(t *testing.T, n *node) {
		const second = `Term:1 LastIncludedIndex:2 LastIncludedTerm:1 Data:"ab"`
		call(t, n.InstallSnapshot, `Term:1 LastIncludedIndex:1 LastIncludedTerm:1 Data:"a"`)
		require.Equal(t, "1:snapshot(a)", n.apply())
		n.nextSave <- delaySave
		go call(t, n.InstallSnapshot, second)
		advance(0)
		call(t, n.InstallSnapshot, second) // The leader's next attempt is acknowledged at once.
		call(t, n.AppendEntries, `Term:1 PrevLogIndex:2 PrevLogTerm:1 Entries{Term:1 Cmd:"c"} LeaderCommitIndex:3`)
		advance(time.Second)
		require.Equal(t, "1:snapshot(a) 2:snapshot(a) 3:c", n.apply())
	}))
}

// A follower may commit only up to the last entry that the request covers. The library uses the end
// of the follower's log (raft/rpc.go:123). The empty append that ReadOnly sends then makes a
// deposed leader apply an entry that no other node has.
func TestUncomparedCommit(t *testing.T) {
	for trigger, want := range map[string]string{"read": "2:lost 3:a", "control": "3:a"} {
		t.Run(trigger, withLeader(func(t *testing.T, c []*node) {
			c[0].isolated.Store(true)
			c[0].Submit([]byte("lost"))
			advance(time.Second)
			c[0].isolated.Store(false)
			if trigger == "read" {
				c[1].read()
			}
			c[1].write("a")
			advance(time.Second)
			require.Equal(t, "3:a", c[1].apply())
			require.Equal(t, want, c[0].apply())
		}, late, never))
	}
}

// A commit needs a majority. In a cluster of even size, half is enough (raft/leader.go:231). That
// weakens only durability, because every majority of voters includes a node of that half.
func TestHalfQuorum(t *testing.T) {
	twoNodesApply := func(want string) func(*testing.T, []*node) {
		return func(t *testing.T, c []*node) {
			for _, n := range c[2:] {
				n.isolated.Store(true)
			}
			c[0].Submit([]byte("a"))
			advance(time.Second)
			require.Equal(t, want, c[0].apply())
		}
	}
	t.Run("two of four", withLeader(twoNodesApply("2:a"), never, never, never))
	t.Run("control with two of five", withLeader(twoNodesApply(""), never, never, never, never))
}
