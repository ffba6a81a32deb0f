package cluster

import (
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// applyQueue holds committed entries in order. Raft bounds them by Config.ApplyBytesMax until they are acknowledged.
type applyQueue struct {
	messages   []*raftpb.Message // MsgStorageApply, oldest first
	next       int               // entries of messages[0] that are applied
	work       uint64            // done in this Step, as Config.ApplyBytesMax counts it
	term       uint64            // of the last entry applied
	ackedIndex uint64            // index up to which raft knows that entries are applied; at most machine.Applied
	blocked    bool              // the next entry waits for the disk: see ensureCommitDurable, applyNext
	paused     bool              // a part of the next entry is applied: it is more work than one Step may do
	id         kv.BatchID        // of the last entry, with its results
	results    []kv.Result       // reused
}

func (q *applyQueue) push(m *raftpb.Message) { q.messages = append(q.messages, m) }

// endStep has the current Step apply nothing more.
func (q *applyQueue) endStep(c *Config) { q.work = max(q.work, c.ApplyBytesMax) }

// hasWork says whether there is more to apply now.
func (q *applyQueue) hasWork() bool { return len(q.messages) > 0 && !q.blocked }

// applyNext applies what is left of the oldest message, up to the bound of a Step. It returns true when it reported something to raft, which
// may have more ready then.
func (n *Node) applyNext() bool {
	q := &n.applies
	// Raft has the members of a snapshot as soon as it accepts it. An earlier change of members would be applied to them twice.
	q.blocked = n.appends.snapshots > 0 || n.isInstalling()
	if !q.hasWork() {
		return false
	}
	m := q.messages[0]
	entries := m.GetEntries()
	changed := false // the members: raft may have stepped down, or committed more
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

// popApply informs raft that the oldest message's entries are applied.
func (n *Node) popApply() {
	m := n.applies.messages[0]
	n.applies.messages = n.applies.messages[1:]
	n.applies.next = 0
	if entries := m.GetEntries(); len(entries) > 0 {
		n.applies.ackedIndex = max(n.applies.ackedIndex, entries[len(entries)-1].GetIndex())
	}
	n.deliver(m.GetResponses())
}

// applyCommands applies a batch of commands, or as much of it as this Step may. It returns whether the batch is complete.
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
	// An entry that has paused ends the Step, also when it is complete. A snapshot can begin only
	// between two entries, and the Steps of a busy node would otherwise all end within one.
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

// finishEntry follows one committed entry, whose commands are applied.
func (n *Node) finishEntry(e *raftpb.Entry) {
	n.applies.term = e.GetTerm()
	if n.role.State == Leader && e.GetTerm() == n.term {
		n.logTime.begin(n.term, n.clock.now)
	}
	n.snapshots.since.add(e)
	switch e.GetType() {
	case raftpb.EntryNormal:
		n.replyToBatch(e.GetIndex())
	case raftpb.EntryConfChangeV2:
		n.assertNextIndex(e)
		n.applyConfChange(e)
	default:
		n.fail(fmt.Errorf("cluster: entry %d of unknown type %v: this version is too old for the log", e.GetIndex(), e.GetType()))
	}
	n.settleSuperseded(e.GetTerm())
}

// replyToBatch answers the commands of the last entry that this start of this node proposed.
func (n *Node) replyToBatch(index uint64) {
	id, results := n.applies.id, n.applies.results
	if id == (kv.BatchID{}) && len(results) > 0 {
		n.proposals.leaderCommandTerm = 0
	}
	if id.Node == n.config.ID && id.Epoch == n.config.Epoch {
		n.settleDone(index, id.Sequence, results, n.machine.TxnResponses())
	}
}
