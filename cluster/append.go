package cluster

import (
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// pendingAppend is a log write that is not durable yet, with the messages that must wait for it.
type pendingAppend struct {
	id        uint64
	hardState HardState
	entries   []*raftpb.Entry
	snapshot  *raftpb.Snapshot
	staged    *Staged // the received state that belongs to snapshot
	responses []*raftpb.Message
	lost      bool // the append records that entries were lost; see stopForLostEntries
}

// appendQueue holds the appends that the driver is writing, oldest first. Its length is bounded
// indirectly: a leader stops proposing at Config.AppendsInflightMax, and a follower is limited by
// its leader's InflightMax.
type appendQueue struct {
	pending     []pendingAppend
	since       uint64 // tick at which pending[0] became the oldest pending append
	lastID      uint64
	withEntries int // number of pending appends that have entries
	snapshots   int // number of pending appends that have a snapshot
	// written is the hard state of the last Append. Its Commit may be lower than raft's: a new
	// commit index alone causes no write, because the leader sends it again after a restart. Only
	// ensureCommitDurable writes the commit index by itself.
	written HardState
}

// onStorageAppend turns raft's MsgStorageAppend into an Append. A message that holds only responses
// or a commit index needs no write. Its responses still wait for all earlier appends, as raft
// requires.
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

// ensureCommitDurable reports whether the durable commit index has reached index, so that the node
// will know after a crash that the entry is committed. If not, it starts to write the commit index.
//
// A membership change is applied only once its commit index is durable. Otherwise the last of two
// voters could forget the other's removal in a crash, and wait for its vote permanently.
func (n *Node) ensureCommitDurable(index uint64) bool {
	if n.appends.written.Commit < index {
		hs := n.appends.written
		hs.Commit = n.commit
		n.startAppend(pendingAppend{hardState: hs})
	}
	return n.log.hardState.Commit >= index
}

// startAppend queues an append, and emits it as an effect for the driver to write.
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

// respondAfterAppends sends the responses once all appends so far are durable.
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

// finishAppend handles a durable append. It updates the log cache before it delivers the responses,
// because raft reads the cache as soon as it has them.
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

// deliver routes messages: those addressed to this node go to raft, and the others to the driver.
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

// lastAppended returns the highest index that was handed to the disk, as an entry or in a snapshot,
// whether or not it is durable.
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

// markOf returns the index and term of a snapshot's last entry.
func markOf(s *raftpb.Snapshot) SnapshotMark {
	return SnapshotMark{Index: s.GetMetadata().GetIndex(), Term: s.GetMetadata().GetTerm()}
}
