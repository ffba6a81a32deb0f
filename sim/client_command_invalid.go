package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// tooLong is longer than any key and any value may be. It is never modified.
var tooLong = make([]byte, max(kv.KeyBytesLimit, plan.ValueBytesMax)+2)

// invalidRequest returns a request that breaks one rule of validation. Every node must refuse it.
func (g *grammar) invalidRequest() *rpc {
	key := g.key()
	switch choice := g.Below(32); {
	case choice == 0:
		return newGet(kindRead, oneOf(g, nil, tooLong), nil)
	case choice == 1:
		return newRange(kindRead, g.invalidRange(key), nil)
	case choice < 14:
		return newWrite(&kv.Command{Kind: kv.Transaction, Txn: g.invalidTxn(key)}, nil)
	case choice < 17:
		return newWrite(&kv.Command{Kind: kv.SetLimits, Limits: g.invalidLimits()}, nil)
	}
	c := g.invalidCommand(key)
	k := newWrite(&c, nil)
	k.op.Sessionless = true // or the retry policy would correct the session's fields
	// No node applies a command of no known kind, so it is safe to repeat.
	k.op.Repeatable = k.op.Repeatable || c.Kind == 0 || c.Kind == unknownKind
	return k
}

// unknownKind is the first number that is no kind of command.
const unknownKind = kv.SetMemory + 1

func (g *grammar) invalidRange(key []byte) *kv.Range {
	return new(oneOf(g, kv.Range{}, kv.Range{End: key}, kv.Range{Key: tooLong}, kv.Range{Key: key, End: tooLong},
		kv.Range{Key: key, Limit: -1}, kv.Range{Key: key, BytesMax: -1}))
}

func (g *grammar) invalidLimits() *kv.Limits {
	l := kv.DefaultLimits()
	switch g.Below(9) {
	case 0:
		l.HistoryMillis = kv.LimitMillisMax + 1
	case 1:
		l.TxnOperations = oneOf[uint64](g, 0, kv.TxnOperationsLimit+1)
	case 2:
		l.RequestKeys = kv.RequestKeysLimit + 1
	case 3:
		l.RequestKeyMillis = kv.LimitMillisMax + 1
	case 4:
		l.Leases = kv.LeasesLimit + 1
	case 5:
		l.LeaseMillisMin = 0
	case 6:
		l.LeaseMillisMin = kv.LeaseMillisMax + 1
	case 7:
		l.ValueBytes = kv.ValueBytesLimit + 1
	default:
		return nil
	}
	return &l
}

// invalidCommand returns a command in which one field is missing, out of bounds or out of place.
func (g *grammar) invalidCommand(key []byte) kv.Command {
	nonce, limits, txn := [kv.NonceBytes]byte{1}, new(kv.DefaultLimits()), &kv.Txn{}
	return oneOf(g, []kv.Command{
		{},
		{Kind: unknownKind},
		{Kind: kv.Put},
		{Kind: kv.Put, Key: tooLong[:plan.KeyBytesMax+1]},
		{Kind: kv.Delete, Key: tooLong},
		{Kind: kv.Put, Key: key, Value: tooLong[:plan.ValueBytesMax+1]},
		{Kind: kv.Delete, Key: key, Value: key},
		{Kind: kv.Put, Key: key, Condition: kv.RevisionEquals + 1},
		{Kind: kv.Put, Key: key, Condition: kv.RevisionEquals},
		{Kind: kv.Put, Key: key, ConditionRevision: 1},
		{Kind: kv.Put, Key: key, Nonce: nonce},
		{Kind: kv.Put, Key: key, Sequence: 1},
		{Kind: kv.Put, Key: key, Session: 1},
		{Kind: kv.Put, Key: key, Session: 1, Sequence: 1, Acknowledged: 2},
		{Kind: kv.Transaction, Txn: txn, Session: 1, Sequence: kv.SequenceMax + 1},
		{Kind: kv.Put, Key: key, RequestKey: tooLong[:kv.RequestKeyBytesMax+1]},
		{Kind: kv.Put, Key: key, RequestKey: key, Session: 1, Sequence: 1},
		{Kind: kv.Compact, Revision: 1, RequestKey: key},
		{Kind: kv.Put, Key: key, Txn: txn},
		{Kind: kv.Put, Key: key, Revision: 1},
		{Kind: kv.Put, Key: key, Limits: limits},
		{Kind: kv.Put, Key: key, Version: 2},
		{Kind: kv.Put, Key: key, TTLMillis: 1},
		{Kind: kv.Put, Key: key, Lease: kv.LeaseIDMax + 1},
		{Kind: kv.Put, Key: key, Lease: firstLease, KeepLease: true},
		{Kind: kv.Put, Key: key, Value: key, KeepValue: true},
		{Kind: kv.Put, Key: key, Lease: firstLease, KeyTTLMillis: 1},
		{Kind: kv.Put, Key: key, KeyTTLMillis: kv.LeaseMillisMax + 1},
		{Kind: kv.Delete, Key: key, KeepValue: true},
		{Kind: kv.Delete, Key: key, Lease: firstLease},
		{Kind: kv.Transaction},
		{Kind: kv.Transaction, Txn: txn, Key: key},
		{Kind: kv.OpenSession, Value: key},
		{Kind: kv.OpenSession, Session: 1},
		{Kind: kv.CloseSession},
		{Kind: kv.Compact},
		{Kind: kv.Compact, Revision: 1, Condition: kv.MustExist},
		{Kind: kv.Compact, Revision: 1, ConditionRevision: 1},
		{Kind: kv.Compact, Revision: 1, Nonce: nonce},
		{Kind: kv.GrantLease},
		{Kind: kv.GrantLease, TTLMillis: kv.LeaseMillisMax + 1},
		{Kind: kv.GrantLease, TTLMillis: 1, Lease: kv.LeaseIDMax + 1},
		{Kind: kv.KeepAlive},
		{Kind: kv.SetLimits, Limits: limits, Key: key},
		{Kind: kv.SetMemory, Limits: limits},
		{Kind: kv.Upgrade, Limits: limits, Version: kv.BatchVersion + 1},
		{Kind: kv.Upgrade, Limits: &kv.Limits{TxnOperations: 1}, Version: 3},
	}...)
}

