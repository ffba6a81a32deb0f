package cluster

import (
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// A node does not wait for its own disk to apply an entry. An entry is committed once it is durable
// on a quorum, and this node need not be part of that quorum. So a node with a slow disk serves
// reads and watches as promptly as the others. Three things do wait for the disk:
//
//   - Acknowledgements and votes, including those that a node sends to itself.
//   - Applying a membership change; see ensureCommitDurable.
//   - Writing a snapshot; see saveSnapshotIfDurable.
//
// A crash may therefore remove entries that the node had applied. It gets them again from the
// leader, and serves no linearizable read before it has caught up.

// pendingAppend is a log write that is not durable yet, with the messages that must wait for it.
type pendingAppend struct {
	id        uint64
	hardState HardState
	entries   []*raftpb.Entry
	// last is the index up to which the log is durable once this append is, if it has entries. It
	// excludes the entries that a later append replaces.
	last      uint64
	snapshot  *raftpb.Snapshot
	staged    *Staged // the received state that belongs to snapshot
	responses []*raftpb.Message
	lost      bool // the append records that entries were lost; see stopForLostEntries
}

// appendQueue holds the appends that the driver is writing, oldest first. Its length is bounded
// indirectly: a leader stops proposing (see canPropose), and a follower is limited by its leader's
// InflightMax and InflightBytesMax.
type appendQueue struct {
	pending     []pendingAppend
	since       uint64 // tick at which pending[0] became the oldest pending append
	lastTicks   uint64 // for how long the previous append was the oldest pending one
	lastID      uint64
	withEntries int // number of pending appends that have entries
	snapshots   int // number of pending appends that have a snapshot
	// written is the hard state of the last Append. Its Commit may be lower than raft's: a new
	// commit index alone usually causes no write, because the leader sends it again after a
	// restart. Only ensureCommitDurable writes the commit index by itself.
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
	if n.appends.snapshots == 0 && raft.IsEmptySnap(m.GetSnapshot()) {
		n.log.append(p.entries)
		p.responses = n.reportStable(p.responses)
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

// reportStable takes raft's own MsgStorageAppendResp, which is always last, out of responses and
// delivers it at once. It returns the other responses. To raft, that message means only that it can
// read the entries from the log cache, and hand them out once they are committed.
func (n *Node) reportStable(responses []*raftpb.Message) []*raftpb.Message {
	last := len(responses) - 1
	if last < 0 || responses[last].GetType() != raftpb.MsgStorageAppendResp {
		return responses
	}
	n.stepRaft(responses[last])
	return responses[:last]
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

// commitWriteIdleNanos is how long a log is idle before a newer commit index is written by itself.
const commitWriteIdleNanos = 2e9

// writeCommitIfIdle makes the commit index durable if no append has carried it for a while. A node
// that restarts as the only survivor has no leader to ask, and its backup would lack the last
// writes.
func (n *Node) writeCommitIfIdle() {
	if len(n.appends.pending) == 0 && int64(n.clock.ticks-n.appends.since)*n.config.TickNanos >= commitWriteIdleNanos {
		n.ensureCommitDurable(n.commit)
	}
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
		p.last = p.entries[len(p.entries)-1].GetIndex()
		n.discountReplaced(p.entries[0].GetIndex())
	}
	n.appends.written = p.hardState
	if len(n.appends.pending) == 0 {
		n.appends.since = n.clock.ticks
	}
	n.appends.pending = append(n.appends.pending, p)
	n.effects.Appends = append(n.effects.Appends, out)
}

// discountReplaced is called for an append whose entries begin at the index first. Any entries that
// it replaces no longer count as durable, now or when their own append completes.
func (n *Node) discountReplaced(first uint64) {
	n.log.lastDurable = min(n.log.lastDurable, first-1)
	for i := len(n.appends.pending) - 1; i >= 0; i-- {
		if p := &n.appends.pending[i]; len(p.entries) > 0 {
			if p.last < first {
				return
			}
			p.last = first - 1
		}
	}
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
		for _, m := range responses {
			n.appends.pending[last].responses = addResponse(n.appends.pending[last].responses, m)
		}
	}
}

// addResponse appends m to messages. Of two consecutive acknowledgements to the same leader it
// keeps only the higher one, which implies the other. Otherwise a slow sync would release thousands
// at once.
func addResponse(messages []*raftpb.Message, m *raftpb.Message) []*raftpb.Message {
	if len(messages) == 0 {
		return append(messages, m)
	}
	last := &messages[len(messages)-1]
	if !isAcknowledgement(m) || !isAcknowledgement(*last) ||
		m.GetTo() != (*last).GetTo() || m.GetTerm() != (*last).GetTerm() {
		return append(messages, m)
	}
	if m.GetIndex() > (*last).GetIndex() {
		*last = m
	}
	return messages
}

func isAcknowledgement(m *raftpb.Message) bool {
	return m.GetType() == raftpb.MsgAppResp && !m.GetReject()
}

// onPersisted handles the driver's report that all appends up to id are durable.
func (n *Node) onPersisted(id uint64) {
	if id > n.appends.lastID {
		panic(fmt.Sprintf("cluster: append %d persisted, the last one is %d", id, n.appends.lastID))
	}
	done := 0
	for done < len(n.appends.pending) && n.appends.pending[done].id <= id {
		n.finishAppend(&n.appends.pending[done], n.appends.pending[done+1:])
		done++
	}
	if done > 0 {
		n.appends.lastTicks = n.clock.ticks - n.appends.since
		n.appends.since = n.clock.ticks
	}
	rest := copy(n.appends.pending, n.appends.pending[done:])
	clear(n.appends.pending[rest:])
	n.appends.pending = n.appends.pending[:rest]
}

// finishAppend handles the durable append p. later holds the pending appends after it.
func (n *Node) finishAppend(p *pendingAppend, later []pendingAppend) {
	if p.lost {
		n.fail(n.lostEntries)
		return
	}
	n.log.hardState = p.hardState
	if p.snapshot != nil {
		n.installSnapshot(p)
		n.appends.snapshots--
		// The entries that follow the snapshot could not enter the log cache until now. Raft reads
		// them there as soon as it has the responses.
		n.log.append(p.entries)
		for i := 0; i < len(later) && later[i].snapshot == nil; i++ {
			n.log.append(later[i].entries)
		}
	}
	if len(p.entries) > 0 {
		n.log.lastDurable = p.last
		n.appends.withEntries--
	}
	n.deliver(p.responses)
}

// deliver routes messages: those addressed to this node go to raft, and the others to the driver.
func (n *Node) deliver(messages []*raftpb.Message) {
	for _, m := range messages {
		n.assertMaySend(m)
		if m.GetTo() == n.config.ID {
			n.stepRaft(m)
			continue
		}
		if m.GetType() == raftpb.MsgAppResp {
			n.noteAcknowledgement(m)
			n.attachTerm(m)
			n.reportCatchingUp(m)
		}
		n.effects.Messages = addResponse(n.effects.Messages, m)
	}
}

// lastAppended returns the highest index that was handed to the disk, as an entry or in a snapshot,
// whether or not it is durable.
func (n *Node) lastAppended() uint64 {
	last := n.log.lastDurable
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
