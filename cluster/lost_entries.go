package cluster

import (
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

// LostEntriesError says that a node's log lacks entries that the node had acknowledged: its disk lost data that was synced, or its directory is an
// earlier copy. Such a node would help to elect a leader that lacks acknowledged writes, so it stops, and no later
// start on the directory succeeds.
type LostEntriesError struct {
	Node         uint64
	Last         uint64 // index of the last entry that the log has as it was acknowledged, at most
	Acknowledged uint64 // index up to which the node had acknowledged entries, at least
}

func (e *LostEntriesError) Error() string {
	return fmt.Sprintf("cluster: node %d had acknowledged all entries up to %d, but its log has them only up to %d: its disk lost data that was synced, or the directory "+
		"is an earlier copy. Replace this node: run `lockstep member remove %d`, then add a new node with a new id and an empty directory",
		e.Node, e.Acknowledged, e.Last, e.Node)
}

// onCommitBeyondLog handles a heartbeat whose commit index lies beyond the log. A leader sends a follower no commit index above what that
// follower acknowledged in this term, so entries are gone from this log. Other messages prove nothing: an append carries the leader's
// commit index to a follower that is merely behind.
//
// There are two exceptions. A node without a membership joins with an empty directory. The heartbeat is meant for the instance that had its
// id before and is being removed: peers that know the instance refuse the new one, those that have just removed it do not. And a later leader may
// have sent the entries again: while they are being written the heartbeat is dropped, and afterwards believable handles it.
//
// The commit index is written to the log first. Recovery refuses a log that ends before it, in every version of this format, so that a
// supervisor that restarts the node cannot make it vote again.
func (n *Node) onCommitBeyondLog(commit uint64) {
	n.drainReady() // raft may have taken entries earlier in this Step
	if len(n.members.Members) == 0 || n.lostEntries != nil || commit <= n.lastAppended() {
		return
	}
	n.stopForLostEntries(&LostEntriesError{Node: n.config.ID, Last: n.log.last(), Acknowledged: commit}, commit)
}

// stopForLostEntries stops the node once a commit index that lies beyond its log is durable.
func (n *Node) stopForLostEntries(err *LostEntriesError, beyond uint64) {
	n.lostEntries = err
	hs := n.appends.written
	hs.Commit = beyond
	n.startAppend(pendingAppend{hardState: hs, lost: true})
}

// ackTracker are what this process has acknowledged to the leader of a term. Raft takes a heartbeat's commit index for one that this log has as
// the leader has it, since it was acknowledged. But if that was before a restart, and the disk then lost the last writes, entries that they had
// replaced are back under the same indexes.
type ackTracker struct {
	term, index uint64
	claimed     uint64 // highest commit index that a heartbeat named above index
}

func (a *ackTracker) advanceTerm(term uint64) {
	if term > a.term {
		*a = ackTracker{term: term}
	}
}

// clampCommit returns a heartbeat with the part of its commit index that this process has acknowledged. The answer asks the leader for an append, which
// compares the logs: then the rest is known, or noteAcknowledgement finds the loss.
func (n *Node) clampCommit(m *raftpb.Message) *raftpb.Message {
	a := &n.acks
	a.advanceTerm(m.GetTerm())
	if m.GetTerm() < a.term || m.GetCommit() <= max(a.index, n.commit) {
		return m
	}
	a.claimed = max(a.claimed, m.GetCommit())
	m = proto.Clone(m).(*raftpb.Message)
	m.Commit = new(a.index)
	return m
}

// requestLogCheck marks an answer to a heartbeat that named more than this process has acknowledged. Raft takes no notice of the index.
func (a *ackTracker) requestLogCheck(m *raftpb.Message) {
	if m.GetTerm() == a.term && a.claimed > a.index {
		m.Index = new(a.claimed)
	}
}

// onLogCheckRequest has raft send a follower an append if the answer to a heartbeat asks for one, and nothing is on its way that compares the logs as well.
func (n *Node) onLogCheckRequest(m *raftpb.Message) {
	if m.GetIndex() == 0 || m.GetTerm() != n.term {
		return
	}
	idle := false
	n.raw.WithProgress(func(id uint64, _ raft.ProgressType, pr tracker.Progress) {
		idle = idle || id == m.GetFrom() && pr.State == tracker.StateReplicate && pr.Next == pr.Match+1
	})
	if idle {
		n.raw.ReportUnreachable(m.GetFrom())
	}
}

// noteAcknowledgement sees each answer to an append. A leader never has other entries than this node acknowledged to it in the same term.
func (n *Node) noteAcknowledgement(m *raftpb.Message) {
	a := &n.acks
	a.advanceTerm(m.GetTerm())
	switch {
	case m.GetTerm() < a.term || n.lostEntries != nil:
	case !m.GetReject():
		a.index = max(a.index, m.GetIndex())
	case m.GetIndex() <= a.claimed:
		n.stopForLostEntries(&LostEntriesError{Node: n.config.ID, Last: m.GetIndex() - 1, Acknowledged: a.claimed}, n.lastAppended()+1)
	}
}

// isRejectionOfMatch reports whether a peer rejects the append that follows its own acknowledgement. It has lost entries, or the answer is an
// old one. Raft never goes back below an acknowledgement: given the answer, it would send the same entries again at once, and so on
// without end. Without it, it waits for the peer's next answer to a heartbeat.
func (n *Node) isRejectionOfMatch(m *raftpb.Message) (rejects bool) {
	if !m.GetReject() || m.GetTerm() != n.term {
		return false
	}
	n.raw.WithProgress(func(id uint64, _ raft.ProgressType, pr tracker.Progress) {
		rejects = rejects || id == m.GetFrom() && pr.State == tracker.StateProbe && pr.Match > 0 && pr.Match == m.GetIndex()
	})
	return rejects
}
