package etcd

import (
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/kv"
)

// recountedMax is the most watchers, queues or keys of a queue that an assertion visits.
const recountedMax = 64

// assertInvariants checks a stream between two events. The caller holds w.mu.
func (w *watchStream) assertInvariants() {
	if !invariant.Enabled() || len(w.open) > recountedMax {
		return
	}
	b, awaited := w.watches.barrier, 0
	for id, one := range w.watches.open {
		isAhead := b != nil && slices.Contains(b.ahead, one)
		invariant.Assert(len(one.changes) == 0 || isAhead, "only a progress request holds back events of watch %d", id)
		invariant.Equal(one.splitBytes > 0, one.splitRevision != 0, "bytes are measured while a revision is split")
		if one.awaited {
			awaited++
		}
	}
	invariant.Equal(len(w.open), len(w.watches.open), "each open watch has one subscription")
	invariant.Equal(w.progressSent != nil, awaited > 0, "a progress request is pending while it awaits a watcher")
	if b != nil {
		invariant.Equal(b.awaited, awaited, "a progress request counts the watchers that it awaits")
	}
}

// assertEventsFit checks that changes, with an overhead for each, take at most bytesMax. A single
// one always fits.
func assertEventsFit(changes []*kv.Change, overheadBytes, bytesMax int) {
	if !invariant.Enabled() || len(changes) == 1 {
		return
	}
	bytes := 0
	for _, c := range changes {
		bytes += overheadBytes + changeBytes(c)
	}
	invariant.Assert(bytes <= bytesMax, "%d events of %d bytes fit into %d", len(changes), bytes, bytesMax)
}

// assertInvariants checks the totals, and the index q that has changed. The caller holds x.mu.
func (x *queueIndexes) assertInvariants(q *queueIndex) {
	if !invariant.Enabled() || len(x.byName)+q.order.Len() > recountedMax {
		return
	}
	calls, bytes := 0, 0
	for name, one := range x.byName {
		invariant.Assert(one.calls > 0, "a call retains the index of queue %q", name)
		calls, bytes = calls+one.calls, bytes+one.bytes
	}
	invariant.Equal(x.calls, calls, "the indexes' calls are the sum over all queues")
	invariant.Equal(x.bytes, bytes, "the indexes' bytes are the sum over all queues")
	invariant.Equal(len(q.entries), q.order.Len(), "an index's map has the keys of its list")
	invariant.Assert(q.bytes >= len(q.entries)*indexKeyBytes, "%d bytes cover %d keys", q.bytes, len(q.entries))
	next := q.revision
	for e := q.order.Back(); e != nil; e = e.Prev() {
		created := e.Value.(queueEntry).created
		invariant.Assert(created <= next, "an index is ordered by revision: %d precedes %d", created, next)
		next = created
	}
}

// assertReadAllowed checks the evaluator's limits after it has read that many keys of a range.
func (e *txnEvaluator) assertReadAllowed(keys int) {
	if invariant.Enabled() && keys > 1 && max(keys, e.keysHeld) > e.knobs.EtcdUnreservedKeys.Or(unreservedKeysMax) {
		invariant.Assert(e.reserved, "a transaction has reserved memory for the %d keys that it holds", e.keysHeld)
		invariant.Assert(keys <= e.keysHeld, "the %d keys of a range are among the %d held ones", keys, e.keysHeld)
		invariant.Assert(e.keysRead <= e.knobs.EtcdTxnKeys.Or(txnKeysMax), "a transaction may read %d keys", e.keysRead)
	}
}
