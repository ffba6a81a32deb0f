package kv

// Txn is a transaction: if all Compares hold, Then takes effect, otherwise Else. Either branch
// takes effect completely, and all of its writes have one revision. A transaction that writes
// nothing takes no revision.
//
// The rules are etcd's:
//   - All compares, those of nested transactions included, see the state before the transaction.
//   - An operation sees that state and the writes of the operations before it.
//   - No key is put twice, or put and deleted, in operations that can take effect together. Deletes
//     may overlap.
//
// Txn, and all that it refers to, is read and never kept or changed.
type Txn struct {
	Compares   []Compare
	Then, Else []Op
}

// Compare is one condition of a transaction: "Target Relation Number", or "value Relation Value"
// for CompareValue. If End is set, it must hold for every key in the range (see Range). For an
// absent key or an empty range all numbers are 0, and a value comparison always fails, even with
// NotEqual. A Compare with only Key set holds if that key does not exist.
type Compare struct {
	Key, End []byte
	Target   CompareTarget
	Relation Relation
	Number   uint64 // operand for the numeric targets
	Value    []byte // operand for CompareValue
}

// CompareTarget is the attribute of a key that a Compare tests. The numbers are etcd's.
type CompareTarget uint8

const (
	CompareVersion CompareTarget = iota
	CompareCreateRevision
	CompareModRevision
	CompareValue
	CompareLease // the key's lease id, or 0; from state version 3 on
)

// Relation is how a Compare's target must relate to the given number or value. The numbers are
// etcd's.
type Relation uint8

const (
	Equal Relation = iota
	Greater
	Less
	NotEqual
)

// OpKind identifies an operation of a transaction. Each kind lists the fields of Op that it takes.
type OpKind uint8

const (
	OpPut    OpKind = iota + 1 // Key, Value, PreviousValue, Lease, KeepValue, KeepLease
	OpDelete                   // Key, End (a range if set, see Range), PreviousValue
	OpRange                    // Range
	OpTxn                      // Txn
)

// Op is one operation of a transaction. Only the fields of its kind may be set.
type Op struct {
	Kind            OpKind
	Key, End, Value []byte
	// PreviousValue requests the items that the write replaces or deletes.
	PreviousValue bool
	Range         *Range
	Txn           *Txn
	// Lease, KeepValue and KeepLease are as in Command. They need state version 3.
	Lease                uint64
	KeepValue, KeepLease bool
}

// TxnResponse is the outcome of a transaction.
type TxnResponse struct {
	// Succeeded is true if the compares held, so that Then took effect.
	Succeeded bool
	// Revision is the store's revision after the transaction.
	Revision uint64
	// Ops has one response for each operation of the branch.
	Ops []OpResponse
	// ReadsUnavailable is true if the transaction took effect as stated, but some of its reads are
	// missing from this response or a nested one. That happens if the reads exceed TxnReadBytesMax,
	// or if the request is a retry whose reads cannot be repeated.
	ReadsUnavailable bool
}

// OpResponse is the response of one operation; the fields of other kinds are zero. The field Range
// or Previous is nil if that read is missing; see TxnResponse.ReadsUnavailable.
type OpResponse struct {
	Kind     OpKind
	Deleted  uint64       // OpDelete: the number of keys
	Previous []KeyValue   // OpPut, OpDelete: what was replaced or deleted, if asked for
	Range    *RangeResult // read at the transaction's revision, unless the range named one
	Txn      *TxnResponse
}
