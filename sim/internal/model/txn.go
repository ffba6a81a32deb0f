package model

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
)

// applyTxn applies a transaction. It evaluates all compares first, and then applies the chosen
// operations in order.
func (st *Store) applyTxn(t *kv.Txn) (result kv.Result, wrong string) {
	result = st.result(kv.OK)
	ops, _ := st.chooseBranches(t, &result.Branch, 0)
	for _, op := range ops {
		if op.Kind == kv.OpPut {
			if _, status := st.resolvePut(st.key(string(op.Key)), nil, op.Lease, op.KeepValue,
				op.KeepLease); status != kv.OK {
				return st.result(status), ""
			}
		}
		switch {
		case op.Kind != kv.OpRange || op.Range.Revision == 0:
		case op.Range.Revision > result.Revision:
			return st.result(kv.FutureRevision), ""
		case op.Range.Revision < st.Settings.Floor:
			return st.result(kv.Compacted), ""
		}
	}
	var changes []Change
	var named []uint64
	for _, op := range ops {
		switch op.Kind {
		case kv.OpPut:
			named = append(named, op.Lease)
			next, _ := st.resolvePut(st.key(string(op.Key)), op.Value, op.Lease, op.KeepValue, op.KeepLease)
			_, change, duplicate := st.put(st.key(string(op.Key)), op.Key, next, op.KeepValue)
			changes = append(changes, change)
			if duplicate != "" {
				wrong = duplicate
			}
		case kv.OpDelete:
			for _, name := range st.keysInRange(op.Key, op.End) {
				changes = append(changes, st.remove(st.Keys[name], name))
			}
		}
	}
	st.releasePrivateLeases(named...)
	if result.Changed = uint64(len(changes)); len(changes) > 0 {
		changes[0].More = slices.Clone(changes[1:])
		result.Revision = st.commitRevision(changes[0])
	}
	return result, wrong
}

// chooseBranches returns the operations of the branches that a transaction and its nested ones
// take. It records each choice as one bit of *branch, starting at position bit, and returns the
// next unused position.
func (st *Store) chooseBranches(t *kv.Txn, branch *uint64, bit int) (ops []*kv.Op, next int) {
	taken := t.Then
	if st.comparesHold(t.Compares) {
		*branch |= 1 << bit
	} else {
		taken = t.Else
	}
	bit++
	for i := range taken {
		if taken[i].Kind != kv.OpTxn {
			ops = append(ops, &taken[i])
			continue
		}
		var nested []*kv.Op
		nested, bit = st.chooseBranches(taken[i].Txn, branch, bit)
		ops = append(ops, nested...)
	}
	return ops, bit
}

// comparesHold reports whether every compare holds for every key in its range.
func (st *Store) comparesHold(compares []kv.Compare) bool {
	for _, c := range compares {
		names := st.keysInRange(c.Key, c.End)
		for _, name := range names {
			if !compareHolds(&c, st.Keys[name].last().Item) {
				return false
			}
		}
		if len(names) == 0 && (c.Target == kv.CompareValue || !compareHolds(&c, kv.Item{})) {
			return false
		}
	}
	return true
}

func compareHolds(c *kv.Compare, i kv.Item) bool {
	order := 0
	switch c.Target {
	case kv.CompareValue:
		order = bytes.Compare(i.Value, c.Value)
	case kv.CompareLease:
		order = cmp.Compare(i.Lease, c.Number)
	case kv.CompareVersion:
		order = cmp.Compare(i.Version, c.Number)
	case kv.CompareCreateRevision:
		order = cmp.Compare(i.CreateRevision, c.Number)
	case kv.CompareModRevision:
		order = cmp.Compare(i.ModRevision, c.Number)
	}
	return c.Relation == kv.Equal && order == 0 || c.Relation == kv.NotEqual && order != 0 ||
		c.Relation == kv.Less && order < 0 || c.Relation == kv.Greater && order > 0
}

// keysInRange returns the existing keys of a range.
func (st *Store) keysInRange(key, end []byte) (names []string) {
	from, to := string(key), string(end)
	for _, name := range st.KeyNames {
		within := name == from
		if to != "" {
			within = name >= from && (to == "\x00" || name < to)
		}
		if within && st.Keys[name].last().Exists {
			names = append(names, name)
		}
	}
	return names
}
