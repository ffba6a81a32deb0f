package history

import (
	"math"
	"strconv"
)

// Kind is the type of an operation.
type Kind uint8

const (
	// Get reads a key.
	Get Kind = iota + 1
	// Put writes a value.
	Put
	// Delete makes the key absent.
	Delete
	// Append appends to the key's value. An absent key counts as the empty value.
	Append
	// Transact is a multi-key operation: see Operation.Transaction.
	Transact
	// Acquire acquires the lock named Key. Value is the owner, or absent if it is not reported. The
	// result's Revision is the fencing token, or 0 if there is none. The native format supports
	// neither Acquire nor Release.
	Acquire
	// Release releases the lock named Key, which the owner Value holds.
	Release
)

// ProcessOwner returns the lock owner for a client (a Jepsen process) in a history that does not
// name owners.
func ProcessOwner(client int32) Value { return Of("process " + strconv.Itoa(int(client))) }

// Locks reports whether k is an operation on a lock.
func (k Kind) Locks() bool { return k == Acquire || k == Release }

// ConditionKind is the type of condition under which a write takes effect.
type ConditionKind uint8

const (
	// Always sets no condition.
	Always ConditionKind = iota
	// MustNotExist holds if the key is absent.
	MustNotExist
	// MustExist holds if the key is present.
	MustExist
	// ValueEquals holds if the key's value is Condition.Value, which may be absent: a
	// compare-and-set.
	ValueEquals
	// RevisionEquals holds if the key's mod revision is Condition.Revision; 0 means an absent key.
	RevisionEquals
)

// Value is the value of a key: absent, or a string of bytes.
type Value struct {
	Present bool
	Data    string
}

// Absent is the value of a key that does not exist.
var Absent = Value{}

// Of returns a present value.
func Of(data string) Value { return Value{Present: true, Data: data} }

// Condition guards a Put, Delete or Append.
type Condition struct {
	Kind     ConditionKind
	Value    Value  // what the kind ValueEquals compares with
	Revision uint64 // what the kind RevisionEquals compares with
}

// Outcome is what a client knows about an operation when it stops waiting.
type Outcome uint8

const (
	// Unknown: the operation may have taken effect, may take effect later, or may never. It has no
	// result. This is Jepsen's :info.
	Unknown Outcome = iota
	// Done: the operation took effect, and its result is checked. This is Jepsen's :ok.
	Done
	// ConditionFailed: the operation was evaluated, its condition did not hold, and it changed
	// nothing. This result is checked like that of a read.
	ConditionFailed
	// Refused: the operation had no effect and never will, and reveals nothing about the key. This
	// is Jepsen's :fail.
	Refused
)

// Existed is whether a write found the key present, if its result reports that.
type Existed uint8

const (
	// NotSaid: the result does not report whether the key existed.
	NotSaid Existed = iota
	// No: the key was absent.
	No
	// Yes: the key was present.
	Yes
)

// Forever is the return time of an operation that has none.
const Forever int64 = math.MaxInt64

// Operation is one request by one client, with its result. It is plain data, and does not change
// once the history is complete.
//
// Times are nanoseconds from an arbitrary origin that the entire history shares. Invoke is measured
// before the request is sent and Return after the response arrives. So the operation took effect,
// if at all, within that closed interval, and two operations whose intervals touch are concurrent.
// An operation of unknown outcome has Return = Forever.
type Operation struct {
	Client  int32
	Line    int32 // line of the invocation in the source file, from 1; 0 if none
	Kind    Kind
	Outcome Outcome
	Existed Existed // only for a Put or Delete that is Done
	// Stale marks a read that the client allowed to be stale. It must return a value that the key
	// held at some time before the read returned, and is not part of the linearization.
	Stale bool

	Key       string
	Value     Value // what Put writes (never absent), or what Append adds
	Condition Condition

	// Observed is the value that a Get returned. For a failed condition with HasObserved, it is the
	// value that the write found.
	Observed    Value
	HasObserved bool

	// Revision is the store's revision at which the operation was evaluated: the revision that a
	// write created, and otherwise the newest revision that the operation saw. 0: the result has
	// none, unless Origin.AlwaysRevision is set.
	Revision uint64
	// KeyRevision is the mod revision of the key that a Get or a failed condition observed. 0: the
	// key was absent, or the result has none.
	KeyRevision uint64
	// Guess is the revision at which a write of unknown outcome took effect according to another
	// source, such as the store's log, or 0. It shortens the search, and can't change a verdict.
	Guess uint64

	Invoke, Return int64

	// Transaction is set only if Kind is Transact. The field Key is then not a key, but a label for
	// the group of keys that transactions access.
	Transaction *Transaction
}

// SeveralKeys is the label that the function Read puts in Operation.Key for a multi-key operation
// (Transact).
const SeveralKeys = "all keys"

// Writes reports whether the operation changed the key, or may have.
func (o *Operation) Writes() bool {
	switch {
	case o.Kind == Get || o.Outcome == Refused || o.Outcome == ConditionFailed:
		return false
	case o.Kind == Delete && o.Outcome == Done && o.Existed == No:
		return false
	case o.Kind == Transact && o.Transaction != nil:
		return o.Transaction.MayWrite()
	}
	return true
}

// Constrains reports whether a linearization must account for the operation's result or possible
// effect. That is false for refused operations, gets without a result, and stale reads.
func (o *Operation) Constrains() bool {
	switch {
	case o.Outcome == Refused || o.Stale:
		return false
	case o.Kind == Get:
		return o.Outcome == Done
	}
	return true
}
