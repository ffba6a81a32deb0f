package history

import (
	"fmt"
	"strings"
)

// TransactionKind is the type of a Transaction.
type TransactionKind uint8

const (
	// Steps evaluates comparisons and then runs one of two lists of steps, atomically. Without
	// comparisons it always runs Then, so a plain range, put or delete is a transaction of one
	// step.
	Steps TransactionKind = iota + 1
	// GrantLease creates the lease Transaction.Lease.
	GrantLease
	// RevokeLease removes the lease Transaction.Lease and deletes every key that is attached to it.
	RevokeLease
	// Compact discards the revisions before Transaction.Revision, which then can't be read.
	Compact
	// Defragment reorganizes the store's file. It has no effect that a client could see.
	Defragment
)

// Target is the attribute of a key that a comparison examines.
type Target uint8

const (
	// ModRevision is the revision of the key's last write; 0 for an absent key.
	ModRevision Target = iota + 1
	// CreateRevision is the revision of the write that made the key present; 0 for an absent key.
	CreateRevision
	// Version counts the key's writes since it became present; 0 for an absent key.
	Version
	// KeyValue is the key's value. No comparison with the value of an absent key holds.
	KeyValue
	// KeyLease is the lease that the key is attached to; 0 for none.
	KeyLease
)

// Relation is the operator of a comparison.
type Relation uint8

// The relations. The key's attribute is the left operand.
const (
	Equal Relation = iota + 1
	NotEqual
	Less
	Greater
)

// Compare is one comparison of a transaction. Then runs only if all comparisons hold. With End, the
// comparison must hold for all keys in [Key, End); an empty range is compared like an absent key.
type Compare struct {
	Key, End string
	Target   Target
	Relation Relation
	Number   int64  // for every target except KeyValue
	Value    string // for KeyValue
}

// AllKeys as Step.End makes a range extend to the last key.
const AllKeys = "\x00"

// Step is one read or write of a transaction, or a nested transaction.
type Step struct {
	Kind Kind // Get, Put, Delete or Transact

	// Key is the key. A Get or Delete with End applies to all keys in [Key, End).
	Key, End string
	// Limit bounds how many pairs a Get returns, the smallest keys first; 0: all.
	Limit int64
	// Revision is the past revision that a Get reads; 0: the current one.
	Revision int64
	// With CountOnly a Get returns no pairs, and with KeysOnly its pairs have no values.
	CountOnly, KeysOnly bool
	// Reverse makes a Get return keys in descending order.
	Reverse bool
	// Previous makes a Put or Delete return the pairs that it replaced or deleted.
	Previous bool
	// Value is what a Put writes.
	Value string
	// Lease is what a Put attaches the key to; 0 for none.
	Lease int64
	// Nested is the inner transaction, if the step's Kind is Transact.
	Nested *Nested
}

// Nested is a transaction inside another transaction. Its comparisons see the state before the
// outermost transaction.
type Nested struct {
	Compares   []Compare
	Then, Else []Step
}

// Pair is a key-value pair in a result.
type Pair struct {
	Key, Value string // no value if the Get was for KeysOnly
	Revision   int64  // the mod revision; 0: not reported
	Version    int64  // 0: not reported
	Creation   int64  // the create revision; 0: not reported
}

// NotCounted as StepResult.Count means that the result does not report the number of keys.
const NotCounted = -1

// StepResult is the result of a step.
type StepResult struct {
	Pairs   []Pair // of Get, and of a Put or Delete with Step.Previous
	Count   int64  // of Get: the keys in the range, ignoring Limit; or NotCounted
	More    bool   // of Get: the range has more keys than Pairs
	Deleted int64  // for a Delete: the number of deleted keys
	// Succeeded and Results are the result of a nested transaction (a step of kind Transact).
	Succeeded bool
	Results   []StepResult
}

// Failure is a definite error with which the store rejected a transaction. It is checked like any
// other result.
type Failure uint8

const (
	// NoFailure: the transaction was executed.
	NoFailure Failure = iota
	// Compacted: the requested revision has been compacted.
	Compacted
	// FutureRevision: the requested revision has not been written yet.
	FutureRevision
)

// Transaction is an atomic multi-key operation, with its result. It is plain data in the terms of
// etcd, whose operations are a superset of those of most transactional stores. Operation.Revision
// is the revision at which the store evaluated it.
type Transaction struct {
	Kind     TransactionKind
	Compares []Compare // for the kind Steps
	Then     []Step    // for the kind Steps: what runs if every comparison holds
	Else     []Step    // for the kind Steps: what runs otherwise
	Lease    int64     // of GrantLease and RevokeLease; 0: the client does not know it
	Revision int64     // for the kind Compact: the oldest revision to keep

	// Answered is true if the transaction's result, in the following fields, is known. If it is
	// false and the operation's outcome is Done, another source, such as the store's log, shows
	// that the transaction was executed.
	Answered bool
	Failure  Failure
	// Oldest is the oldest readable revision, if the failure is Compacted. 0: not reported.
	Oldest    int64
	Succeeded bool         // for the kind Steps: the branch Then ran
	Results   []StepResult // for the kind Steps: one for each step that ran
	// ReadsUnavailable is true if the result omits what the transaction read, as in the response to
	// a retried request. Results is then empty, or has only the branches taken and the numbers of
	// deleted keys.
	ReadsUnavailable bool
}

