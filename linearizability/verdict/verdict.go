// Package verdict defines the result of a linearizability check: the verdict, the tier that decided
// it and, for a violation, which operations contradict each other and why. Start with [Result].
package verdict

import "fmt"

// Verdict states whether a history is linearizable. The zero value is Undecided, so that a verdict
// that was never set does not count as a pass.
type Verdict uint8

const (
	// Undecided: the budget ran out, or the history can't be checked.
	Undecided Verdict = iota
	// Linearizable: a linearization exists.
	Linearizable
	// Violation: no linearization exists.
	Violation
)

// String returns the verdict's name.
func (v Verdict) String() string {
	switch v {
	case Linearizable:
		return "linearizable"
	case Violation:
		return "violation"
	}
	return "undecided"
}

// Worse returns the more severe of two verdicts: Violation, then Undecided, then Linearizable.
func (v Verdict) Worse(other Verdict) Verdict {
	rank := [...]int{Undecided: 1, Linearizable: 0, Violation: 2}
	if rank[other] > rank[v] {
		return other
	}
	return v
}

// MarshalText returns the verdict's name.
func (v Verdict) MarshalText() ([]byte, error) { return []byte(v.String()), nil }

// UnmarshalText parses a verdict's name.
func (v *Verdict) UnmarshalText(text []byte) error {
	for _, known := range []Verdict{Undecided, Linearizable, Violation} {
		if known.String() == string(text) {
			*v = known
			return nil
		}
	}
	return fmt.Errorf("unknown verdict %q", text)
}

// Tier identifies the algorithm that decided a verdict.
type Tier uint8

const (
	// NoTier: none of the algorithms produced the key's verdict. The key is undecided, has nothing
	// to check, or has a stale read that returned an impossible value.
	NoTier Tier = iota
	// Witness verifies the order that the store's revisions suggest (package witness).
	Witness
	// Zones is Gibbons and Korach's algorithm for unique values (package zones).
	Zones
	// Search is the backtracking search for a linearization (package search).
	Search
	// Porcupine is porcupine's search with a plain model. It confirms the verdicts of the other
	// tiers, which together are the fast checker, and decides where they do not apply.
	Porcupine
)

// String returns the tier's name.
func (t Tier) String() string {
	return [...]string{"none", "witness", "zones", "search", "porcupine"}[t]
}

// MarshalText returns the tier's name.
func (t Tier) MarshalText() ([]byte, error) { return []byte(t.String()), nil }

// Kind classifies a contradiction by the anomaly that it shows.
type Kind string

// The kinds of anomalies on single keys. Any other contradiction is Unorderable.
const (
	// StaleRead: a read returned a value that was overwritten before the read was invoked.
	StaleRead Kind = "stale-read"
	// FutureRead: a read returned a value whose write was invoked after the read returned.
	FutureRead Kind = "future-read"
	// Phantom: a read returned a value that no client wrote.
	Phantom Kind = "phantom-value"
	// RefusedRead: a read returned a value that only a refused write wrote (an aborted read).
	RefusedRead Kind = "read-of-refused-write"
	// LostUpdate: a write was acknowledged, and later results ignore it.
	LostUpdate Kind = "lost-update"
	// DoubleCompareAndSet: two conditional writes succeeded on the same version of a key.
	DoubleCompareAndSet Kind = "double-compare-and-set"
	// ResurrectedDelete: a deleted value reappeared.
	ResurrectedDelete Kind = "resurrected-delete"
	// SplitBrain: results show two diverging states of the store.
	SplitBrain Kind = "split-brain"
	// RevisionReused: two writes have the same revision.
	RevisionReused Kind = "revision-reused"
	// RevisionBackwards: an operation has an older revision than one that precedes it in real time.
	RevisionBackwards Kind = "revision-backwards"
	// RevisionMismatch: a read reports another revision than that of the write that it observed.
	RevisionMismatch Kind = "revision-mismatch"
	// StaleReadImpossible: a read that is allowed to be stale (Operation.Stale) returned a value
	// that the key had never held by then.
	StaleReadImpossible Kind = "impossible-stale-read"
	// Unorderable: no linearization explains these results.
	Unorderable Kind = "unorderable"
)

