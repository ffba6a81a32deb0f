package replica

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
)

// Each peer has its own limit on transfers. The node hears at once that there is no room for
// another one, and a while later that one has failed.
func TestSends(t *testing.T) {
	var s snapshotSender
	to := func(peer uint64) *raftpb.Message { return &raftpb.Message{To: &peer} }
	sent := func(peer uint64, failed bool) *cluster.Event {
		return &cluster.Event{Kind: cluster.EventSnapshotSent, Peer: peer, Failed: failed}
	}
	require.True(t, s.begin(0, to(1)))
	require.True(t, s.begin(0, to(2)))
	require.True(t, s.begin(0, to(3)), "transfers to other peers don't count")
	require.True(t, s.begin(0, to(1)))
	require.False(t, s.begin(0, to(1)))
	require.Equal(t, []cluster.Event{*sent(1, true)}, s.dueFailures(0))
	require.Empty(t, s.dueFailures(0))
	require.False(t, s.finish(10, sent(1, true)))
	require.True(t, s.begin(10, to(1)))
	require.True(t, s.finish(11, sent(2, false)))
	require.Empty(t, s.dueFailures(10+ResendNanos-1))
	require.Equal(t, []cluster.Event{*sent(1, true)}, s.dueFailures(10+ResendNanos))
}

// A later leader's snapshot takes the place of an earlier one's, and of those that were accepted
// the last one is installed.
func TestSnapshotReceiver(t *testing.T) {
	var i SnapshotReceiver
	require.Equal(t, Taken, i.Receive(5))
	require.Equal(t, Busy, i.Receive(4))
	require.Equal(t, Busy, i.Receive(5))
	require.Equal(t, Yields, i.Receive(6))
	i.Received()
	require.Equal(t, Taken, i.Receive(6))
	older, newer := cluster.SnapshotMark{Index: 5, Term: 2}, cluster.SnapshotMark{Index: 9, Term: 3}
	i.Install(older)
	require.True(t, i.Installs(older))
	i.Install(newer)
	require.False(t, i.Installs(older))
	require.True(t, i.Installs(newer))
}
