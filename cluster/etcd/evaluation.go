package etcd

import (
	"bytes"
	"cmp"
	"context"
	"slices"
	"sort"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/kv"
)

// txnKeysMax is how many keys the operations of an evaluation read together.
const txnKeysMax = 1 << 20

var errTxnReadsTooMuch = status.Errorf(codes.ResourceExhausted, "etcdserver: the transaction reads more than %d keys: read them in pages", txnKeysMax)

// comparedKeysMax is how many keys the compares of an evaluation read together. They need no
// memory, but each of thousands of compares might read the whole store.
const comparedKeysMax = 1 << 24

var errTxnComparesTooMuch = status.Errorf(codes.ResourceExhausted,
	"etcdserver: the transaction compares more than %d keys: compare smaller ranges", comparedKeysMax)

// evaluation finds a transaction's response in the history, next to the writer. That answers one that only reads without the log, and one that was applied
// but read more than the store returns (kv.TxnReadBytesMax), for which etcd has no bound.
//
// No key is written twice. So an operation sees a key as it is after the transaction if an earlier operation wrote it, and otherwise as it was before.
type evaluation struct {
	*service
	ctx           context.Context
	before, after uint64   // revisions; 0 is the empty store's
	writes        []*kv.Op // so far
	keys          int      // read so far
	compared      int      // keys so far
	reserved      bool     // there is memory for txnKeysMax
}

// readsOnly says that neither branch writes, and whether there are ranges and all of them are serializable.
func readsOnly(q *pb.TxnRequest) (reads, serializable bool) {
	serializable = len(q.GetSuccess())+len(q.GetFailure()) > 0
	for _, branch := range [...][]*pb.RequestOp{q.GetSuccess(), q.GetFailure()} {
		for _, op := range branch {
			if nested := op.GetRequestTxn(); nested != nil {
				if reads, _ := readsOnly(nested); !reads {
					return false, false
				}
			} else if op.GetRequestRange() == nil {
				return false, false
			}
			serializable = serializable && op.GetRequestRange().GetSerializable()
		}
	}
	return true, serializable
}