// The kinds of anomalies of multi-key operations.
const (
	// TornRange: a range read shows keys at different revisions.
	TornRange Kind = "torn-range"
	// MovedPage: a read at a past revision, such as a later page of a paginated range, shows the
	// state of another revision.
	MovedPage Kind = "moved-page"
	// WrongRange: a range read returned keys outside the range, twice, or out of order.
	WrongRange Kind = "wrong-range"
	// WrongCount: a result reports a wrong number of keys.
	WrongCount Kind = "wrong-count"
	// WrongBranch: a transaction took the branch that its comparisons do not lead to.
	WrongBranch Kind = "wrong-branch"
	// CompactedRead: a revision was read after it had been compacted.
	CompactedRead Kind = "compacted-read"
)

// The kinds of anomalies of locks.
const (
	// TwoHolders: a lock was acquired while another client held it.
	TwoHolders Kind = "two-holders"
	// WrongRelease: a lock was released by a client that did not hold it.
	WrongRelease Kind = "release-without-hold"
	// FenceBackwards: an acquisition's fencing token is not higher than an earlier one.
	FenceBackwards Kind = "fence-backwards"
)

// Contradiction is a counterexample: the smallest set of operations found that has no
// linearization. If it relies on revisions (see history.Contract), the set holds only the
// operations that Sentence mentions; the rest of the history shows that no other write can have
// those revisions.
type Contradiction struct {
	Kind Kind `json:"kind"`
	// Operations are indices into History.Operations, by time of invocation.
	Operations []int32 `json:"operations"`
	// Sentence explains the contradiction in one sentence that names clients and values.
	Sentence string `json:"sentence"`
	// Stuck is set if no small set was found. Operations is then no counterexample: it holds
	// Stuck.Operation and a bounded number of the operations that are concurrent with it.
	Stuck *Stuck `json:"stuck,omitempty"`
}

// Stuck names the operation that the search for a linearization could not get past. The wrong
// result may be that of another operation.
type Stuck struct {
	// Operation is an index into History.Operations.
	Operation int32 `json:"index"`
	// Concurrent counts the checked operations of its key that are concurrent with it.
	Concurrent int `json:"concurrent"`
}

// Caption returns sentences that say what Operations holds if Stuck is set, and otherwise "".
func (c *Contradiction) Caption() string {
	if c.Stuck == nil {
		return ""
	}
	const unreduced = "No valid order exists, but no small counterexample was found. "
	if c.Stuck.Concurrent == 0 {
		return unreduced + "The operation is concurrent with no other."
	}
	return unreduced + fmt.Sprintf("Concurrent operations shown: %d of %d.", len(c.Operations)-1, c.Stuck.Concurrent)
}

// KeyResult is the verdict on one key.
type KeyResult struct {
	Key        string
	Operations int // the key's share of Result.Checked
	Verdict    Verdict
	Tier       Tier
	Porcupine  Confirmation
	// Reason says why a key is undecided, and what to do next.
	Reason string
	// Contradiction is set for a violation.
	Contradiction *Contradiction
	// Order is a linearization as indices into History.Operations, if
	// linearizability.Options.Certificates is set and the key is linearizable.
	Order []int32
	// Partial holds the longest partial linearizations that the search found for a violation, as
	// indices into History.Operations.
	Partial [][]int32
	// Steps counts the model steps of the search.
	Steps int64
}

// Result is the verdict on a history.
type Result struct {
	Verdict Verdict
	// Keys is sorted by key. Transactions tie all keys together, and then there is one entry for
	// all of them; History.KeyCount counts the keys.
	Keys []KeyResult
	// Contradictions are the violations that involve several keys, such as one revision assigned to
	// writes of two keys.
	Contradictions []Contradiction
	// Operations counts all operations. Checked counts those that a linearization must contain, and
	// the stale reads that are verified by their revisions.
	Operations, Checked int
	// Porcupine is the weakest confirmation of any key or, for a violation, the strongest of a key
	// with a violation.
	Porcupine Confirmation
	// Confirmed counts the checked operations on the keys whose verdict porcupine reached.
	Confirmed int
	// Unchecked counts, by reason, all other operations.
	Unchecked map[string]int
	// Reason is set if nothing could be checked or no operation is done, and says which.
	Reason string
}
