package kv

import (
	"fmt"
)

// These are fixed bounds of a transaction, which no setting raises.
const (
	// TxnOperationsLimit bounds Limits.TxnOperations.
	TxnOperationsLimit = 1 << 12
	// TxnDepthMax is the deepest nesting of transactions, counting the outermost one.
	TxnDepthMax = 16
	// TxnCountMax is the most transactions in one command, counting the outermost one. Each needs a
	// bit in Result.Branch.
	TxnCountMax = 64
)

// TxnRule identifies the rule that an invalid transaction violates.
type TxnRule uint8

const (
	// TxnFields means that a field is missing, unknown, out of bounds, or belongs to another kind
	// of operation.
	TxnFields TxnRule = iota + 1
	// TxnOperations means that there are more compares and operations than Limits.TxnOperations,
	// counting both branches and nested transactions.
	TxnOperations
	// TxnDepth means that transactions are nested deeper than TxnDepthMax.
	TxnDepth
	// TxnCount means that there are more than TxnCountMax transactions.
	TxnCount
	// TxnKeyWrittenTwice means that a key is put twice, or put and deleted, in operations that can
	// take effect together.
	TxnKeyWrittenTwice
)

// TxnError reports why a transaction must not be proposed. It unwraps to an *InvalidError.
type TxnError struct {
	Rule TxnRule
	// At is the path of the invalid field, such as "Then[2].Txn.Compares[0].Key". It is empty for
	// the transaction itself.
	At     string
	Reason string
}

// Error implements the error interface.
func (e *TxnError) Error() string { return e.asInvalid().Error() }

// Place returns the field At, the path of the invalid field, as the APIs spell it, such as
// "success[2].transaction.compares[0].key".
func (e *TxnError) Place() string { return apiName(e.At) }

// Unwrap returns the error as an *InvalidError.
func (e *TxnError) Unwrap() error { return e.asInvalid() }

func (e *TxnError) asInvalid() *InvalidError {
	if e.At == "" {
		return &InvalidError{"Txn", e.Reason}
	}
	return &InvalidError{"Txn." + e.At, e.Reason}
}

// prependPath prefixes e.At, the path of the invalid field, with place: the position of the
// transaction or operation within its parent.
func (e *TxnError) prependPath(place string) *TxnError {
	if e.At != "" && e.At[0] != '[' {
		place += "."
	}
	e.At = place + e.At
	return e
}

// Validate returns a *TxnError if the transaction must not be proposed. operationsMax is the
// state's Limits.TxnOperations. Zero fields of o take their defaults.
func (t *Txn) Validate(o *Options, operationsMax int) error {
	effective := o.WithDefaults()
	if err := t.check(&effective, operationsMax); err != nil {
		return err
	}
	return nil
}

// check is Validate for options whose defaults are filled in. It allocates only for an error, or to
// check several writes for overlap.
func (t *Txn) check(o *Options, operationsMax int) *TxnError {
	c := txnValidator{options: o, operationsMax: min(operationsMax, TxnOperationsLimit)}
	if err := c.checkTxn(t, 1); err != nil {
		return err
	}
	if c.writes < 2 {
		return nil
	}
	return checkOverlap(t)
}

// txnValidator validates the fields of a transaction, and counts its operations, nested
// transactions and writes.
type txnValidator struct {
	options          *Options
	operationsMax    int
	operations, txns int
	writes           int
}

func (c *txnValidator) checkTxn(t *Txn, depth int) *TxnError {
	if t == nil {
		return &TxnError{TxnFields, "", "missing"}
	}
	if depth > TxnDepthMax {
		return &TxnError{TxnDepth, "", fmt.Sprintf("nested deeper than %d (no setting raises this limit)", TxnDepthMax)}
	}
	if c.txns++; c.txns > TxnCountMax {
		return &TxnError{
			TxnCount, "", fmt.Sprintf("more than %d transactions in one (no setting raises this limit)", TxnCountMax),
		}
	}
	// Count the operations before validating them, so that the work is bounded.
	if c.operations += len(t.Compares) + len(t.Then) + len(t.Else); c.operations > c.operationsMax {
		return &TxnError{TxnOperations, "", fmt.Sprintf("more than %d compares and operations "+
			"(kv.txn-operations-max), those of both branches and of nested transactions included", c.operationsMax)}
	}
	for i := range t.Compares {
		if why := t.Compares[i].check(c.options); why != nil {
			return (&TxnError{TxnFields, why.field, why.explain(c.options)}).prependPath(fmt.Sprintf("Compares[%d]", i))
		}
	}
	if err := c.checkBranch(t.Then, "Then", depth); err != nil {
		return err
	}
	return c.checkBranch(t.Else, "Else", depth)
}

