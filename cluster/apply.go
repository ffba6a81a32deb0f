package cluster

import (
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// applyQueue holds the committed entries that wait to be applied, in order. Raft hands out at most
// Config.ApplyBytesMax of entries that have not been reported as applied.
type applyQueue struct {
	messages []*raftpb.Message // MsgStorageApply, oldest first
	next     int               // number of applied entries in messages[0]
	// work is how much of its budget for applying entries (Config.ApplyBytesMax) the current Step
	// has used.
	work       uint64
	term       uint64 // term of the last applied entry
	ackedIndex uint64 // last index reported to raft as applied; <= machine.Applied
	// blocked is true while the next entry must wait: for a received snapshot to be installed or,
	// if it is a membership change, for its commit index to be durable.
	blocked bool
	paused  bool        // the next entry is partly applied: it needs several Steps
	id      kv.BatchID  // batch id of the last applied entry
	results []kv.Result // results of the last applied entry; the array is reused
}

func (q *applyQueue) push(m *raftpb.Message) { q.messages = append(q.messages, m) }

// endStep uses up the current Step's budget for applying log entries, so that the Step applies
// nothing more.
func (q *applyQueue) endStep(c *Config) { q.work = max(q.work, c.ApplyBytesMax) }

// hasWork reports whether entries can be applied now.
func (q *applyQueue) hasWork() bool { return len(q.messages) > 0 && !q.blocked }

// applyNext applies the remaining entries of the oldest MsgStorageApply, within the Step's budget.
// It returns true if it reported applied entries or a membership change to raft, which may then
// have a new Ready.
func (n *Node) applyNext() bool {
	q := &n.applies
	// Apply nothing while a received snapshot is pending. Raft adopts a snapshot's membership as
	// soon as it accepts the snapshot, so an earlier membership change that was applied now would
	// take effect twice.
	q.blocked = n.appends.snapshots > 0 || n.isInstalling()
	if !q.hasWork() {
		return false
	}
	m := q.messages[0]
	entries := m.GetEntries()
	changed := false // membership changed: raft may have stepped down, or committed more
	for q.next < len(entries) {
		if q.work >= n.config.ApplyBytesMax || n.failed != nil {
			return changed
		}
		e := entries[q.next]
		if q.blocked = e.GetType() == raftpb.EntryConfChangeV2 && !n.ensureCommitDurable(e.GetIndex()); q.blocked {
			return changed
		}
		if e.GetType() == raftpb.EntryNormal && !n.applyCommands(e) {
			return changed
		}
		q.work += uint64(len(e.GetData())) + entryOverheadBytes
		q.next++
		n.finishEntry(e)
		changed = changed || e.GetType() == raftpb.EntryConfChangeV2
	}
	n.popApply()
	return n.failed == nil
}

// popApply removes the oldest MsgStorageApply from the queue, and informs raft that its entries are
// applied.
func (n *Node) popApply() {
	m := n.applies.messages[0]
	n.applies.messages = n.applies.messages[1:]
	n.applies.next = 0
	if entries := m.GetEntries(); len(entries) > 0 {
		n.applies.ackedIndex = max(n.applies.ackedIndex, entries[len(entries)-1].GetIndex())
	}
	n.deliver(m.GetResponses())
}

// applyCommands applies the commands of the log entry e, as far as the Step's budget
// (Config.ApplyBytesMax) allows. It reports whether all are applied; if not, a later call
// continues.
func (n *Node) applyCommands(e *raftpb.Entry) (done bool) {
	q := &n.applies
	n.assertNextIndex(e)
	before := n.machine.Work()
	if !q.paused {
		if err := n.machine.Begin(e.GetIndex(), e.GetData(), q.results[:0]); err != nil {
			n.fail(fmt.Errorf("cluster: entry %d cannot be applied: %w", e.GetIndex(), err))
			return false
		}
	}
	done, id, results := n.machine.Continue(int((n.config.ApplyBytesMax - q.work) / kv.KeyWork))
	q.id, q.results = id, results
	q.work += n.machine.Work() - before
	// If this entry needs several Steps, apply nothing after it in this Step, even if it has just
	// completed. A snapshot can start only between two entries, and every Step of a busy node would
	// otherwise end in the middle of an entry.
	if q.paused || !done {
		q.endStep(&n.config)
	}
	q.paused = !done
	return done
}

func (n *Node) assertNextIndex(e *raftpb.Entry) {
	if e.GetIndex() != n.machine.Applied()+1 {
		panic(fmt.Sprintf("cluster: applies entry %d after %d", e.GetIndex(), n.machine.Applied()))
	}
}

// finishEntry completes the application of the log entry e, whose commands are already applied. It
// records the entry's term, counts the entry towards the next snapshot, replies to the proposals
// that the entry decides, and applies e if it is a membership change.
func (n *Node) finishEntry(e *raftpb.Entry) {
	n.assertApplyBudget(e)
	n.applies.term = e.GetTerm()
	n.evidence.sampler.Add(e.GetIndex(), e.GetTerm(), e.GetData())
	if n.role.State == Leader && e.GetTerm() == n.term {
		n.logTime.begin(n.term, n.clock.now, n.machine.LogTime())
	}
	n.snapshots.since.add(e)
	switch e.GetType() {
	case raftpb.EntryNormal:
		n.replyToBatch(e.GetIndex())
	case raftpb.EntryConfChangeV2:
		n.assertNextIndex(e)
		n.applyConfChange(e)
	default:
		n.fail(fmt.Errorf("cluster: entry %d of unknown type %v: this version is too old for the log",
			e.GetIndex(), e.GetType()))
	}
	n.settleSuperseded(e.GetTerm())
}

// replyToBatch replies to the commands of the last applied log entry, which has the given index, if
// this node has proposed that entry since its last start.
func (n *Node) replyToBatch(index uint64) {
	id, results := n.applies.id, n.applies.results
	if id == (kv.BatchID{}) && len(results) > 0 {
		n.proposals.leaderCommandTerm = 0
	}
	if id.Node == n.config.ID && id.Epoch == n.config.Epoch {
		n.settleDone(index, id.Sequence, results, n.machine.TxnResponses())
	}
}
