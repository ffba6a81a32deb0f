package versions

import (
	"cmp"
	"maps"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// event is a result to compare with the state at the revision `at`. Events are sorted by revision,
// and the write of a revision comes before the reads at it.
type event struct {
	at    uint64
	op    int32
	reads bool // the operation is not known to have written
	// maybeWrites is true if the result does not show whether the operation changed any key. It
	// then counts as the write of its revision, unless another operation is that write.
	maybeWrites bool
	// step and result are set for a read of a past revision, which is a separate event at that
	// revision. If they are nil, the event is the entire operation.
	step   *history.Step
	result *history.StepResult
}

// position returns the event's sort key: by revision, with the write of a revision before the reads
// at that revision.
func (e *event) position() uint64 { return position(e.at, e.reads) }

func position(revision uint64, reads bool) uint64 {
	if reads {
		return 2*revision + 1
	}
	return 2 * revision
}

// floor is the newest revision among the results that returned before an operation was invoked, and
// the operation with that result. Real-time order makes it a lower bound of the operation's
// revision.
type floor struct {
	revision uint64
	by       int32
}

// unknownWrite is a write whose own result reports no revision, usually because its outcome is
// unknown. It may never have taken effect, or at any revision that no other write has and that is
// above its floor, the lower bound that real-time order sets.
type unknownWrite struct {
	op       int32
	floor    uint64
	revision uint64 // the revision at which it is placed; 0: not placed
	// withdrawn is the step at which searchLocally last undid the write, or 0.
	withdrawn int64
}

// change is whether an operation changed any key, as far as its own result shows.
type change uint8

const (
	changesNothing change = iota
	mayChange
	changesKeys
)

// changeOf returns whether o changed any key, as far as its own result shows.
func changeOf(o *history.Operation) change {
	switch {
	case o.Outcome != history.Done || o.Kind == history.Get:
		return changesNothing
	case o.Kind == history.Put || o.Kind == history.Append:
		return changesKeys
	case o.Kind == history.Transact:
		if o.Transaction.Kind != history.Steps || o.Transaction.Failure != history.NoFailure {
			return changesNothing
		}
		return changeOfSteps(o.Transaction.Ran(), o.Transaction.Results)
	case o.Existed == history.Yes:
		return changesKeys
	case o.Existed == history.No:
		return changesNothing
	}
	switch c := o.Condition; c.Kind { // a delete's condition shows whether the key existed
	case history.Always:
		return mayChange
	case history.MustExist:
		return changesKeys
	case history.ValueEquals:
		if c.Value.Present {
			return changesKeys
		}
	case history.RevisionEquals:
		if c.Revision != 0 {
			return changesKeys
		}
	}
	return changesNothing
}

// changeOfSteps returns whether the steps that a transaction ran changed any key, as far as their
// results show.
func changeOfSteps(ran []history.Step, results []history.StepResult) change {
	most := changesNothing
	for i := range ran {
		s := &ran[i]
		switch {
		case s.Kind == history.Put:
			return changesKeys
		case s.Kind == history.Get:
			continue
		case i >= len(results):
			if s.Kind == history.Delete || mayWrite(s.Nested.Then) || mayWrite(s.Nested.Else) {
				most = mayChange
			}
		case s.Kind == history.Transact:
			most = max(most, changeOfSteps(branch(s.Nested, results[i].Succeeded), results[i].Results))
		case results[i].Deleted > 0:
			return changesKeys
		}
	}
	return most
}

// branch returns the steps that a nested transaction ran.
func branch(n *history.Nested, succeeded bool) []history.Step {
	if succeeded {
		return n.Then
	}
	return n.Else
}

func mayWrite(steps []history.Step) bool {
	t := history.Transaction{Kind: history.Steps, Then: steps}
	return t.MayWrite()
}

// forEachStep calls f with every step in list, and with the steps in both branches of nested
// transactions.
func forEachStep(list []history.Step, f func(*history.Step)) {
	for i := range list {
		f(&list[i])
		if n := list[i].Nested; n != nil {
			forEachStep(n.Then, f)
			forEachStep(n.Else, f)
		}
	}
}

// forEachCompare calls f with every comparison of t, including those of nested transactions.
func forEachCompare(t *history.Transaction, f func(*history.Compare)) {
	visit := func(list []history.Compare) {
		for i := range list {
			f(&list[i])
		}
	}
	visit(t.Compares)
	nested := func(s *history.Step) {
		if s.Nested != nil {
			visit(s.Nested.Compares)
		}
	}
	forEachStep(t.Then, nested)
	forEachStep(t.Else, nested)
}

// forEachResult calls f with every step that ran and its result. For a nested transaction it visits
// the nested steps instead.
func forEachResult(ran []history.Step, results []history.StepResult, f func(*history.Step, *history.StepResult)) {
	for i := range min(len(ran), len(results)) {
		if n := ran[i].Nested; n != nil {
			forEachResult(branch(n, results[i].Succeeded), results[i].Results, f)
			continue
		}
		f(&ran[i], &results[i])
	}
}

// forEachPair calls f with every returned pair and the step that returned it.
func forEachPair(ran []history.Step, results []history.StepResult, f func(*history.Step, *history.Pair)) {
	forEachResult(ran, results, func(s *history.Step, r *history.StepResult) {
		for i := range r.Pairs {
			f(s, &r.Pairs[i])
		}
	})
}

// prepare computes the lower bound that real-time order sets on each operation's revision
// (c.floors). It divides the operations into results to replay (c.events) and writes of unknown
// revision (c.unknown).
func (c *checker) prepare() {
	ops := c.h.Operations
	c.floors = computeFloors(ops)
	c.space = newKeyspace(c.allKeys(), false)
	c.lastSeen, c.lastAbsent = make([]observation, len(c.space.names)), make([]uint64, len(c.space.names))
	for i := range ops {
		c.addOperation(int32(i))
	}
	c.space.undoable = len(c.unknown) > 0
	slices.SortFunc(c.events, func(a, b event) int {
		return cmp.Or(cmp.Compare(a.position(), b.position()),
			cmp.Compare(boolToInt(!a.maybeWrites), boolToInt(!b.maybeWrites)),
			cmp.Compare(ops[a.op].Invoke, ops[b.op].Invoke), cmp.Compare(a.op, b.op))
	})
}

// addOperation adds an operation to c.events, c.unknown and c.skipped, as it needs.
func (c *checker) addOperation(i int32) {
	o := &c.h.Operations[i]
	asUnknown := unknownWrite{op: i, floor: c.floors[i].revision}
	switch {
	case o.Outcome == history.Refused, !accessesKeys(o) && o.Revision == 0:
		return
	case o.Outcome == history.Unknown:
		if o.Writes() {
			c.unknown = append(c.unknown, asUnknown)
		}
		return
	}
	isNested := func(s history.Step) bool { return s.Nested != nil }
	if t := o.Transaction; t != nil && t.ReadsUnavailable && slices.ContainsFunc(t.Ran(), isNested) {
		c.hiddenBranches = append(c.hiddenBranches, i)
	}
	readsPast := false
	forEachPastRead(o, func(s *history.Step, r *history.StepResult) {
		c.events = append(c.events, event{at: uint64(s.Revision), op: i, reads: true, step: s, result: r})
		readsPast = true
	})
	v := event{at: o.Revision, op: i, reads: changeOf(o) != changesKeys, maybeWrites: changeOf(o) == mayChange}
	mayBeFirst := v.reads && !readsPast && (o.Stale || c.floors[i].revision == 0)
	switch {
	case isHistoricalRead(o):
	case o.Revision != 0 || c.h.Origin.AlwaysRevision:
		c.events = append(c.events, v)
	case changeOf(o) != changesNothing:
		c.unknown = append(c.unknown, asUnknown)
		c.skipped = append(c.skipped, i)
	case mayBeFirst && c.evaluate(&v) == nil: // the replay has not begun, so the store is empty
		c.events = append(c.events, v)
	default:
		c.skipped = append(c.skipped, i)
	}
}

// accessesKeys is false for a compaction, and for a transaction with a failure.
func accessesKeys(o *history.Operation) bool {
	t := o.Transaction
	return t == nil || t.Kind == history.Steps && t.Failure == history.NoFailure
}

// forEachPastRead calls f with each read of a past revision whose result the client got.
func forEachPastRead(o *history.Operation, f func(*history.Step, *history.StepResult)) {
	if t := o.Transaction; t != nil {
		forEachResult(t.Ran(), t.Results, func(s *history.Step, r *history.StepResult) {
			if s.Kind == history.Get && s.Revision > 0 && !(t.ReadsUnavailable && isOmitted(r)) {
				f(s, r)
			}
		})
	}
}

// isOmitted reports whether the result of a read has no fields.
func isOmitted(r *history.StepResult) bool {
	return len(r.Pairs) == 0 && r.Count == history.NotCounted && !r.More
}

// isHistoricalRead reports whether an operation is only a read of a past revision, and its result
// does not report another one. Such a read may be linearized at any time.
func isHistoricalRead(o *history.Operation) bool {
	t := o.Transaction
	if t == nil || !t.Succeeded || len(t.Compares) > 0 || len(t.Then) != 1 || t.Then[0].Revision <= 0 {
		return false
	}
	return o.Revision == 0 || o.Revision == uint64(t.Then[0].Revision)
}

// allKeys returns the distinct keys that the history mentions.
func (c *checker) allKeys() []string {
	known := map[string]struct{}{"": {}} // a conflict that concerns no key refers to the first
	add := func(key string) { known[key] = struct{}{} }
	for i := range c.h.Operations {
		o := &c.h.Operations[i]
		if o.Kind != history.Transact {
			add(o.Key)
			continue
		}
		t := o.Transaction
		forEachCompare(t, func(x *history.Compare) { add(x.Key) })
		step := func(s *history.Step) {
			if s.Nested == nil {
				add(s.Key)
			}
		}
		forEachStep(t.Then, step)
		forEachStep(t.Else, step)
		forEachPair(t.Ran(), t.Results, func(_ *history.Step, p *history.Pair) { add(p.Key) })
	}
	return slices.Collect(maps.Keys(known))
}

// provenRevision returns the newest revision that o's result proves to exist, or 0.
func provenRevision(o *history.Operation) uint64 {
	if o.Outcome != history.Done && o.Outcome != history.ConditionFailed {
		return 0
	}
	if !isHistoricalRead(o) {
		return o.Revision
	}
	read := uint64(0)
	forEachPastRead(o, func(s *history.Step, _ *history.StepResult) { read = uint64(s.Revision) })
	return read
}

// computeFloors returns, for each operation, the newest revision among the results that returned
// before its invocation. It merges the results, sorted by return, with the operations, sorted by
// invocation.
func computeFloors(ops []history.Operation) []floor {
	calls, returns := make([]int32, 0, len(ops)), make([]int32, 0, len(ops))
	for i := range ops {
		calls = append(calls, int32(i))
		if provenRevision(&ops[i]) != 0 {
			returns = append(returns, int32(i))
		}
	}
	slices.SortFunc(calls, func(a, b int32) int {
		return cmp.Or(cmp.Compare(ops[a].Invoke, ops[b].Invoke), cmp.Compare(a, b))
	})
	slices.SortFunc(returns, func(a, b int32) int {
		return cmp.Or(cmp.Compare(ops[a].Return, ops[b].Return), cmp.Compare(a, b))
	})
	all, newest := make([]floor, len(ops)), floor{by: none}
	for _, i := range calls {
		for ; len(returns) > 0 && ops[returns[0]].Return < ops[i].Invoke; returns = returns[1:] {
			if r := provenRevision(&ops[returns[0]]); r > newest.revision {
				newest = floor{r, returns[0]}
			}
		}
		all[i] = newest
	}
	return all
}
