package kv

import (
	"cmp"

	"github.com/cespare/xxhash/v2"
)

// txnState is the progress of a transaction, which is applied in steps. First the compares select
// the operations (txn_compare.go). Then the operations run in order, at a revision that no reader
// sees yet. Finally that revision is committed.
type txnState struct {
	compares compareProgress
	branch   uint64 // a bit for each transaction reached: set if its compares held
	listed   bool   // the compares are done, and ops is filled
	ops      []txnOp
	next     int             // index into ops
	deferred *deferredDelete // of a paused range delete, or nil
	revision uint64          // the revision that the writes get
	// changed is the number of keys written or deleted so far.
	changed uint64

	// Only the node that responds to the client uses the remaining fields; see txn_read.go.
	response     *TxnResponse // nil on other nodes
	readBytesMax int          // see TxnReadBytesMax
	readBudget   int          // bytes left of readBytesMax
	scan         scan         // the paused range read, if its view is not nil
	replayed     Result       // for a retry, the earlier result; only the reads are repeated
}

// txnOp is a put, delete or range operation that the compares selected. response is nil unless this
// node responds to the client.
type txnOp struct {
	*Op
	response *OpResponse
}

// applyTxn starts a transaction, and applies it until it is done or the work budget of the current
// Continue call is used up.
func (m *Machine) applyTxn(t *Txn) Result {
	m.startTxn(m.revision.Load()+1, m.responses.wanted)
	return m.stepTxn(t)
}

func (m *Machine) startTxn(revision uint64, answer bool) {
	r, budget := &m.txn, m.knobs.TxnReadBytes.Or(TxnReadBytesMax)
	*r = txnState{ops: r.ops[:0], revision: revision, readBudget: budget, readBytesMax: budget}
	if answer {
		r.response = &TxnResponse{}
	}
}

// stepTxn continues the transaction until it is done or the step's work budget is used up.
func (m *Machine) stepTxn(t *Txn) Result {
	r := &m.txn
	if !r.listed {
		if !m.evaluateBranches(t, new(uint)) {
			return Result{Status: statusPaused}
		}
		r.listOps(t, r.response, new(uint))
		if status := m.checkOps(); status != OK {
			r.clearOps()
			return m.result(status)
		}
		// Turn each private lease (one that ends with its key) that a put names into an ordinary
		// lease. Do so before the first write, which might otherwise remove a lease that a later
		// put names.
		for i := range r.ops {
			m.shareLease(r.ops[i].Lease)
		}
	}
	for r.next < len(r.ops) {
		if !m.stepOp(&r.ops[r.next]) {
			return Result{Status: statusPaused}
		}
		if r.next++; r.next < len(r.ops) && m.meter.exhausted() {
			return Result{Status: statusPaused}
		}
	}
	r.assertBounded(t)
	return m.commitTxn()
}

// listOps appends the operations of the branches that the compares selected to r.ops, in order and
// with nested transactions flattened. It allocates their responses unless response is nil. *bit is
// the index of the bit in r.branch that says whether t's compares held; it advances with each
// nested transaction.
func (r *txnState) listOps(t *Txn, response *TxnResponse, bit *uint) {
	r.listed = true
	ops, succeeded := t.branch(r.branch, bit)
	if response != nil {
		response.Succeeded, response.Ops = succeeded, make([]OpResponse, len(ops))
	}
	for i := range ops {
		op := txnOp{Op: &ops[i]}
		if response != nil {
			op.response = &response.Ops[i]
			op.response.Kind = op.Kind
		}
		if op.Kind != OpTxn {
			r.ops = append(r.ops, op)
			continue
		}
		var nested *TxnResponse
		if response != nil {
			nested = &TxnResponse{}
			op.response.Txn = nested
		}
		r.listOps(op.Txn, nested, bit)
	}
}

// checkOps returns the status with which the transaction must be refused, or OK. It runs before the
// first write, so that nothing needs to be rolled back.
func (m *Machine) checkOps() Status {
	r := &m.txn
	if r.compares.keys > m.knobs.TxnCompareKeys.Or(TxnCompareKeysMax) {
		return Invalid
	}
	for i := range r.ops {
		op := &r.ops[i]
		if keeps := op.KeepValue || op.KeepLease; keeps || op.Lease != 0 {
			if status := m.checkAttach(op.Lease, keeps, m.latest(op.Key)); status != OK {
				return status
			}
		}
		if op.Kind == OpRange && op.Range.Revision != 0 {
			switch at := op.Range.Revision; {
			case at >= r.revision:
				return FutureRevision
			case at < m.Compacted():
				return Compacted
			}
		}
	}
	return OK
}

