package kv

import (
	"fmt"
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
	return writtenOnce(t)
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
