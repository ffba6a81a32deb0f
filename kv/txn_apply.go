package kv

import (
	"bytes"
	"math"

	"github.com/cespare/xxhash/v2"
)

// TxnReadBytesMax bounds what one transaction reads, ranges and previous values together, counted as DataBytes counts keys. Beyond it the
// reads are marked as unavailable; what the transaction changes is not affected.
const TxnReadBytesMax = 4 << 20

// TxnCompareKeysMax is how many keys the compares of a transaction may look at in ranges. One that needs more is Invalid: all nodes apply it in one go,
// and serve nobody meanwhile.
const TxnCompareKeysMax = 50_000

// txnRun applies a transaction in steps. First the compares decide which operations take effect, then these follow one after the other under
// a revision that nobody sees yet, and at last it is committed.
type txnRun struct {
	branch   uint64 // as Result.Branch
	compared int    // keys in ranges that compares have looked at
	txns     uint   // how many bits of it are in use
	ops      []txnOp
	next     int    // in ops
	from     []byte // where the delete of a range continues; nil: at its start
	revision uint64 // of the writes
	changed  uint64

	response *TxnResponse // nil unless the responses are asked for
	room     int          // for what it reads
}

// txnOp is an operation that takes effect, no nested transaction, with its response if that is asked for.
type txnOp struct {
	*Op
	response *OpResponse
}

// unfinished is the status of a transaction that goes on in the next step. Nobody sees it but Continue.
const unfinished Status = math.MaxUint8

// transact applies a transaction, or as much of it as this step may.
func (m *Machine) transact(t *Txn) Result {
	if status := m.beginTxn(t); status != OK {
		m.txn.forget()
		return m.refusal(status)
	}
	return m.stepTxn()
}

// continueCommand is the next step of a transaction, or of the end of a lease.
func (m *Machine) continueCommand(c *Command) Result {
	if c.Kind == RevokeLease {
		return m.continueRevoke()
	}
	r := m.stepTxn()
	m.remember(c, &r)
	return r
}

