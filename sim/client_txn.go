package sim

import (
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// This file holds the clients' operations on several keys: lists and transactions.

// The keys of a plan start with k, so [allKeys, allKeysEnd) covers them. Each key has a companion
// key, formed with companionSuffix, that only transactions write. A partly applied transaction
// shows as a key that disagrees with its companion.
const (
	allKeys         = "k"
	allKeysEnd      = "l"
	companionSuffix = "'"
)

// listRange returns the range that a List reads. The operation's number selects the options.
func listRange(o *plan.Operation) *kv.Range {
	r := &kv.Range{Key: []byte(allKeys), End: []byte(allKeysEnd)}
	switch o.Number % 6 {
	case 0:
		r.Reverse, r.Limit = true, 1+o.Number%3
	case 1:
		r.Limit = 1 + o.Number%3
	case 2:
		r.KeysOnly = true
	case 3:
		r.CountOnly = true
	}
	return r
}

// transaction builds the transaction for the action plan.Txn or plan.Clear. Both change the call's
// key and its companion, a second key that only transactions write. A Txn writes both if the key is
// unchanged since the client last saw it, and reads all keys in either case. Some Txns write the
// companion in a nested transaction with the same condition, which must still hold there. A Clear
// deletes both keys.
func (k *call) transaction() *kv.Txn {
	key, other := k.key, append(k.key[:len(k.key):len(k.key)], companionSuffix...)
	all := kv.Op{Kind: kv.OpRange, Range: &kv.Range{Key: []byte(allKeys), End: []byte(allKeysEnd)}}
	if k.effective.Do == plan.Clear {
		return &kv.Txn{Then: []kv.Op{{Kind: kv.OpDelete, Key: key, End: kv.PrefixEnd(other)}, all}}
	}
	same := []kv.Compare{{Key: key, Target: kv.CompareModRevision, Number: k.expected}}
	second := kv.Op{Kind: kv.OpPut, Key: other, Value: fmt.Appendf(nil, "v%d%s", k.effective.Number, companionSuffix)}
	if k.effective.Number%4 == 0 {
		second = kv.Op{Kind: kv.OpTxn, Txn: &kv.Txn{Compares: same, Then: []kv.Op{second}}}
	}
	return &kv.Txn{
		Compares: same, Then: []kv.Op{{Kind: kv.OpPut, Key: key, Value: k.value}, second, all}, Else: []kv.Op{all},
	}
}

// historyTxn converts the call to a transaction of the history.
func (k *call) historyTxn() *history.Transaction {
	switch {
	case k.list != nil:
		return &history.Transaction{
			Kind: history.Steps, Then: []history.Step{stepOf(&kv.Op{Kind: kv.OpRange, Range: k.list})},
		}
	case k.plan.Do == plan.Compact:
		return &history.Transaction{Kind: history.Compact, Revision: int64(k.expected)}
	}
	asked := k.transaction()
	return &history.Transaction{
		Kind: history.Steps, Compares: comparesOf(asked.Compares), Then: stepsOf(asked.Then), Else: stepsOf(asked.Else),
	}
}

func comparesOf(asked []kv.Compare) (compares []history.Compare) {
	for i := range asked {
		compares = append(compares, history.Compare{
			Key: string(asked[i].Key), Target: history.ModRevision, Relation: history.Equal,
			Number: int64(asked[i].Number),
		})
	}
	return compares
}

func stepsOf(ops []kv.Op) (steps []history.Step) {
	for i := range ops {
		steps = append(steps, stepOf(&ops[i]))
	}
	return steps
}

func stepOf(o *kv.Op) history.Step {
	switch o.Kind {
	case kv.OpPut:
		return history.Step{Kind: history.Put, Key: string(o.Key), Value: string(o.Value)}
	case kv.OpDelete:
		return history.Step{Kind: history.Delete, Key: string(o.Key), End: string(o.End)}
	case kv.OpTxn:
		return history.Step{
			Kind: history.Transact, Nested: &history.Nested{
				Compares: comparesOf(o.Txn.Compares), Then: stepsOf(o.Txn.Then), Else: stepsOf(o.Txn.Else),
			},
		}
	}
	r := o.Range
	return history.Step{
		Kind: history.Get, Key: string(r.Key), End: string(r.End), Limit: int64(r.Limit), Revision: int64(r.Revision),
		CountOnly: r.CountOnly, KeysOnly: r.KeysOnly, Reverse: r.Reverse,
	}
}

// recordTxnResult adds the result to the call's operation in the history.
func (k *call) recordTxnResult(o *history.Operation, a *answer) {
	t := *o.Transaction
	t.Answered = true
	switch {
	case k.plan.Do == plan.Compact:
		o.Revision = a.result.Revision
		o.Transaction = &t
		return
	case k.list != nil:
		o.Revision, t.Succeeded = a.list.Revision, true
		t.Results = []history.StepResult{rangeResult(a.list)}
		o.Transaction = &t
		return
	}
	o.Revision, t.Succeeded = a.result.Revision, a.result.Branch&1 != 0
	if t.ReadsUnavailable = a.txn == nil || a.txn.ReadsUnavailable; !t.ReadsUnavailable {
		t.Succeeded, t.Results = a.txn.Succeeded, resultsOf(a.txn.Ops)
	}
	o.Transaction = &t
	k.client.seen[k.effective.Key] = 0
	if k.effective.Do == plan.Txn && t.Succeeded {
		k.client.seen[k.effective.Key] = a.result.Revision
	}
}

func resultsOf(ops []kv.OpResponse) (results []history.StepResult) {
	for i := range ops {
		op := &ops[i]
		result := history.StepResult{Deleted: int64(op.Deleted)}
		switch {
		case op.Range != nil:
			result = rangeResult(op.Range)
		case op.Txn != nil:
			result.Succeeded, result.Results = op.Txn.Succeeded, resultsOf(op.Txn.Ops)
		}
		results = append(results, result)
	}
	return results
}

func rangeResult(r *kv.RangeResult) history.StepResult {
	result := history.StepResult{Count: int64(r.Count), More: r.More}
	for i := range r.Items {
		v := &r.Items[i]
		result.Pairs = append(result.Pairs,
			history.Pair{
				Key: string(v.Key), Value: string(v.Value), Revision: int64(v.ModRevision), Version: int64(v.Version),
				Creation: int64(v.CreateRevision),
			})
	}
	return result
}
