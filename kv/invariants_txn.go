package kv

import "github.com/lockstepdb/lockstep/internal/lib/invariant"

// assertBounded compares the operations that t has run with its Cost and its read budget.
func (r *txnState) assertBounded(t *Txn) {
	if !invariant.Enabled() {
		return
	}
	cost, puts, lists, read := (&Command{Txn: t}).Cost(), 0, 0, 0
	for _, op := range r.ops {
		puts += int(bit(op.Kind == OpPut))
		if op.response == nil {
			continue
		}
		items := op.response.Previous
		if op.response.Range != nil {
			items = op.response.Range.Items
		}
		lists += int(bit(len(items) > 1))
		for _, item := range items {
			read += len(item.Key) + len(item.Value) + ItemOverheadBytes
		}
	}
	invariant.Assert(len(r.ops) < cost.Operations, "%d operations are below the cost (%d)", len(r.ops), cost.Operations)
	invariant.Assert(puts <= cost.Puts, "%d puts are within the cost (%d)", puts, cost.Puts)
	invariant.Assert(lists <= cost.Ranges, "%d lists of keys are within the cost (%d)", lists, cost.Ranges)
	invariant.Assert(2*read <= 3*r.readBytesMax, "%d read bytes are at most 3/2 of %d", read, r.readBytesMax)
}