func (c *txnValidator) checkBranch(ops []Op, name string, depth int) *TxnError {
	for i := range ops {
		if err := c.checkOp(&ops[i], depth); err != nil {
			return err.prependPath(fmt.Sprintf("%s[%d]", name, i))
		}
	}
	return nil
}

func (c *txnValidator) checkOp(op *Op, depth int) *TxnError {
	why := op.check(c.options)
	switch {
	case why != nil:
		return &TxnError{TxnFields, why.field, why.explain(c.options)}
	case op.Kind == OpTxn:
		if err := c.checkTxn(op.Txn, depth+1); err != nil {
			return err.prependPath("Txn")
		}
	case op.Kind != OpRange:
		c.writes++
	}
	return nil
}

var (
	invalidTarget         = &validationError{"Target", "unknown target"}
	invalidRelation       = &validationError{"Relation", "unknown relation"}
	invalidCompareNumber  = &validationError{"Number", "set on a compare of values"}
	invalidCompareValue   = &validationError{"Value", "set on a compare of numbers"}
	invalidOpKind         = &validationError{"Kind", "unknown kind of operation"}
	invalidOpKey          = &validationError{"Key", "set on an operation that takes none"}
	invalidOpEnd          = &validationError{"End", "set on an operation other than a delete"}
	invalidOpValue        = &validationError{"Value", "set on an operation that takes none"}
	invalidOpPrevious     = &validationError{"PreviousValue", "set on an operation that writes nothing itself"}
	invalidOpRange        = &validationError{"Range", "set on an operation of another kind"}
	invalidOpRangeMissing = &validationError{"Range", "missing"}
	invalidOpTxn          = &validationError{"Txn", "set on an operation of another kind"}
)

func (c *Compare) check(o *Options) *validationError {
	switch {
	case c.Target > CompareLease:
		return invalidTarget
	case c.Relation > NotEqual:
		return invalidRelation
	case c.Target == CompareValue && c.Number != 0:
		return invalidCompareNumber
	case c.Target != CompareValue && len(c.Value) > 0:
		return invalidCompareValue
	case len(c.Value) > o.ValueBytesMax:
		return invalidValueLong
	}
	return checkRangeBounds(c.Key, c.End, o)
}

func (op *Op) check(o *Options) *validationError {
	writes := op.Kind == OpPut || op.Kind == OpDelete
	switch {
	case op.Kind < OpPut || op.Kind > OpTxn:
		return invalidOpKind
	case !writes && len(op.Key) > 0:
		return invalidOpKey
	case op.Kind != OpDelete && len(op.End) > 0:
		return invalidOpEnd
	case op.Kind != OpPut && len(op.Value) > 0:
		return invalidOpValue
	case !writes && op.PreviousValue:
		return invalidOpPrevious
	case op.Kind != OpRange && op.Range != nil:
		return invalidOpRange
	case op.Kind != OpTxn && op.Txn != nil:
		return invalidOpTxn
	case len(op.Value) > o.ValueBytesMax:
		return invalidValueLong
	case op.Kind != OpPut && (op.Lease != 0 || op.KeepValue || op.KeepLease):
		return invalidLeaseUse
	case op.Kind == OpPut && checkPutLease(op.Lease, op.Value, op.KeepValue, op.KeepLease) != nil:
		return checkPutLease(op.Lease, op.Value, op.KeepValue, op.KeepLease)
	case writes:
		return checkRangeBounds(op.Key, op.End, o)
	case op.Kind == OpRange && op.Range == nil:
		return invalidOpRangeMissing
	case op.Kind == OpRange:
		return op.Range.check(o)
	}
	return nil
}
