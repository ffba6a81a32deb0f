package kv

import (
	"bytes"
	"fmt"
	"slices"
)

// Bounds of a transaction that no limit in the state can raise.
const (
	// TxnOperationsLimit bounds Limits.TxnOperations.
	TxnOperationsLimit = 1 << 12
	// TxnDepthMax is how deep transactions nest, the outermost included.
	TxnDepthMax = 16
	// TxnCountMax is the number of transactions in one command, the outermost included: each has a bit in Result.Branch.
	TxnCountMax = 64
)

// TxnRule is a rule by which a transaction can be refused.
type TxnRule uint8

const (
	// TxnFields: a field is missing, unknown, out of bounds, or of another kind of operation.
	TxnFields TxnRule = iota + 1
	// TxnOperations: more compares and operations than Limits.TxnOperations, those of both branches and of nested transactions included.
	TxnOperations
	// TxnDepth: nested deeper than TxnDepthMax.
	TxnDepth
	// TxnCount: more than TxnCountMax transactions.
	TxnCount
	// TxnKeyWrittenTwice: a key is put twice, or put and deleted, in operations that can take effect together.
	TxnKeyWrittenTwice
)

// TxnError says why a transaction cannot be proposed. errors.As also finds an *InvalidError in it.
type TxnError struct {
	Rule   TxnRule
	At     string // the place, such as "Then[2].Txn.Compares[0].Key"; empty for the transaction itself
	Reason string
}

func (e *TxnError) Error() string { return e.invalid().Error() }

// Place is At as the APIs spell it, such as "success[2].transaction.compares[0].key".
func (e *TxnError) Place() string { return apiName(e.At) }

func (e *TxnError) Unwrap() error { return e.invalid() }

func (e *TxnError) invalid() *InvalidError {
	if e.At == "" {
		return &InvalidError{"Txn", e.Reason}
	}
	return &InvalidError{"Txn." + e.At, e.Reason}
}

// within adds where the transaction or operation lies in the one around it.
func (e *TxnError) within(place string) *TxnError {
	if e.At != "" && e.At[0] != '[' {
		place += "."
	}
	e.At = place + e.At
	return e
}

// Validate says why a transaction cannot be proposed (*TxnError), nil if it can. operationsMax is Limits.TxnOperations of the
// state. Zero fields of o count as their defaults.
func (t *Txn) Validate(o *Options, operationsMax int) error {
	effective := o.WithDefaults()
	if err := t.check(&effective, operationsMax); err != nil {
		return err
	}
	return nil
}

// check is Validate for Apply. It allocates for an error, or when there are many writes.
func (t *Txn) check(o *Options, operationsMax int) *TxnError {
	c := txnCheck{options: o, operationsMax: min(operationsMax, TxnOperationsLimit)}
	if err := c.txn(t, 1); err != nil {
		return err
	}
	if c.writes < 2 {
		return nil
	}
	for _, branch := range [...][]Op{t.Then, t.Else} {
		if _, err := writtenOnce(branch); err != nil {
			return err
		}
	}
	return nil
}

// txnCheck checks a transaction's fields and counts what it consists of.
type txnCheck struct {
	options          *Options
	operationsMax    int
	operations, txns int
	writes           int
}

func (c *txnCheck) txn(t *Txn, depth int) *TxnError {
	if t == nil {
		return &TxnError{TxnFields, "", "missing"}
	}
	if depth > TxnDepthMax {
		return &TxnError{TxnDepth, "", fmt.Sprintf("nested deeper than %d (no setting raises this limit)", TxnDepthMax)}
	}
	if c.txns++; c.txns > TxnCountMax {
		return &TxnError{TxnCount, "", fmt.Sprintf("more than %d transactions in one (no setting raises this limit)", TxnCountMax)}
	}
	// Before they are looked at, so that the work is bounded.
	if c.operations += len(t.Compares) + len(t.Then) + len(t.Else); c.operations > c.operationsMax {
		return &TxnError{TxnOperations, "", fmt.Sprintf("more than %d compares and operations (kv.txn-operations-max), those of both branches and of nested transactions included", c.operationsMax)}
	}
	for i := range t.Compares {
		if why := t.Compares[i].fault(c.options); why != nil {
			return (&TxnError{TxnFields, why.field, why.explain(c.options)}).within(fmt.Sprintf("Compares[%d]", i))
		}
	}
	if err := c.branch(t.Then, "Then", depth); err != nil {
		return err
	}
	return c.branch(t.Else, "Else", depth)
}

func (c *txnCheck) branch(ops []Op, name string, depth int) *TxnError {
	for i := range ops {
		if err := c.op(&ops[i], depth); err != nil {
			return err.within(fmt.Sprintf("%s[%d]", name, i))
		}
	}
	return nil
}

func (c *txnCheck) op(op *Op, depth int) *TxnError {
	why := op.fault(c.options)
	switch {
	case why != nil:
		return &TxnError{TxnFields, why.field, why.explain(c.options)}
	case op.Kind == OpTxn:
		if err := c.txn(op.Txn, depth+1); err != nil {
			return err.within("Txn")
		}
	case op.Kind != OpRange:
		c.writes++
	}
	return nil
}

