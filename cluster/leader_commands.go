package cluster

import (
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// diskLowHistoryBytes is how much history is not worth a compaction when the disk is low.
const diskLowHistoryBytes = 256 << 10

// nextLeaderCommand returns the command that the leader proposes without a client; nil: there is none.
func (n *Node) nextLeaderCommand() *kv.Command {
	m := n.machine
	switch {
	case n.isFounding():
		return n.upgradeTo(n.config.FoundingVersion)
	case m.Version() < 4:
		return nil
	case n.smallestMemory() != m.Limits().MemoryBytes:
		return &kv.Command{Kind: kv.SetMemory, Limits: &kv.Limits{MemoryBytes: n.smallestMemory()}}
	case n.diskLow && m.HistoryBytes() > diskLowHistoryBytes &&
		(m.Limits().HistorySpareBytes > 0 || m.Compacted() == m.Revision()-1):
		// Puts are refused until a smaller snapshot frees the disk. Deleted values would stay in
		// every snapshot if the history does not end by age, or if it is the newest revision.
		return &kv.Command{Kind: kv.Compact, Revision: m.Revision()}
	}
	return nil
}

// smallestMemory is the budget for data plus history that the state should have. While a member has
// not reported its own, the budget does not rise: that member may be the smallest.
func (n *Node) smallestMemory() (smallest uint64) {
	for i := range n.members.Members {
		bytes := n.memberMemory[n.members.Members[i].ID]
		if bytes == 0 {
			bytes = n.machine.Limits().MemoryBytes
		}
		if bytes != 0 && (smallest == 0 || bytes < smallest) {
			smallest = bytes
		}
	}
	return smallest
}

// proposeLeaderCommand proposes the leader's own command, and says whether it did. These go before clients'
// commands, one at a time. They wait for a change of members, whose member has not reported yet.
func (n *Node) proposeLeaderCommand() bool {
	p := &n.proposals
	if n.role.State != Leader || n.applies.term != n.term || n.failed != nil ||
		n.transfer.active || p.leaderCommandTerm == n.term || p.confChangeTerm == n.term {
		return false
	}
	c := n.nextLeaderCommand()
	if c == nil || !n.canPropose() {
		return false
	}
	data := kv.AppendBatch(nil, kv.BatchID{}, []*kv.Command{c})
	entries := []*raftpb.Entry{{Type: raftpb.EntryNormal.Enum(), Data: data}}
	prop := &raftpb.Message{Type: raftpb.MsgProp.Enum(), From: new(n.config.ID), Entries: entries}
	if n.raw.Step(prop) != nil {
		return false
	}
	p.leaderCommandTerm = n.term
	if n.machine.Version() == 1 {
		n.logTime.loggedUntil = n.clock.now // what passed before the switch must not be counted after it
	}
	return true
}