// Ran returns the steps that an answered transaction ran.
func (t *Transaction) Ran() []Step {
	if t.Succeeded {
		return t.Then
	}
	return t.Else
}

// MayWrite reports whether the transaction could change the result of a later transaction. A
// transaction of unknown outcome that cannot do so is irrelevant for a linearization.
func (t *Transaction) MayWrite() bool {
	switch t.Kind {
	case Defragment:
		return false
	case GrantLease:
		return t.Lease != 0
	case Steps:
		return anyStepWrites(t.Then) || anyStepWrites(t.Else)
	}
	return true
}

// anyStepWrites reports whether any of the steps, including nested ones, may write.
func anyStepWrites(steps []Step) bool {
	for i := range steps {
		n := steps[i].Nested
		if n == nil && steps[i].Kind != Get || n != nil && (anyStepWrites(n.Then) || anyStepWrites(n.Else)) {
			return true
		}
	}
	return false
}

// Call describes the request: "txn: if /a is at revision 7: put /a=5 else get /a".
func (t *Transaction) Call() string {
	switch t.Kind {
	case GrantLease:
		if t.Lease == 0 {
			return "grant lease"
		}
		return fmt.Sprintf("grant lease %d", t.Lease)
	case RevokeLease:
		return fmt.Sprintf("revoke lease %d", t.Lease)
	case Compact:
		return fmt.Sprintf("compact to revision %d", t.Revision)
	case Defragment:
		return "defragment"
	}
	if len(t.Compares) == 0 && len(t.Then) == 1 && len(t.Else) == 0 {
		return t.Then[0].String()
	}
	return "txn: " + describeBranches(t.Compares, t.Then, t.Else)
}

// describeBranches describes the comparisons and both branches of a transaction.
func describeBranches(compares []Compare, then, otherwise []Step) string {
	text := joinDescriptions(then)
	if len(compares) > 0 {
		text = "if " + joinDescriptions(compares) + ": " + text
	}
	if len(otherwise) > 0 {
		text += " else " + joinDescriptions(otherwise)
	}
	return text
}

// joinDescriptions joins the descriptions of items by commas.
func joinDescriptions[T fmt.Stringer](items []T) string {
	if len(items) == 0 {
		return "nothing"
	}
	texts := make([]string, len(items))
	for i := range items {
		texts[i] = items[i].String()
	}
	return strings.Join(texts, ", ")
}

// String returns the comparison: "/a is at revision 7", "/a is absent", "/a's version > 3".
func (c Compare) String() string {
	key := Text(c.Key)
	if c.End != "" {
		key = "each of " + describeRange(c.Key, c.End)
	}
	switch {
	case c.Relation == Equal && c.Number == 0 &&
		(c.Target == ModRevision || c.Target == CreateRevision || c.Target == Version):
		return key + " is absent"
	case c.Relation == Equal && c.Target == ModRevision:
		return fmt.Sprintf("%s is at revision %d", key, c.Number)
	case c.Relation == Equal && c.Target == KeyValue:
		return key + " equals " + Text(c.Value)
	}
	operand := fmt.Sprint(c.Number)
	if c.Target == KeyValue {
		operand = Text(c.Value)
	}
	return fmt.Sprintf("%s's %s %s %s", key, c.Target, c.Relation, operand)
}

// String returns the target's name.
func (t Target) String() string {
	names := [...]string{
		ModRevision: "revision", CreateRevision: "creation", Version: "version", KeyValue: "value", KeyLease: "lease",
	}
	if int(t) < len(names) && t > 0 {
		return names[t]
	}
	return fmt.Sprintf("target %d", uint8(t))
}

// String returns the relation's sign.
func (r Relation) String() string {
	signs := [...]string{Equal: "=", NotEqual: "≠", Less: "<", Greater: ">"}
	if int(r) < len(signs) && r > 0 {
		return signs[r]
	}
	return fmt.Sprintf("relation %d", uint8(r))
}

