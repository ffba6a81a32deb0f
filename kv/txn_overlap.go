package kv

import (
	"bytes"
	"fmt"
	"math/bits"
	"slices"
)

// checkOverlap checks that no key is put twice, or put and deleted, by operations that can take
// effect together. That is etcd's rule, except that etcd overlooks two kinds of deletes: those of
// an open-ended range, and those in a nested transaction after the one that puts.
//
// Only keys that are put can conflict. They are sorted once, and the writes of a branch are then a
// bit set of their indexes. So a deeply nested transaction compares long keys no more often than a
// flat one.
func checkOverlap(t *Txn) *TxnError {
	keys := appendPutKeys(make([][]byte, 0, 8), t)
	if len(keys) == 0 {
		return nil
	}
	slices.SortFunc(keys, bytes.Compare)
	keys = slices.CompactFunc(keys, bytes.Equal)
	if _, twice := writesOfTxn(t, keys); twice >= 0 {
		why := fmt.Sprintf("key %q is written by two operations that take effect together", keys[twice])
		return &TxnError{Rule: TxnKeyWrittenTwice, Reason: why}
	}
	return nil
}

func appendPutKeys(keys [][]byte, t *Txn) [][]byte {
	for _, branch := range [...][]Op{t.Then, t.Else} {
		for i := range branch {
			switch op := &branch[i]; op.Kind {
			case OpPut:
				keys = append(keys, op.Key)
			case OpTxn:
				keys = appendPutKeys(keys, op.Txn)
			}
		}
	}
	return keys
}

// writeSet has two bits for each key that a transaction puts, in sorted order: whether some
// operations may put that key, and whether they may delete it.
type writeSet []writeWord

// writeWord holds the bits of 64 keys in a writeSet.
type writeWord struct{ puts, deletes uint64 }

// add merges w, another operation's puts and deletes of 64 keys, into s[word]. It returns the index
// of a key that is then put twice, or put and deleted, or -1 if there is none.
func (s writeSet) add(word int, w writeWord) (twice int) {
	have := &s[word]
	if both := w.puts&(have.puts|have.deletes) | w.deletes&have.puts; both != 0 {
		return word*64 + bits.TrailingZeros64(both)
	}
	have.puts, have.deletes = have.puts|w.puts, have.deletes|w.deletes
	return -1
}

// writesOfTxn returns the union of the writes of both branches. keys lists, sorted, all keys that
// the outermost transaction puts. twice is the index in keys of a key that one branch writes twice,
// or -1.
func writesOfTxn(t *Txn, keys [][]byte) (either writeSet, twice int) {
	words := (len(keys) + 63) / 64
	both := make(writeSet, 2*words)
	either, other := both[:words], both[words:]
	if twice = max(either.addOps(t.Then, keys), other.addOps(t.Else, keys)); twice >= 0 {
		return nil, twice
	}
	for i, w := range other { // the branches cannot conflict: only one takes effect
		either[i].puts, either[i].deletes = either[i].puts|w.puts, either[i].deletes|w.deletes
	}
	return either, -1
}

// addOps adds the writes of a branch's operations to s. keys lists, sorted, all keys that the
// outermost transaction puts. It returns the index in keys of a key that is written twice, or -1.
func (s writeSet) addOps(ops []Op, keys [][]byte) (twice int) {
	twice = -1
	for i := 0; i < len(ops) && twice < 0; i++ {
		switch op := &ops[i]; op.Kind {
		case OpPut:
			at, _ := slices.BinarySearchFunc(keys, op.Key, bytes.Compare)
			twice = s.add(at/64, writeWord{puts: 1 << (at % 64)})
		case OpDelete:
			for from, end := deletedKeyRange(keys, op); from < end && twice < 0; from += 64 - from%64 {
				count := min(end-from, 64-from%64)
				twice = s.add(from/64, writeWord{deletes: (1<<count - 1) << (from % 64)})
			}
		case OpTxn:
			var nested writeSet
			nested, twice = writesOfTxn(op.Txn, keys)
			for word := 0; word < len(nested) && twice < 0; word++ {
				twice = s.add(word, nested[word])
			}
		}
	}
	return twice
}

// deletedKeyRange returns the indexes [from, end) of the sorted keys that a delete covers.
func deletedKeyRange(keys [][]byte, op *Op) (from, end int) {
	from, found := slices.BinarySearchFunc(keys, op.Key, bytes.Compare)
	switch {
	case len(op.End) == 0:
		return from, from + int(bit(found))
	case isOpenEnded(op.End):
		return from, len(keys)
	}
	end, _ = slices.BinarySearchFunc(keys, op.End, bytes.Compare)
	return from, end
}

// isOpenEnded reports whether a range with this End has no upper bound.
func isOpenEnded(end []byte) bool { return len(end) == 1 && end[0] == 0 }
