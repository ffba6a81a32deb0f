package cluster

import (
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// pendingAppend is an append that is not durable yet, and the messages that must wait for it.
type pendingAppend struct {
	id        uint64
	hardState HardState
	entries   []*raftpb.Entry
	snapshot  *raftpb.Snapshot
	staged    *Staged // of snapshot
	responses []*raftpb.Message
	lost      bool // see onCommitBeyondLog
}

// appendQueue holds the appends that the driver has, oldest first. Their number is bounded by raft's own limits: a
// leader stops proposing at Config.AppendsInflightMax, a follower is bounded by its leader's InflightMax.
type appendQueue struct {
	pending     []pendingAppend
	since       uint64 // in ticks: when pending[0] became the oldest one, which is when the disk had nothing before it left to do
	lastID      uint64
	withEntries int // of pending
	snapshots   int // of pending
	// written is the hard state as the last Append carried it. Its Commit may be lower than raft's: a commit index alone is not
	// written, since the leader sends it again. ensureCommitDurable is the exception.
	written HardState
}

// onStorageAppend turns raft's MsgStorageAppend into an Append. A message that needs no write (only responses, or a commit
// index) makes none: its responses wait for the appends before it, as raft demands, or leave at once.
func (n *Node) onStorageAppend(m *raftpb.Message) {
	p := pendingAppend{entries: m.GetEntries(), responses: m.GetResponses()}
	hs := n.appends.written
	if m.GetTerm() != 0 {
		hs = HardState{Term: m.GetTerm(), Vote: m.GetVote(), Commit: m.GetCommit()}
		n.term, n.vote, n.commit = hs.Term, hs.Vote, hs.Commit
	}
	voted := hs.Term != n.appends.written.Term || hs.Vote != n.appends.written.Vote
	if !voted && len(p.entries) == 0 && raft.IsEmptySnap(m.GetSnapshot()) {
		n.respondAfterAppends(p.responses)
		return
	}
	hs.Commit = n.commit
	p.hardState = hs
	if !raft.IsEmptySnap(m.GetSnapshot()) {
		p.snapshot = m.GetSnapshot()
		p.staged = n.takeStaged(p.snapshot)
	}
	n.startAppend(p)
}

// ensureCommitDurable says whether this node will know after a crash that an entry is committed. If not, it writes the commit index. A change of members is
// applied only after that. Otherwise the node that is left of two voters could forget the removal, and would wait for the other's vote permanently.
func (n *Node) ensureCommitDurable(index uint64) bool {
	if n.appends.written.Commit < index {
		hs := n.appends.written
		hs.Commit = n.commit
		n.startAppend(pendingAppend{hardState: hs})
	}
	return n.log.hardState.Commit >= index
}

// startAppend has an append written.
func (n *Node) startAppend(p pendingAppend) {
	n.appends.lastID++
	p.id = n.appends.lastID
	out := Append{ID: p.id, HardState: p.hardState, Entries: p.entries, Lost: p.lost, Sync: true}
	if p.snapshot != nil {
		out.Snapshot = markOf(p.snapshot)
		n.appends.snapshots++
	}
	if len(p.entries) > 0 {
		n.appends.withEntries++
	}
	n.appends.written = p.hardState
	if len(n.appends.pending) == 0 {
		n.appends.since = n.clock.ticks
	}
	n.appends.pending = append(n.appends.pending, p)
	n.effects.Appends = append(n.effects.Appends, out)
}

// respondAfterAppends lets responses go once every append so far is durable.
func (n *Node) respondAfterAppends(responses []*raftpb.Message) {
	last := len(n.appends.pending) - 1
	switch {
	case last < 0:
		n.deliver(responses)
	case n.isDiskHung():
		n.appends.pending[last].addUniqueResponses(responses)
	default:
		n.appends.pending[last].responses = append(n.appends.pending[last].responses, responses...)
	}
}

// onPersisted handles the driver's report that all appends up to id are durable.
func (n *Node) onPersisted(id uint64) {
	if id > n.appends.lastID {
		panic(fmt.Sprintf("cluster: append %d persisted, the last one is %d", id, n.appends.lastID))
	}
	done := 0
	for done < len(n.appends.pending) && n.appends.pending[done].id <= id {
		n.finishAppend(&n.appends.pending[done])
		done++
	}
	if done > 0 {
		n.appends.since = n.clock.ticks
	}
	rest := copy(n.appends.pending, n.appends.pending[done:])
	clear(n.appends.pending[rest:])
	n.appends.pending = n.appends.pending[:rest]
}

// finishAppend brings the in-memory tail in step with the disk first, since raft reads it as soon as it has the responses.
func (n *Node) finishAppend(p *pendingAppend) {
	if p.lost {
		n.fail(n.lostEntries)
		return
	}
	n.log.hardState = p.hardState
	if p.snapshot != nil {
		n.installSnapshot(p)
		n.appends.snapshots--
	}
	if len(p.entries) > 0 {
		n.log.append(p.entries)
		n.appends.withEntries--
	}
	n.deliver(p.responses)
}

// deliver sends messages on: the node's own to raft, others' to the driver.
func (n *Node) deliver(messages []*raftpb.Message) {
	for _, m := range messages {
		if m.GetTo() == n.config.ID {
			n.stepRaft(m)
			continue
		}
		if m.GetType() == raftpb.MsgAppResp {
			n.noteAcknowledgement(m)
		}
		n.effects.Messages = append(n.effects.Messages, m)
	}
}

// lastAppended is the index of the last entry that was given to the disk, by itself or in a snapshot.
func (n *Node) lastAppended() uint64 {
	last := n.log.last()
	for _, p := range n.appends.pending {
		last = max(last, p.snapshot.GetMetadata().GetIndex())
		if len(p.entries) > 0 {
			last = max(last, p.entries[len(p.entries)-1].GetIndex())
		}
	}
	return last
}

func markOf(s *raftpb.Snapshot) SnapshotMark {
	return SnapshotMark{Index: s.GetMetadata().GetIndex(), Term: s.GetMetadata().GetTerm()}
}