var (
	faultTarget         = &fault{"Target", "unknown target"}
	faultRelation       = &fault{"Relation", "unknown relation"}
	faultCompareNumber  = &fault{"Number", "set on a compare of values"}
	faultCompareValue   = &fault{"Value", "set on a compare of numbers"}
	faultOpKind         = &fault{"Kind", "unknown kind of operation"}
	faultOpKey          = &fault{"Key", "set on an operation that takes none"}
	faultOpEnd          = &fault{"End", "set on an operation other than a delete"}
	faultOpValue        = &fault{"Value", "set on an operation that takes none"}
	faultOpPrevious     = &fault{"PreviousValue", "set on an operation that writes nothing itself"}
	faultOpRange        = &fault{"Range", "set on an operation of another kind"}
	faultOpRangeMissing = &fault{"Range", "missing"}
	faultOpTxn          = &fault{"Txn", "set on an operation of another kind"}
)

func (c *Compare) fault(o *Options) *fault {
	switch {
	case c.Target > CompareLease:
		return faultTarget
	case c.Relation > NotEqual:
		return faultRelation
	case c.Target == CompareValue && c.Number != 0:
		return faultCompareNumber
	case c.Target != CompareValue && len(c.Value) > 0:
		return faultCompareValue
	case len(c.Value) > o.ValueBytesMax:
		return faultValueLong
	}
	return boundsFault(c.Key, c.End, o)
}

func (op *Op) fault(o *Options) *fault {
	writes := op.Kind == OpPut || op.Kind == OpDelete
	switch {
	case op.Kind < OpPut || op.Kind > OpTxn:
		return faultOpKind
	case !writes && len(op.Key) > 0:
		return faultOpKey
	case op.Kind != OpDelete && len(op.End) > 0:
		return faultOpEnd
	case op.Kind != OpPut && len(op.Value) > 0:
		return faultOpValue
	case !writes && op.PreviousValue:
		return faultOpPrevious
	case op.Kind != OpRange && op.Range != nil:
		return faultOpRange
	case op.Kind != OpTxn && op.Txn != nil:
		return faultOpTxn
	case len(op.Value) > o.ValueBytesMax:
		return faultValueLong
	case op.Kind != OpPut && (op.Lease != 0 || op.KeepValue || op.KeepLease):
		return faultLeaseUse
	case op.Kind == OpPut && attachFault(op.Lease, op.Value, op.KeepValue, op.KeepLease) != nil:
		return attachFault(op.Lease, op.Value, op.KeepValue, op.KeepLease)
	case writes:
		return boundsFault(op.Key, op.End, o)
	case op.Kind == OpRange && op.Range == nil:
		return faultOpRangeMissing
	case op.Kind == OpRange:
		return op.Range.fault(o)
	}
	return nil
}

// intent is what a branch may do to a key or a range.
type intent struct {
	key, end []byte // end: as in Range
	put      bool
	op       int // place of the operation in the branch that is looked at
}

// writtenOnce checks that no key is put twice, or put and deleted, by operations of a branch that can take effect together, and
// returns what they may write. etcd's rule, but that etcd overlooks some deletes: those from a key on, and those in a nested
// transaction after the one that puts.
func writtenOnce(ops []Op) ([]intent, *TxnError) {
	writes := make([]intent, 0, min(len(ops), 16))
	for i := range ops {
		switch op := &ops[i]; op.Kind {
		case OpPut:
			writes = append(writes, intent{op.Key, nil, true, i})
		case OpDelete:
			if w := (intent{op.Key, op.End, false, i}); w.reaches(w.key) { // an empty range deletes nothing
				writes = append(writes, w)
			}
		case OpTxn:
			for _, branch := range [...][]Op{op.Txn.Then, op.Txn.Else} { // only one of them takes effect
				nested, err := writtenOnce(branch)
				if err != nil {
					return nil, err
				}
				for _, w := range nested {
					writes = append(writes, intent{w.key, w.end, w.put, i})
				}
			}
		}
	}
	if len(writes) < 2 {
		return writes, nil
	}
	// In order of the keys, deletes first, it is enough to remember the two deletes that reach furthest, of different operations,
	// and the last put.
	slices.SortStableFunc(writes, func(a, b intent) int {
		if order := bytes.Compare(a.key, b.key); order != 0 || a.put == b.put {
			return order
		}
		if a.put {
			return 1
		}
		return -1
	})
	var furthest, second, put *intent
	for i := range writes {
		w := &writes[i]
		if !w.put {
			switch {
			case furthest == nil || furthest.op == w.op:
				furthest = further(furthest, w)
			case further(furthest, w) == w:
				furthest, second = w, furthest
			default:
				second = further(second, w)
			}
			continue
		}
		for _, other := range [...]*intent{furthest, second, put} {
			if other != nil && other.op != w.op && other.reaches(w.key) {
				return nil, &TxnError{TxnKeyWrittenTwice, "", fmt.Sprintf("key %q is written by two operations that take effect together", w.key)}
			}
		}
		put = w
	}
	return writes, nil
}

// reaches says whether a write may concern a key that is not below its own.
func (w *intent) reaches(key []byte) bool {
	switch {
	case len(w.end) == 0:
		return bytes.Equal(key, w.key)
	case toTheEnd(w.end):
		return true
	default:
		return bytes.Compare(key, w.end) < 0
	}
}

// further returns the delete that reaches the higher keys. a may be nil.
func further(a, b *intent) *intent {
	if a == nil {
		return b
	}
	switch {
	case toTheEnd(a.end):
		return a
	case toTheEnd(b.end):
		return b
	}
	// A range ends before its End, a single key with itself.
	order := bytes.Compare(a.last(), b.last())
	if order > 0 || order == 0 && len(a.end) == 0 {
		return a
	}
	return b
}

func (w *intent) last() []byte {
	if len(w.end) == 0 {
		return w.key
	}
	return w.end
}

// toTheEnd says whether a range with this End has every key from its first on.
func toTheEnd(end []byte) bool { return len(end) == 1 && end[0] == 0 }