// String returns the step: "get /a", "range /a to /b, at most 10, at revision 7", "put /a=5 with
// lease 3", "delete /a".
func (s Step) String() string {
	switch s.Kind {
	case Put:
		text := "put " + Text(s.Key) + "=" + Text(s.Value)
		if s.Lease != 0 {
			text += fmt.Sprintf(" with lease %d", s.Lease)
		}
		return text
	case Delete:
		return "delete " + describeRange(s.Key, s.End)
	case Transact:
		if s.Nested == nil {
			return "txn"
		}
		return "(" + describeBranches(s.Nested.Compares, s.Nested.Then, s.Nested.Else) + ")"
	}
	verb := "get "
	if s.CountOnly {
		verb = "count "
	} else if s.End != "" {
		verb = "range "
	}
	text := verb + describeRange(s.Key, s.End)
	if s.KeysOnly {
		text += ", keys only,"
	}
	if s.Reverse {
		text += ", last first,"
	}
	if s.Limit > 0 {
		text += fmt.Sprintf(", at most %d,", s.Limit)
	}
	if s.Revision > 0 {
		text += fmt.Sprintf(" at revision %d", s.Revision)
	}
	return strings.TrimSuffix(text, ",")
}

// describeRange describes the key or range of a step or comparison.
func describeRange(key, end string) string {
	switch end {
	case "":
		return Text(key)
	case PrefixEnd(key):
		return Text(key) + "*"
	case AllKeys:
		return "from " + Text(key)
	}
	return Text(key) + " to " + Text(end)
}

// PrefixEnd returns the Step.End that makes a range cover the keys that begin with prefix.
func PrefixEnd(prefix string) string {
	for i := len(prefix) - 1; i >= 0; i-- {
		if prefix[i] < 0xff {
			return prefix[:i] + string([]byte{prefix[i] + 1})
		}
	}
	return AllKeys
}

// Result describes the result: "done", "/a=5 at revision 7", "condition failed: /a=5 at revision
// 7".
func (t *Transaction) Result() string {
	switch {
	case !t.Answered:
		return "done, answer unknown"
	case t.Failure == Compacted && t.Oldest > 0:
		return fmt.Sprintf("compacted: revision %d is the oldest", t.Oldest)
	case t.Failure == Compacted:
		return "compacted"
	case t.Failure == FutureRevision:
		return "revision not written yet"
	case t.Kind != Steps:
		return "done"
	}
	results := describeResults(t.Ran(), t.Results)
	if t.ReadsUnavailable {
		results = strings.TrimPrefix(results+", reads unavailable", "done, ")
	}
	if len(t.Compares) == 0 || t.Succeeded {
		return results
	}
	if results == "done" {
		return "condition failed"
	}
	return "condition failed: " + results
}

// describeResults joins the results of steps. It omits puts that returned nothing.
func describeResults(ran []Step, results []StepResult) string {
	var texts []string
	for i, r := range results {
		if i >= len(ran) {
			return fmt.Sprintf("%d results for %d steps", len(results), len(ran))
		}
		if text := r.describe(ran[i]); text != "" {
			texts = append(texts, text)
		}
	}
	if len(texts) == 0 {
		return "done"
	}
	return strings.Join(texts, ", ")
}

// pairsShownMax bounds how many pairs of a result a description spells out.
const pairsShownMax = 3

// describe returns the result of a step, or "" for a put that returned nothing.
func (r StepResult) describe(s Step) string {
	switch s.Kind {
	case Put:
		if len(r.Pairs) > 0 {
			return "replaced " + r.Pairs[0].String()
		}
		return ""
	case Delete:
		return fmt.Sprintf("%d deleted", r.Deleted)
	case Transact:
		return r.describeNested(s.Nested)
	}
	if s.CountOnly {
		return fmt.Sprintf("%d keys", r.Count)
	}
	if len(r.Pairs) == 0 && s.End != "" {
		return "no keys"
	}
	if len(r.Pairs) == 0 {
		return Text(s.Key) + " absent"
	}
	texts := make([]string, 0, pairsShownMax+1)
	for i, p := range r.Pairs {
		if i == pairsShownMax {
			more := fmt.Sprintf("… (%d of %d keys)", len(r.Pairs), r.Count)
			if r.Count == NotCounted {
				more = fmt.Sprintf("… (%d keys)", len(r.Pairs))
			}
			texts = append(texts, more)
			break
		}
		texts = append(texts, p.text(s.KeysOnly))
	}
	return strings.Join(texts, ", ")
}

// describeNested returns the result of a nested transaction.
func (r StepResult) describeNested(n *Nested) string {
	if n == nil {
		return ""
	}
	text := ""
	if !r.Succeeded && len(n.Compares) > 0 {
		text = "condition failed: "
	}
	return "(" + text + describeResults(n.ran(r.Succeeded), r.Results) + ")"
}

// String returns the pair: "/a=5 at revision 7".
func (p Pair) String() string { return p.text(false) }

func (p Pair) text(keyOnly bool) string {
	text := Text(p.Key)
	if !keyOnly {
		text += "=" + Text(p.Value)
	}
	if p.Revision != 0 {
		text += fmt.Sprintf(" at revision %d", p.Revision)
	}
	return text
}
