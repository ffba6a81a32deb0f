package cluster

import (
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// probeBytesMax is the largest append that is sent to a follower whose log is not known to match.
const probeBytesMax = 64 << 10

// shortenProbe removes the entries of a large probe, an append to a follower whose log is not known
// to match. Raft repeats a probe after each heartbeat until it is answered, so the copies would
// occupy a slow link much longer than a single one. An empty probe finds the matching index as
// well, and raft then sends the entries once.
func (n *Node) shortenProbe(m *raftpb.Message) {
	if m.GetType() != raftpb.MsgApp || MessageSize(m) <= probeBytesMax {
		return
	}
	if pr, found := n.progressOf(m.GetTo()); found && pr.State == tracker.StateProbe {
		m.Entries = nil
	}
}
