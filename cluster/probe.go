package cluster

import (
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// probeBytesMax is the largest append that is sent to a follower whose log is not known to match.
const probeBytesMax = 64 << 10

// shortenProbe removes the entries of a large probe. Raft repeats a probe after each heartbeat
// until it is answered, so copies would fill a slow link for many times as long as one takes. An
// empty probe finds the match as well, and raft then sends the entries once.
func (n *Node) shortenProbe(m *raftpb.Message) {
	if m.GetType() != raftpb.MsgApp || MessageSize(m) <= probeBytesMax {
		return
	}
	if pr, found := n.progressOf(m.GetTo()); found && pr.State == tracker.StateProbe {
		m.Entries = nil
	}
}
