package model

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
)

// txnResponse is the complete response of a transaction, with what excuses a node that leaves reads
// out of it. A retry must return the same reads, so it shares the first attempt's txnResponse.
type txnResponse struct {
	kv.TxnResponse
	// readBytes is the size of all reads, and readBytesMax the budget for them.
	readBytes, readBytesMax int
	// oldest is the oldest revision that a retry has to read.
	oldest uint64
	// intermediate is set if a read saw a state that is neither the one before the transaction nor
	// the one after it, as far as the ranges of the operations show. No revision has such a state,
	// so a retry cannot repeat the read.
	intermediate bool
}

// itemBytes returns what items cost of a transaction's budget for reads.
func itemBytes(items []kv.KeyValue) (bytes int) {
	for i := range items {
		bytes += len(items[i].Key) + len(items[i].Value) + kv.ItemOverheadBytes
	}
	return bytes
}

// readsIntermediate reports whether one of the operations reads keys that an earlier one writes,
// unless it is a range whose keys no later one writes.
func readsIntermediate(ops []txnOp) bool {
	writes := func(others []txnOp, key, end []byte) bool {
		return slices.ContainsFunc(others, func(o txnOp) bool {
			return o.Kind != kv.OpRange && overlap(o.Key, o.End, key, end)
		})
	}
	for i, op := range ops {
		if r := op.Range; r != nil && r.Revision == 0 && writes(ops[:i], r.Key, r.End) &&
			writes(ops[i+1:], r.Key, r.End) || op.Kind == kv.OpDelete && writes(ops[:i], op.Key, op.End) {
			return true
		}
	}
	return false
}

// diff describes how a node's response differs from t, or returns "". retry is set if the command
// had been applied before, and floor is the oldest revision that was readable at the retry.
func (t *txnResponse) diff(got *kv.TxnResponse, retry bool, floor uint64) string {
	if got == nil {
		return "the response is missing"
	}
	d := responseDiff{retry: retry}
	excused := t.readBytes > t.readBytesMax || retry && (t.intermediate || t.oldest < floor)
	switch wrong := d.compare("", got, &t.TxnResponse); {
	case wrong != "":
		return wrong
	case d.missing != "" && !got.ReadsUnavailable:
		return d.missing + ", and ReadsUnavailable is not set"
	case got.ReadsUnavailable && d.missing == "" && !retry:
		return "ReadsUnavailable is set, and no read is missing"
	case got.ReadsUnavailable && !excused:
		return fmt.Sprintf("ReadsUnavailable is set, and the reads are available: %d of at most %d bytes",
			t.readBytes, t.readBytesMax)
	case d.bytes > t.readBytesMax+t.readBytesMax/2:
		return fmt.Sprintf("the reads have %d bytes, and their budget is %d", d.bytes, t.readBytesMax)
	}
	return ""
}

// responseDiff compares a node's response to a transaction with the complete one.
type responseDiff struct {
	retry   bool
	missing string // describes a read that the node left out
	bytes   int    // the size of the reads that the node returned
}

// compare describes the first wrong part of got, or returns "". A read that is left out entirely is
// not wrong, and is noted in d.missing. path locates got in the outermost response.
func (d *responseDiff) compare(path string, got, want *kv.TxnResponse) string {
	if got.Succeeded != want.Succeeded || got.Revision != want.Revision || len(got.Ops) != len(want.Ops) {
		return differs("the response"+path, got, want)
	}
	for i := range want.Ops {
		g, w := got.Ops[i], &want.Ops[i]
		lacksRange, lacksPrevious := g.Range == nil && w.Range != nil, g.Previous == nil && w.Previous != nil
		lacksCount := d.retry && g.Deleted == 0 && w.Deleted > 0
		if lacksRange || lacksPrevious || lacksCount {
			d.missing = differs(fmt.Sprintf("the response%s.Ops[%d]", path, i), &got.Ops[i], w)
		}
		if d.bytes += itemBytes(g.Previous); g.Range != nil {
			d.bytes += itemBytes(g.Range.Items)
		}
		if g.Kind != w.Kind || (g.Txn == nil) != (w.Txn == nil) || !lacksCount && g.Deleted != w.Deleted ||
			!lacksPrevious && !sameItems(g.Previous, w.Previous) || !lacksRange && !sameRange(g.Range, w.Range) {
			return differs(fmt.Sprintf("the response%s.Ops[%d]", path, i), &got.Ops[i], w)
		}
		if w.Txn != nil {
			if wrong := d.compare(fmt.Sprintf("%s.Ops[%d].Txn", path, i), g.Txn, w.Txn); wrong != "" {
				return wrong
			}
		}
	}
	return ""
}
