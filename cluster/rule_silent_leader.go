package cluster

import "go.etcd.io/raft/v3/raftpb"

// A voter forgets a silent leader when it campaigns. A learner never campaigns, so raft would keep
// its last leader forever. Cut off from the cluster, the learner would report that it has a leader
// and forward requests there, instead of sending its clients to another node. So every node
// forgets a leader that has been silent for the longest time that a voter waits.

// silentLeaderElections is that time, in election timeouts. Raft draws a voter's timeout between
// one and two.
const silentLeaderElections = 2

// noteLeaderMessage records the time of a message that only a leader sends.
func (n *Node) noteLeaderMessage(m *raftpb.Message) {
	switch m.GetType() {
	case raftpb.MsgHeartbeat, raftpb.MsgApp, raftpb.MsgSnap:
		if m.GetTerm() >= n.term {
			n.leaderHeardAt = n.clock.ticks
		}
	}
}

// forgetSilentLeader forgets a remote leader that has been silent for too long. That affects no
// election, because raft grants votes after one election timeout of silence anyway.
func (n *Node) forgetSilentLeader() {
	if n.role.Leader != 0 && n.role.State != Leader &&
		n.clock.ticks-n.leaderHeardAt >= silentLeaderElections*uint64(n.config.ElectionTicks) {
		_ = n.raw.ForgetLeader()
	}
}