// beginTxn chooses the branches. Compares see the state before the transaction, nested ones as well.
func (m *Machine) beginTxn(t *Txn) Status {
	r := &m.txn
	r.start(m.revision.Load()+1, m.answers.wanted)
	r.choose(t, r.response, func(_ uint, compares []Compare) bool { return m.hold(compares) })
	if r.compared > TxnCompareKeysMax {
		return Invalid
	}
	for i := range r.ops {
		op := &r.ops[i]
		if op.Lease != 0 || op.KeepValue || op.KeepLease {
			if status := m.attachable(op.Lease, op.KeepValue || op.KeepLease, m.latest(op.Key)); status != OK {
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

// forget lets go of the command, which is not kept.
func (r *txnRun) forget() {
	clear(r.ops)
	r.ops = r.ops[:0]
}

func (r *txnRun) start(revision uint64, answer bool) {
	*r = txnRun{ops: r.ops[:0], revision: revision, room: TxnReadBytesMax}
	if answer {
		r.response = &TxnResponse{}
	}
}

// choose lists the operations that take effect, in their order. holds is asked for each transaction that does, by its bit in the branch.
func (r *txnRun) choose(t *Txn, response *TxnResponse, holds func(bit uint, compares []Compare) bool) {
	bit := r.txns
	r.txns++
	ops := t.Else
	if holds(bit, t.Compares) {
		r.branch |= 1 << bit
		ops = t.Then
	}
	if response != nil {
		response.Succeeded, response.Ops = r.branch>>bit&1 == 1, make([]OpResponse, len(ops))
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
		r.choose(op.Txn, nested, holds)
	}
}

func (m *Machine) hold(compares []Compare) bool {
	for i := range compares {
		if !m.holds(&compares[i]) {
			return false
		}
	}
	return true
}

// holds says whether a compare is true of every key that it is about.
func (m *Machine) holds(c *Compare) bool {
	if len(c.End) == 0 {
		return c.holds(m.latest(c.Key))
	}
	found, all := false, true
	if s := spanOf(c.Key, c.End); !s.empty() {
		m.ascend(s.from, s.end, func(v *version) bool {
			m.txn.compared++
			found, all = true, c.holds(v)
			return all && m.txn.compared <= TxnCompareKeysMax
		})
	}
	return all && (found || c.holds(nil))
}

// holds says whether a compare is true of a key's version, nil if the key is not there.
func (c *Compare) holds(v *version) bool {
	if c.Target == CompareValue {
		return v != nil && c.Relation.holds(bytes.Compare(v.value(), c.Value))
	}
	number := uint64(0)
	switch {
	case v == nil:
	case c.Target == CompareVersion:
		number = v.version()
	case c.Target == CompareLease:
		number = v.lease()
	case c.Target == CompareCreateRevision:
		number = v.createRevision
	default:
		number = v.modRevision
	}
	switch {
	case number < c.Number:
		return c.Relation.holds(-1)
	case number > c.Number:
		return c.Relation.holds(1)
	}
	return c.Relation.holds(0)
}

// holds takes the order of two values, as bytes.Compare gives it.
func (r Relation) holds(order int) bool {
	switch r {
	case Equal:
		return order == 0
	case Greater:
		return order > 0
	case Less:
		return order < 0
	default:
		return order != 0
	}
}

// stepTxn applies operations until all are, or as many keys are written as this step may.
func (m *Machine) stepTxn() Result {
	r, keys := &m.txn, m.running.keys
	for ; r.next < len(r.ops); r.next++ {
		if keys <= 0 {
			return Result{Status: unfinished}
		}
		switch op := &r.ops[r.next]; {
		case op.Kind == OpPut:
			at := m.touch(op.Key)
			before := at.live()
			m.putKept(&at, op.Key, op.Value, op.Lease, op.KeepValue, op.KeepLease, r.revision)
			r.changed++
			keys--
			r.previous(op, before)
		case op.Kind == OpRange:
			if r.response != nil {
				op.response.Range = m.readInTxn(op.Range)
				keys -= readCost(op)
			}
		case len(op.End) == 0:
			if at := m.touch(op.Key); at.live() != nil {
				r.deleted(op, at.live())
				m.removeAt(&at, r.revision)
				keys--
			}
		default:
			removed, more := m.removeSome(op, keys)
			if keys -= removed; more {
				return Result{Status: unfinished}
			}
		}
	}
	m.running.keys = keys
	return m.endTxn()
}

// readCost is what a read counts for, in keys that are written. One of an older revision goes through the writes since then.
func readCost(op *txnOp) int {
	const older = 1 << 10
	cost := 1
	if r := op.response.Range; r != nil {
		cost += len(r.Items)
	}
	if op.Range.Revision != 0 {
		cost += older
	}
	return cost
}

// touch finds a key that is about to be written.
func (m *Machine) touch(key []byte) spot {
	at := m.find(key, xxhash.Sum64(key))
	m.shards[at.shard].operations++
	return at
}

// removeStep is how many keys of a range are looked up before they are deleted.
const removeStep = 256

// removeSome deletes at most so many keys of a range, in their order.
func (m *Machine) removeSome(op *txnOp, keys int) (removed int, more bool) {
	r := &m.txn
	s := spanOf(op.Key, op.End)
	if r.from != nil {
		s.from = r.from
	}
	var some [removeStep]*version
	for removed < keys {
		n := 0
		if !s.empty() {
			most := min(removeStep, keys-removed)
			m.ascend(s.from, s.end, func(v *version) bool {
				some[n] = v
				n++
				return n < most
			})
		}
		if n == 0 {
			r.from = nil
			return removed, false
		}
		m.ahead.lookUp(&m.store, some[:n])
		for _, v := range some[:n] {
			r.deleted(op, v)
			at := m.touch(v.key())
			m.removeAt(&at, r.revision)
		}
		removed += n
		last := some[n-1].key()
		s.from = append(last[:len(last):len(last)], 0)
	}
	r.from = s.from
	return removed, true
}

// deleted counts a key that is about to be deleted.
func (r *txnRun) deleted(op *txnOp, v *version) {
	r.changed++
	if r.response != nil {
		op.response.Deleted++
		r.previous(op, v)
	}
}

// previous gives the response what a write replaces, if it was asked for and there is room.
func (r *txnRun) previous(op *txnOp, before *version) {
	if r.response == nil || !op.PreviousValue || before == nil || op.response.Previous == nil && r.room < 0 {
		return
	}
	if r.room -= int(before.dataBytes()); r.room < 0 {
		r.response.ReadsUnavailable = true
		op.response.Previous = nil
		return
	}
	op.response.Previous = append(op.response.Previous, KeyValue{before.key(), before.item()})
}

// readInTxn reads the state with what the transaction has written so far; nil if there is no room for it.
func (m *Machine) readInTxn(asked *Range) *RangeResult {
	r := &m.txn
	bounded := r.bound(asked)
	var result RangeResult
	switch {
	case r.room < 0:
		r.response.ReadsUnavailable = true
		return nil
	case asked.Revision != 0:
		var err error
		if result, err = m.Range(&bounded); err != nil {
			r.response.ReadsUnavailable = true // its revision was checked, but a node may not have kept it
			return nil
		}
	default:
		result = m.readNewest(&bounded, r.revision)
	}
	return r.take(asked, &bounded, result)
}

// bound returns a range that reads about as much as there is room for.
func (r *txnRun) bound(asked *Range) Range {
	bounded := *asked
	most := max(r.room/ItemOverheadBytes, 1)
	if bounded.Limit == 0 || bounded.Limit > most {
		bounded.Limit = most
	}
	if bounded.BytesMax == 0 || bounded.BytesMax > r.room {
		bounded.BytesMax = max(r.room, 1)
	}
	return bounded
}

// take accounts for a result, and returns nil if it was the room that ended it.
func (r *txnRun) take(asked, bounded *Range, result RangeResult) *RangeResult {
	for i := range result.Items {
		r.room -= len(result.Items[i].Key) + len(result.Items[i].Value) + ItemOverheadBytes
	}
	if r.room < -TxnReadBytesMax/2 { // the first item is read whatever its size, and may be too much to be sent
		r.response.ReadsUnavailable = true
		return nil
	}
	items := len(result.Items)
	if result.More && !asked.CountOnly && items != asked.Limit && (items == bounded.Limit || bounded.BytesMax != asked.BytesMax) {
		r.response.ReadsUnavailable = true
		return nil
	}
	return &result
}

// readNewest reads what is there under a revision that is not committed yet. Writer only.
func (m *Machine) readNewest(r *Range, revision uint64) RangeResult {
	result := RangeResult{Revision: revision}
	if s := r.span(); !s.empty() {
		v := &view{pages: m.cells.load(), root: m.order.root}
		result.Count = m.count(v, &s, revision)
		if !r.CountOnly {
			m.items(v, r, &s, &result)
		}
	}
	return result
}

// endTxn makes the writes visible, all at once.
func (m *Machine) endTxn() Result {
	r := &m.txn
	defer r.forget()
	result := Result{Revision: r.revision - 1, Branch: r.branch, Changed: r.changed}
	if r.changed > 0 {
		result.Revision = r.revision
		m.commit(r.revision)
	}
	r.response.at(result.Revision)
	return result
}

// at sets the revision of a response and of those within it. What was read under the revision of a write that did not take place has this one as well.
func (t *TxnResponse) at(revision uint64) {
	if t == nil {
		return
	}
	t.Revision = revision
	for i := range t.Ops {
		if r := t.Ops[i].Range; r != nil {
			r.Revision = min(r.Revision, revision)
		}
		t.Ops[i].Txn.at(revision)
	}
}

// repeatTxn makes the response of a transaction that took effect at an earlier attempt, with this result. What it read is read again, where that gives
// the same: at its revision if no later operation wrote there, at the revision before if no earlier one did.
func (m *Machine) repeatTxn(t *Txn, result *Result) *TxnResponse {
	r := &m.txn
	defer r.forget()
	r.start(result.Revision, true)
	r.choose(t, r.response, func(bit uint, _ []Compare) bool { return result.Branch>>bit&1 == 1 })
	for i := range r.ops {
		op := &r.ops[i]
		switch {
		case op.Kind == OpRange && op.Range.Revision != 0:
			op.response.Range = m.readAgain(op.Range, op.Range.Revision)
		case op.Kind == OpRange && (result.Changed == 0 || !r.writes(r.ops[i+1:], op.Range.Key, op.Range.End)):
			op.response.Range = m.readAgain(op.Range, result.Revision)
		case op.Kind == OpRange && !r.writes(r.ops[:i], op.Range.Key, op.Range.End):
			if op.response.Range = m.readAgain(op.Range, result.Revision-1); op.response.Range != nil {
				op.response.Range.Revision = result.Revision
			}
		case op.Kind == OpRange:
			r.response.ReadsUnavailable = true
		case result.Changed == 0 || op.Kind == OpPut && !op.PreviousValue:
			// It deleted nothing, or nothing was asked.
		case r.writes(r.ops[:i], op.Key, op.End):
			r.response.ReadsUnavailable = true
		default:
			before := m.readAgain(&Range{Key: op.Key, End: op.End, CountOnly: !op.PreviousValue}, result.Revision-1)
			if before == nil {
				continue
			}
			if op.Kind == OpDelete {
				op.response.Deleted = before.Count
			}
			if len(before.Items) > 0 {
				op.response.Previous = before.Items
			}
		}
	}
	r.response.at(result.Revision)
	return r.response
}

// readAgain reads at an earlier revision; nil if that is not possible.
func (m *Machine) readAgain(asked *Range, revision uint64) *RangeResult {
	r := &m.txn
	bounded := r.bound(asked)
	bounded.Revision = revision
	if r.room >= 0 && revision >= m.Compacted() {
		if result, err := m.rangeAt(&bounded); err == nil {
			return r.take(asked, &bounded, result)
		}
	}
	r.response.ReadsUnavailable = true
	return nil
}

// rangeAt is Range, but that revision 0 is the empty store before the first write.
func (m *Machine) rangeAt(r *Range) (RangeResult, error) {
	if r.Revision == 0 {
		return RangeResult{}, nil
	}
	return m.Range(r)
}

// writes says whether one of the operations may write in a range.
func (r *txnRun) writes(ops []txnOp, key, end []byte) bool {
	s := spanOf(key, end)
	for i := range ops {
		if op := &ops[i]; op.Kind != OpRange && s.meets(spanOf(op.Key, op.End)) {
			return true
		}
	}
	return false
}

func spanOf(key, end []byte) span { return (&Range{Key: key, End: end}).span() }

// meets says whether a key can be in both.
func (s *span) meets(other span) bool {
	return !s.empty() && !other.empty() && (other.end == nil || bytes.Compare(s.from, other.end) < 0) && (s.end == nil || bytes.Compare(other.from, s.end) < 0)
}
