package kv

import (
	"bytes"
	"cmp"
)

// TxnCompareKeysMax is the most keys that the range compares of one transaction may visit. A
// transaction that needs more is Invalid, because all other writes wait until it is done.
const TxnCompareKeysMax = 50_000

// compareProgress is the position in the evaluation of a transaction's compares. The evaluation can
// pause at any key, because comparing the values of a range may read hundreds of MiB.
type compareProgress struct {
	decided   uint   // transactions, nested ones included, whose branch is known
	next      int    // next compare of the first undecided transaction
	resumeKey []byte // where that compare's range continues, or nil
	keys      int    // keys that range compares have visited so far
}

// evaluateBranches evaluates the compares of a transaction and of the nested transactions in the
// selected branches. All of them see the state before the transaction. It returns false if it had
// to pause; the next call starts at the top again, and skips the compares that are already decided.
// *bit is the index of the bit in txnState.branch that records whether t's compares held.
func (m *Machine) evaluateBranches(t *Txn, bit *uint) (done bool) {
	r := &m.txn
	if *bit == r.compares.decided {
		holds, done := m.evaluateCompares(t.Compares, &r.compares)
		if !done {
			return false
		}
		if holds {
			r.branch |= 1 << *bit
		}
		r.compares = compareProgress{decided: *bit + 1, keys: r.compares.keys}
	}
	ops, _ := t.branch(r.branch, bit)
	m.meter.charge(len(ops))
	for i := range ops {
		if ops[i].Kind == OpTxn && !m.evaluateBranches(ops[i].Txn, bit) {
			return false
		}
	}
	return true
}

// branch returns t.Then if bit number *next of bits (a Result.Branch) is set, and otherwise t.Else.
// It increments *next.
func (t *Txn) branch(bits uint64, next *uint) (ops []Op, succeeded bool) {
	succeeded = bits>>*next&1 == 1
	if *next++; succeeded {
		return t.Then, true
	}
	return t.Else, false
}

// evaluateCompares continues to evaluate compares from position at, until one fails or all hold.
// done is false if it had to pause because the step's work budget is used up.
func (m *Machine) evaluateCompares(compares []Compare, at *compareProgress) (holds, done bool) {
	for first := at.next; at.next < len(compares); at.next++ {
		if at.next > first && m.meter.exhausted() {
			return false, false
		}
		c := &compares[at.next]
		if len(c.End) == 0 {
			holds, done = m.evaluateCompare(c, m.latest(c.Key)), true
		} else {
			holds, done = m.compareRange(c, at)
		}
		if !holds || !done {
			return false, done
		}
	}
	return true, true
}

// compareRange reports whether a compare is true of every key in its range. An empty range counts
// as one absent key, and the compare fails once the transaction has visited more than
// TxnCompareKeysMax keys. done is false if it had to pause; the next call then resumes at
// at.resumeKey.
func (m *Machine) compareRange(c *Compare, at *compareProgress) (holds, done bool) {
	s, found := spanOf(c.Key, c.End), at.resumeKey != nil
	if found {
		s.from, at.resumeKey = at.resumeKey, nil
	}
	holds = true
	keysMax := m.knobs.TxnCompareKeys.Or(TxnCompareKeysMax)
	if !s.isEmpty() {
		m.ascend(s.from, s.end, func(v *version) bool {
			at.keys++
			found, holds = true, m.evaluateCompare(c, v) && at.keys <= keysMax
			if holds && m.meter.exhausted() {
				at.resumeKey = keyAfter(v.key())
			}
			return holds && at.resumeKey == nil
		})
	}
	return holds && (found || m.evaluateCompare(c, nil)), at.resumeKey == nil
}

// evaluateCompare reports whether a compare holds for a key's version, which is nil for an absent
// key. It counts the compared bytes of a value as work in m.meter.
func (m *Machine) evaluateCompare(c *Compare, v *version) bool {
	if c.Target == CompareValue && v != nil {
		m.meter.charge(min(v.valueBytes(), len(c.Value)))
	}
	return c.holds(v)
}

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
	return c.Relation.holds(cmp.Compare(number, c.Number))
}

// holds reports whether the relation holds, given the result of a three-way comparison such as
// bytes.Compare.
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
