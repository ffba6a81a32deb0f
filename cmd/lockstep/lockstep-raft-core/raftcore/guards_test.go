package raftcore

import (
	"runtime"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

func TestGuardJournal(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		n.diskHangs = true
		n.receive(appendAB)
		n.receive(appendAB)
		n.receive(`type:MsgVote from:3 term:3 index:3 logTerm:2`)
		require.Empty(t, n.sent)
		n.diskHangs = false
		n.settle()
		require.Len(t, n.sent, 3)

		n.receive(`type:MsgSnap from:3 term:5 snapshot{metadata{index:1 term:1}}`)
		n.crash()
		require.EqualValues(t, 5, n.BasicStatus().GetTerm(), "the term of an old snapshot")
	})
}

func TestGuardStaleRead(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		n.elect()
		n.ReadIndex([]byte("first"))
		n.settle()
		n.answerHeartbeats()
		require.Empty(t, n.reads, "before a commit in this term")
		n.receive(`type:MsgAppResp from:2 term:2 index:2`)
		require.Equal(t, []raft.ReadState{{Index: 2, RequestCtx: []byte("first")}}, n.reads)

		n.ReadIndex([]byte("second"))
		n.answerHeartbeats()
		require.Len(t, n.reads, 1, "those heartbeats are older than the read")
		n.answerHeartbeats()
		require.Len(t, n.reads, 2)
	})
}

func TestGuardUnsyncedLeader(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		n.lead()
		n.diskHangs = true
		require.NoError(t, n.propose("a"))
		n.pass(round)
		n.receive(`type:MsgAppResp from:2 term:2 index:3`)
		n.pass(round)
		require.Empty(t, n.applied)
		n.diskHangs = false
		n.settle()
		require.Equal(t, []string{"a"}, n.applied)
	})
}

func TestGuardUncomparedCommit(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		n.receive(appendAB)
		n.receive(`type:MsgApp from:3 term:3 index:2 logTerm:2 commit:3`)
		require.Equal(t, []string{"a"}, n.applied)
	})
}

// snapshotWithoutThird commits the entries 3 to 5 without member 3, and takes a snapshot of them.
func snapshotWithoutThird(t *testing.T, n *testNode) {
	n.lead()
	for range 3 {
		require.NoError(t, n.propose("a"))
	}
	n.pass(round)
	n.receive(`type:MsgAppResp from:2 term:2 index:5`)
	_, err := n.log.CreateSnapshot(5, nil, nil)
	require.NoError(t, err)
	n.ReportUnreachable(3)
	n.sent = nil
}

func TestGuardMislabelledSnapshot(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		snapshotWithoutThird(t, n)
		require.NoError(t, n.log.Compact(3))
		n.pass(election / 2)
		require.EqualValues(t, 5, n.takeOne(raftpb.MsgSnap, 3).GetSnapshot().GetMetadata().GetIndex())
	})
}

func TestGuardNoTail(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		snapshotWithoutThird(t, n)
		n.pass(round)
		n.receive(`type:MsgAppResp from:3 term:2 index:2`)
		n.sent = nil
		n.pass(round)
		require.Len(t, n.takeOne(raftpb.MsgApp, 3).Entries, 3)
	})
}

func TestGuardHalfQuorum(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		four, five := &testNode{t: t, log: newLog(t, 1, 2, 3, 4)}, &testNode{t: t, log: newLog(t, 1, 2, 3, 4, 5)}
		require.ErrorContains(t, four.start(), "raft-core")
		require.NoError(t, five.start())
	})
}

func TestGuardUnboundedAppend(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		n.lead()
		for range 3 {
			require.NoError(t, n.propose(strings.Repeat("a", 200)))
		}
		n.pass(election / 2)
		require.Len(t, n.take(raftpb.MsgApp, 2), 2, "one entry fills a message, and two the window")
		n.receive(`type:MsgAppResp from:2 term:2 index:3`)
		n.pass(round)
		require.Len(t, n.applied, 1, "the library learns of only that entry")
		require.Len(t, n.takeOne(raftpb.MsgApp, 2).Entries, 1)
	})
}

func TestGuardBackwardHint(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		n.receive(snapshotAt("index:9 term:2"))
		n.sent = nil
		n.receive(appendAB)
		response := n.takeOne(raftpb.MsgAppResp, 2)
		require.False(t, response.GetReject())
		require.EqualValues(t, 9, response.GetIndex())
	})
}

func TestGuardNoQuorumCheck(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		n.lead()
		for range 10 {
			n.pass(election)
			n.answerHeartbeats()
		}
		require.Equal(t, raft.StateLeader, n.BasicStatus().RaftState)
		n.pass(quorumElections*election + 2*tick)
		require.Equal(t, raft.SoftState{RaftState: raft.StateFollower}, n.BasicStatus().SoftState)
	})
}

func TestGuardNoOpRace(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		n.elect()
		n.receive(`type:MsgAppResp from:2 term:2 index:2`)
		require.Len(t, n.applied, 1)
		require.NotEmpty(t, n.applied[0])
	})
}

func TestGuardFullEncoding(t *testing.T) {
	withNode(t, func(t *testing.T, n *testNode) {
		const size = 8 << 20
		n.lead()
		require.NoError(t, n.propose(strings.Repeat("a", size)))
		require.NoError(t, n.log.Compact(2))
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		n.settle()
		runtime.ReadMemStats(&after)
		require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(size))
	})
}