func (e *evaluation) txn(t *kv.Txn) (*kv.TxnResponse, error) {
	out, ops := &kv.TxnResponse{Succeeded: true, Revision: e.after}, t.Then
	for i := range t.Compares {
		holds, err := e.compare(&t.Compares[i])
		if err != nil {
			return nil, err
		}
		if !holds {
			out.Succeeded, ops = false, t.Else
			break
		}
	}
	out.Ops = make([]kv.OpResponse, len(ops))
	for i := range ops {
		if err := e.op(&ops[i], &out.Ops[i]); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func (e *evaluation) op(op *kv.Op, out *kv.OpResponse) (err error) {
	var result kv.RangeResult
	switch out.Kind = op.Kind; op.Kind {
	case kv.OpTxn:
		out.Txn, err = e.txn(op.Txn)
	case kv.OpRange:
		result, err = e.visible(*op.Range)
		out.Range = &result
	default:
		result, err = e.visible(kv.Range{Key: op.Key, End: op.End, CountOnly: !op.PreviousValue})
		if out.Previous = result.Items; op.Kind == kv.OpDelete {
			out.Deleted = result.Count
		}
		e.writes = append(e.writes, op)
	}
	return err
}

// visible is what the next operation sees of a range.
func (e *evaluation) visible(r kv.Range) (kv.RangeResult, error) {
	switch {
	case r.Revision > e.before:
		return kv.RangeResult{}, rpctypes.ErrGRPCFutureRev
	case r.Revision != 0:
		return e.readAt(r, r.Revision)
	case len(e.writes) == 0:
		return e.readAt(r, e.before)
	}
	old, err := e.readAt(kv.Range{Key: r.Key, End: r.End, KeysOnly: r.KeysOnly}, e.before)
	if err != nil {
		return old, err
	}
	items := withoutWritten(old.Items, e.writes)
	for _, w := range e.writes {
		if w.Kind == kv.OpPut && contains(r.Key, r.End, w.Key) {
			put, err := e.readAt(kv.Range{Key: w.Key, KeysOnly: r.KeysOnly}, e.after)
			if err != nil {
				return put, err
			}
			items = append(items, put.Items...)
		}
	}
	slices.SortFunc(items, func(a, b kv.KeyValue) int { return bytes.Compare(a.Key, b.Key) })
	if r.Reverse {
		slices.Reverse(items)
	}
	result := kv.RangeResult{Revision: e.after, Count: uint64(len(items))}
	switch {
	case r.CountOnly:
	case r.Limit > 0 && r.Limit < len(items):
		result.Items, result.More = items[:r.Limit], true
	default:
		result.Items = items
	}
	return result, nil
}

// withoutWritten removes the keys that operations put or delete from items, which are in ascending
// order. It searches for each operation's keys, since there may be thousands and a million items.
func withoutWritten(items []kv.KeyValue, writes []*kv.Op) []kv.KeyValue {
	ends := make([]int, len(items)+1) // of the longest run of written items that begins at each one
	for _, w := range writes {
		first := sort.Search(len(items), func(i int) bool { return bytes.Compare(items[i].Key, w.Key) >= 0 })
		count := sort.Search(len(items)-first, func(i int) bool { return !contains(w.Key, w.End, items[first+i].Key) })
		ends[first] = max(ends[first], first+count)
	}
	kept, end := items[:0], 0
	for i := range items {
		if end = max(end, ends[i]); i >= end {
			kept = append(kept, items[i])
		}
	}
	return kept
}

func (e *evaluation) readAt(r kv.Range, revision uint64) (kv.RangeResult, error) {
	if r.Revision = revision; revision == 0 {
		return kv.RangeResult{}, nil
	}
	if err := e.reserve(&r); err != nil {
		return kv.RangeResult{}, err
	}
	result, err := e.node.Range(&r)
	e.keys += len(result.Items)
	return result, err
}

// reserve waits for memory once, for all that may follow. Transactions that held some and waited for more would wait for each other.
func (e *evaluation) reserve(r *kv.Range) error {
	switch keys, err := e.keysAbove(r, unreservedKeysMax-e.keys); {
	case e.keys+keys > txnKeysMax:
		return errTxnReadsTooMuch
	case keys == 0 || e.reserved:
		return err
	}
	e.reserved = true
	return e.node.ReserveKeys(e.ctx, txnKeysMax)
}

// contains says whether a key is in a range, given as in kv.Range.
func contains(first, end, key []byte) bool {
	if len(end) == 0 {
		return bytes.Equal(key, first)
	}
	return bytes.Compare(key, first) >= 0 && (bytes.Equal(end, []byte{0}) || bytes.Compare(key, end) < 0)
}

func (e *evaluation) compare(c *kv.Compare) (bool, error) {
	all := c.Target != kv.CompareValue && satisfies(&kv.Item{}, c) // if there is no key
	err := e.scan(e.ctx, kv.Range{Key: c.Key, End: c.End, Revision: e.before}, func(found *kv.KeyValue) bool {
		all = satisfies(&found.Item, c)
		e.compared++
		return all && e.compared <= comparedKeysMax
	})
	if e.compared > comparedKeysMax {
		return false, errTxnComparesTooMuch
	}
	return all, err
}

// satisfies takes a valid compare.
func satisfies(item *kv.Item, c *kv.Compare) bool {
	order := bytes.Compare(item.Value, c.Value)
	if c.Target != kv.CompareValue {
		numbers := [...]uint64{kv.CompareVersion: item.Version, kv.CompareCreateRevision: item.CreateRevision, kv.CompareModRevision: item.ModRevision, kv.CompareLease: item.Lease}
		order = cmp.Compare(numbers[c.Target], c.Number)
	}
	return [...]bool{kv.Equal: order == 0, kv.Greater: order > 0, kv.Less: order < 0, kv.NotEqual: order != 0}[c.Relation]
}