// invalidTxn returns a transaction that is too large, writes a key twice, or has an invalid compare
// or operation. The fault may be in either branch, and in a nested transaction.
func (g *grammar) invalidTxn(key []byte) *kv.Txn {
	put, empty := kv.Op{Kind: kv.OpPut, Key: key}, kv.Op{Kind: kv.OpTxn, Txn: &kv.Txn{}}
	nest := func(t *kv.Txn) *kv.Txn {
		ops := []kv.Op{{Kind: kv.OpTxn, Txn: t}}
		return oneOf(g, &kv.Txn{Then: ops}, &kv.Txn{Else: ops})
	}
	t := &kv.Txn{}
	switch choice := g.Below(16); {
	case choice == 0:
		for range kv.TxnDepthMax {
			t = nest(t)
		}
	case choice == 1:
		t.Then = slices.Repeat([]kv.Op{empty}, kv.TxnCountMax)
	case choice < 4:
		t.Compares = []kv.Compare{oneOf(g, []kv.Compare{
			{},
			{Key: key, End: tooLong},
			{Key: key, Target: kv.CompareLease + 1},
			{Key: key, Relation: kv.NotEqual + 1},
			{Key: key, Value: key},
			{Key: key, Target: kv.CompareValue, Number: 1},
			{Key: key, Target: kv.CompareValue, Value: tooLong},
		}...)}
	case choice < 9:
		again := oneOf(g, put, kv.Op{Kind: kv.OpDelete, Key: key}, kv.Op{Kind: kv.OpDelete, Key: key, End: []byte{0}},
			kv.Op{Kind: kv.OpDelete, Key: key[:1], End: kv.PrefixEnd(key)})
		t.Then = []kv.Op{put, again}
		for i, op := range t.Then {
			if ops := []kv.Op{op}; g.oneIn(2, true) {
				t.Then[i] = kv.Op{Kind: kv.OpTxn, Txn: oneOf(g, &kv.Txn{Then: ops}, &kv.Txn{Else: ops})}
			}
		}
		if g.oneIn(2, true) {
			slices.Reverse(t.Then)
		}
	default:
		valid := &kv.Range{Key: key}
		t.Then = []kv.Op{oneOf(g, []kv.Op{
			{},
			{Kind: kv.OpPut},
			{Kind: kv.OpPut, Key: tooLong[:plan.KeyBytesMax+1]},
			{Kind: kv.OpPut, Key: key, End: key},
			{Kind: kv.OpPut, Key: key, Value: tooLong},
			{Kind: kv.OpPut, Key: key, Range: valid},
			{Kind: kv.OpPut, Key: key, Txn: empty.Txn},
			{Kind: kv.OpPut, Key: key, Lease: firstLease, KeepLease: true},
			{Kind: kv.OpDelete, Key: key, Value: key},
			{Kind: kv.OpDelete, Key: key, KeepLease: true},
			{Kind: kv.OpRange},
			{Kind: kv.OpRange, Range: g.invalidRange(key)},
			{Kind: kv.OpRange, Range: valid, Key: key},
			{Kind: kv.OpRange, Range: valid, PreviousValue: true},
			{Kind: kv.OpTxn},
		}...)}
	}
	if g.oneIn(3, true) {
		return nest(t)
	}
	return t
}
