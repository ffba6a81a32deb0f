// Package kvconvert converts between the messages of the native API and the store's types. The
// server and the simulator share it.
package kvconvert

import (
	"math"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// RangeOf converts a request to the store's form. It leaves BytesMax to the caller.
func RangeOf(q *kvpb.RangeRequest) kv.Range {
	return kv.Range{Key: q.Key, End: q.RangeEnd, Revision: q.Revision, Limit: int(min(q.Limit, math.MaxInt)),
		Reverse: q.Reverse, KeysOnly: q.KeysOnly, CountOnly: q.CountOnly}
}

// KeyValues converts items with two allocations in total. Keys and values are shared, not copied.
func KeyValues(items []kv.KeyValue) []*kvpb.KeyValue {
	if len(items) == 0 {
		return nil
	}
	all, out := make([]kvpb.KeyValue, len(items)), make([]*kvpb.KeyValue, len(items))
	for i := range items {
		FillKeyValue(&all[i], &items[i])
		out[i] = &all[i]
	}
	return out
}

// FillKeyValue converts one item. Key and value are shared, not copied.
func FillKeyValue(to *kvpb.KeyValue, from *kv.KeyValue) {
	to.Key, to.Value, to.CreateRevision, to.ModRevision, to.Version =
		from.Key, from.Value, from.CreateRevision, from.ModRevision, from.Version
	to.Lease = from.Lease
}

// TxnOf converts a transaction to the store's form, sharing its keys and values. An empty operation
// or an unknown enum value becomes something that the store's validation refuses.
func TxnOf(t *kvpb.Transaction) *kv.Txn {
	out := &kv.Txn{Then: opsOf(t.GetSuccess()), Else: opsOf(t.GetFailure())}
	for _, c := range t.GetCompares() {
		out.Compares = append(out.Compares,
			kv.Compare{Key: c.Key, End: c.RangeEnd, Target: kv.CompareTarget(clampEnum(int32(c.Target))),
				Relation: kv.Relation(clampEnum(int32(c.Relation))), Number: c.Number, Value: c.Value})
	}
	return out
}

// clampEnum narrows a protobuf enum value. One that does not fit becomes an invalid value, instead
// of wrapping around to a valid one.
func clampEnum(n int32) uint8 {
	if n < 0 || n > math.MaxUint8 {
		return math.MaxUint8
	}
	return uint8(n)
}

func opsOf(all []*kvpb.TxnOperation) []kv.Op {
	out := make([]kv.Op, len(all))
	for i, o := range all {
		switch o := o.Operation.(type) {
		case *kvpb.TxnOperation_Put:
			out[i] = kv.Op{Kind: kv.OpPut, Key: o.Put.GetKey(), Value: o.Put.GetValue(),
				PreviousValue: o.Put.GetPrevious(), Lease: o.Put.GetLease(), KeepValue: o.Put.GetKeepValue(),
				KeepLease: o.Put.GetKeepLease()}
		case *kvpb.TxnOperation_Delete:
			out[i] = kv.Op{
				Kind: kv.OpDelete, Key: o.Delete.GetKey(), End: o.Delete.GetRangeEnd(),
				PreviousValue: o.Delete.GetPrevious(),
			}
		case *kvpb.TxnOperation_Range:
			r := RangeOf(o.Range)
			r.BytesMax = int(min(o.Range.GetBytesMax(), math.MaxInt))
			out[i] = kv.Op{Kind: kv.OpRange, Range: &r}
		case *kvpb.TxnOperation_Transaction:
			out[i] = kv.Op{Kind: kv.OpTxn, Txn: TxnOf(o.Transaction)}
		}
	}
	return out
}

// TxnResponse converts what a transaction has read. Keys and values are shared, not copied.
func TxnResponse(t *kv.TxnResponse) *kvpb.TxnResponse {
	out := &kvpb.TxnResponse{Succeeded: t.Succeeded, Revision: t.Revision, ReadsUnavailable: t.ReadsUnavailable}
	for i := range t.Ops {
		out.Results = append(out.Results, resultOf(&t.Ops[i]))
	}
	return out
}

func resultOf(o *kv.OpResponse) *kvpb.TxnResult {
	switch {
	case o.Kind == kv.OpPut:
		put := &kvpb.TxnPutResult{}
		if len(o.Previous) > 0 {
			put.Previous = KeyValues(o.Previous)[0]
		}
		return &kvpb.TxnResult{Result: &kvpb.TxnResult_Put{Put: put}}
	case o.Kind == kv.OpDelete:
		return &kvpb.TxnResult{
			Result: &kvpb.TxnResult_Delete{
				Delete: &kvpb.TxnDeleteResult{Deleted: o.Deleted, Previous: KeyValues(o.Previous)},
			},
		}
	case o.Range != nil:
		return &kvpb.TxnResult{Result: &kvpb.TxnResult_Range{Range: &kvpb.RangeResponse{Revision: o.Range.Revision,
			Items: KeyValues(o.Range.Items), Count: o.Range.Count, More: o.Range.More}}}
	case o.Txn != nil:
		return &kvpb.TxnResult{Result: &kvpb.TxnResult_Transaction{Transaction: TxnResponse(o.Txn)}}
	}
	return &kvpb.TxnResult{} // the operation's result is unavailable
}