// stepOp applies one operation. An operation on a range may pause and return false; the next call
// continues it.
func (m *Machine) stepOp(op *txnOp) (done bool) {
	r := &m.txn
	switch {
	case r.replayed.Replayed:
		return m.replayOp(op)
	case op.Kind == OpPut:
		at := m.find(op.Key, xxhash.Sum64(op.Key))
		r.addPrevious(op, at.live())
		m.putKey(&at, op.Key, op.Value, op.Lease, op.KeepValue, op.KeepLease, r.revision)
		r.changed++
	case op.Kind == OpRange && r.response != nil:
		op.response.Range, done = m.readRange(op.Range, cmp.Or(op.Range.Revision, r.revision))
		return done
	case op.Kind == OpRange:
	case len(op.End) > 0:
		return m.removeRange(op)
	default:
		m.removeKey(op)
	}
	return true
}

// removeKey deletes the key of an operation, if it exists.
func (m *Machine) removeKey(op *txnOp) {
	if at := m.find(op.Key, xxhash.Sum64(op.Key)); at.live() != nil {
		m.txn.countDeleted(op, at.live())
		m.deleteKey(&at, m.txn.revision)
	}
}

// countDeleted adds a key that op deletes to the result and the response. before is the key's last
// version.
func (r *txnState) countDeleted(op *txnOp, before *version) {
	r.changed++
	if r.response != nil {
		op.response.Deleted++
		r.addPrevious(op, before)
	}
}

// removeRange deletes the keys of a range in their order. It returns false if it had to pause
// because the step's work budget is used up. It keeps no position: each batch begins at the range's
// first live key, and the B-tree skips the subtrees that have none.
func (m *Machine) removeRange(op *txnOp) (done bool) {
	s := spanOf(op.Key, op.End)
	if s.isEmpty() {
		return true
	}
	var cells [deleteBatchKeys]uint32
	var versions [deleteBatchKeys]*version
	m.completeIndex()
	index := view{pages: m.cells.load(), root: m.btree.root}
	r, left := &m.txn, int(index.count(&s, &m.meter))
	if r.deferred == nil {
		r.deferred = m.beginDelete(left, 0, s, r.revision)
	}
	for left > 0 {
		index.root = m.btree.root
		it := iterator{view: &index, skipDeleted: true}
		it.seek(s.from, &m.meter)
		numbers := cells[:min(left, m.nextDeleteBatch())]
		for i := range numbers {
			numbers[i] = it.next()
		}
		m.meter.visits += uint64(len(numbers))
		for _, v := range m.removeCells(numbers, r.revision, r.deferred, versions[:0]) {
			r.countDeleted(op, v)
			m.removePrivateLease(v)
			left--
		}
		if left > 0 && m.meter.exhausted() {
			return false
		}
	}
	r.deferred = nil
	return true
}

// commitTxn makes all writes of the transaction visible at once, and returns its result.
func (m *Machine) commitTxn() Result {
	r := &m.txn
	result := Result{Revision: r.revision - 1, Branch: r.branch, Changed: r.changed}
	if r.replayed.Replayed {
		result = r.replayed
	} else if r.changed > 0 {
		result.Revision = r.revision
		m.commit(r.revision)
	}
	r.response.setRevision(result.Revision)
	r.clearOps()
	return result
}

// clearOps drops the references to the command, which the machine must not keep.
func (r *txnState) clearOps() {
	clear(r.ops)
	r.ops = r.ops[:0]
}

// setRevision sets the final revision in a response and its nested responses. Ranges were read at
// the revision reserved for the writes, so theirs is lowered if the transaction wrote nothing.
func (t *TxnResponse) setRevision(revision uint64) {
	if t == nil {
		return
	}
	t.Revision = revision
	for i := range t.Ops {
		if r := t.Ops[i].Range; r != nil {
			r.Revision = min(r.Revision, revision)
		}
		t.Ops[i].Txn.setRevision(revision)
	}
}
