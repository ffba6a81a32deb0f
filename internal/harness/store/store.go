// Package store is how the tools that use stores, chaos and bench, ask them and read what comes back.
//
// Lockstep asks by the Go client, and HTTP any store that has an HTTP API. Dialect says what its responses mean. What differs
// between the tools, such as when an operation is tried again, is theirs.
package store

import "github.com/lockstepdb/lockstep/linearizability/history"

// Request is an operation on a key.
type Request struct {
	Kind       history.Kind // Get, Put or Delete
	Key, Value []byte
	Condition  history.Condition
	Stale      bool
	Node       string // the address of the node to ask, and no other; empty: any
}

// Answer is what a client learned of an operation.
type Answer struct {
	Outcome history.Outcome
	// Found and Value are what a Get found. The value is valid until the client's next operation. After a condition that failed,
	// not Found says that the key is absent.
	Found bool
	Value []byte
	// Existed, Revision and KeyRevision are as in history.Operation, where the store tells them.
	Existed               history.Existed
	Revision, KeyRevision uint64
	// Err says why there is no result.
	Err error
}

// Result is the answer to an operation of a kind as a history has it.
func (a *Answer) Result(kind history.Kind) history.Operation {
	r := history.Operation{Outcome: a.Outcome}
	if a.Outcome != history.Done && a.Outcome != history.ConditionFailed {
		return r
	}
	r.Revision = a.Revision
	switch {
	case a.Outcome == history.ConditionFailed:
		r.KeyRevision, r.HasObserved = a.KeyRevision, !a.Found // the value is not told, but its absence is
	case kind != history.Get:
		r.Existed = a.Existed
	case a.Found:
		r.KeyRevision, r.Observed = a.KeyRevision, history.Of(string(a.Value))
	}
	return r
}
