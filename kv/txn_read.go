package kv

import "github.com/lockstepdb/lockstep/internal/lib/invariant"

// TxnReadBytesMax is the budget for a transaction's range results and previous values together.
// Each item costs its key, its value and ItemOverheadBytes. The first item of a range may overdraw
// the budget by half. Reads that don't fit set ReadsUnavailable, and the writes still take effect.
const TxnReadBytesMax = 4 << 20

// readRange reads a range for the response, at a revision that may be the transaction's own
// uncommitted one. If it has to pause, the next call with the same arguments continues. If the read
// budget is spent or the revision is compacted, it returns nil and sets ReadsUnavailable.
func (m *Machine) readRange(asked *Range, revision uint64) (result *RangeResult, done bool) {
	r := &m.txn
	c := &r.scan
	if c.view == nil {
		if r.readBudget < 0 || revision < m.Compacted() {
			r.response.ReadsUnavailable = true
			return nil, true
		}
		// The history need not keep old versions for this view (pinNothing), because no compaction
		// happens during a command.
		bounded := r.limitToBudget(asked)
		c.begin(m.openView(pinNothing), &bounded, revision, &m.meter)
	}
	if !c.run(&m.store, &m.meter) {
		return nil, false
	}
	m.closeView(c.view)
	n := len(c.result.Items)
	invariant.Assert(n <= 1 || n*ItemOverheadBytes <= r.readBudget, "%d items fit the budget %d", n, r.readBudget)
	result = r.chargeBudget(asked, &c.request, c.result)
	*c = scan{}
	return result, true
}

// limitToBudget returns a copy of the range whose limits fit the remaining read budget.
func (r *txnState) limitToBudget(asked *Range) Range {
	bounded := *asked
	most := max(r.readBudget/ItemOverheadBytes, 1)
	if bounded.Limit == 0 || bounded.Limit > most {
		bounded.Limit = most
	}
	if bounded.BytesMax == 0 || bounded.BytesMax > r.readBudget {
		bounded.BytesMax = max(r.readBudget, 1)
	}
	return bounded
}

// chargeBudget subtracts a result from the bytes that the transaction may still read. asked is the
// client's range, and bounded is that range with its limits lowered to the budget. chargeBudget
// returns nil and sets ReadsUnavailable if the budget, and not a limit of the client, cut the
// result short, or if the result overdraws the budget by more than half of TxnReadBytesMax.
func (r *txnState) chargeBudget(asked, bounded *Range, result RangeResult) *RangeResult {
	for i := range result.Items {
		r.readBudget -= len(result.Items[i].Key) + len(result.Items[i].Value) + ItemOverheadBytes
	}
	// A range returns its first item whatever the size, so the result may be too large to send.
	if r.readBudget < -r.readBytesMax/2 {
		r.response.ReadsUnavailable = true
		return nil
	}
	items := len(result.Items)
	if result.More && !asked.CountOnly && items != asked.Limit &&
		(items == bounded.Limit || bounded.BytesMax != asked.BytesMax) {
		r.response.ReadsUnavailable = true
		return nil
	}
	return &result
}

// addPrevious adds before, the version that op replaces, to op's response if the client asked for
// it. If that exceeds the transaction's read budget (TxnReadBytesMax), it drops all of op's
// previous values and sets ReadsUnavailable.
func (r *txnState) addPrevious(op *txnOp, before *version) {
	if r.response == nil || !op.PreviousValue || before == nil {
		return
	}
	if r.readBudget -= int(before.dataBytes()); r.readBudget < 0 {
		r.response.ReadsUnavailable = true
		op.response.Previous = nil
		return
	}
	op.response.Previous = append(op.response.Previous, KeyValue{before.key(), before.item()})
}

// replayTxn starts to build the response for a retry of a transaction that has already taken
// effect; earlier is its stored result. It writes nothing.
func (m *Machine) replayTxn(t *Txn, earlier Result) Result {
	r := &m.txn
	m.startTxn(earlier.Revision, true)
	r.branch, r.replayed = earlier.Branch, earlier
	r.listOps(t, r.response, new(uint))
	return m.stepTxn(t)
}

// replayOp repeats an operation's reads for a retry, if the history can reproduce them. It reads at
// the transaction's revision if no later operation wrote to the range, or at the previous revision
// if no earlier operation did.
func (m *Machine) replayOp(op *txnOp) (done bool) {
	r := &m.txn
	changed, before, after := r.replayed.Changed > 0, r.ops[:r.next], r.ops[r.next+1:]
	key, end, _ := op.keys()
	done = true
	switch {
	case op.Kind == OpRange && op.Range.Revision != 0:
		op.response.Range, done = m.readRange(op.Range, op.Range.Revision)
	case op.Kind == OpRange && (!changed || !m.mayWrite(after, key, end)):
		op.response.Range, done = m.readRange(op.Range, r.revision)
	case !changed || op.Kind == OpPut && !op.PreviousValue:
		// There is nothing to read: the transaction changed no key, or the operation is a put that
		// did not ask for the previous value.
	case m.mayWrite(before, key, end):
		r.response.ReadsUnavailable = true
	case op.Kind == OpRange:
		if op.response.Range, done = m.readRange(op.Range, r.revision-1); op.response.Range != nil {
			op.response.Range.Revision = r.revision
		}
	default:
		var was *RangeResult
		was, done = m.readRange(&Range{Key: key, End: end, CountOnly: !op.PreviousValue}, r.revision-1)
		if was != nil && op.Kind == OpDelete {
			op.response.Deleted = was.Count
		}
		if was != nil && len(was.Items) > 0 {
			op.response.Previous = was.Items
		}
	}
	return done
}

// mayWrite reports whether any of the operations may write to the given range.
func (m *Machine) mayWrite(ops []txnOp, key, end []byte) bool {
	s := spanOf(key, end)
	for i := range ops {
		op := &ops[i]
		m.meter.charge(commandWork/8 + len(op.Key))
		switch {
		case op.Kind == OpRange:
		case len(op.End) == 0 && s.contains(op.Key), len(op.End) > 0 && s.overlaps(spanOf(op.Key, op.End)):
			return true
		}
	}
	return false
}
