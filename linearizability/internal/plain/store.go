package plain

import (
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// rules are the properties of a history that the model depends on.
type rules struct {
	contract bool // the revisions in results are checked
	always   bool // revision 0 is the empty store, instead of an unknown revision
	// etcd is set for transactions from etcd's robustness tests. That store begins at revision 1
	// and skips none, and its results lack StepResult.More.
	etcd         bool
	transactions bool     // keys have a version and a create revision
	pastReads    []uint64 // the old revisions that are read, ascending
}

// store is the state of the model. It is immutable.
type store struct {
	keys     *tree
	revision uint64 // the store has reached at least this revision; for a lock, its highest fence
	// past is the store for reads below the revision since. Only the states that are read are kept.
	past  *store
	since uint64
	hash  uint64 // of keys and past
}

// execution applies one operation to a store. Its methods return false if the recorded result
// differs from the model's.
type execution struct {
	*rules
	*operation
	before, after store
	writeAt       uint64 // the revision of the operation's writes, if it has any
	readAt        uint64 // the highest old revision that it has read
	// The numbers of keys and bytes are charged to the budget.
	keysVisited, keysWritten, bytesAppended int
}

// run executes the operation, and then checks its revision.
func (e *execution) run() bool {
	e.after = e.before
	switch {
	case e.Kind.Locks():
		return e.lock()
	case e.Kind == history.Transact:
		return e.transaction() && e.advanceRevision()
	}
	return e.singleKey() && e.advanceRevision()
}

// advanceRevision applies the contract on revisions: a write increases the store's revision, and
// nothing lowers it.
func (e *execution) advanceRevision() bool {
	if !e.contract {
		return true
	}
	reached := max(e.before.revision, e.readAt)
	withoutGap := e.before.revision
	e.after.revision = reached
	if e.keysWritten > 0 {
		if e.writeAt <= reached {
			return false
		}
		e.after.revision = e.writeAt
		withoutGap++
		e.keepPast()
	} else if e.hasRevision {
		if e.Revision < reached {
			return false
		}
		e.after.revision = e.Revision
	}
	return !e.etcd || e.after.revision == withoutGap
}

// keepPast keeps the store before a write, if one of its revisions is read.
func (e *execution) keepPast() {
	n, _ := slices.BinarySearch(e.pastReads, e.writeAt)
	if n > 0 && e.pastReads[n-1] >= e.before.since {
		e.after.past, e.after.since = new(e.before), e.pastReads[n-1]+1
		e.after.hash += mix(e.before.hash, e.after.since)
	}
}

func (e *execution) singleKey() bool {
	found := e.before.keys.get(e.Key)
	holds := true
	switch c := e.Condition; c.Kind {
	case history.MustExist:
		holds = found.value.Present
	case history.MustNotExist:
		holds = !found.value.Present
	case history.ValueEquals:
		holds = found.value == c.Value
	case history.RevisionEquals:
		holds = found.mod == c.Revision && found.value.Present == (c.Revision != 0)
	}
	switch {
	case e.Outcome == history.Unknown:
	case holds != (e.Outcome == history.Done),
		(e.Kind == history.Get || e.HasObserved) && e.Observed != found.value,
		e.Existed != history.NotSaid && (e.Existed == history.Yes) != found.value.Present,
		e.contract && !matches(e.KeyRevision, found.mod):
		return false
	}
	switch {
	case !holds:
	case e.Kind == history.Put:
		e.write(e.Key, e.Value, 0)
	case e.Kind == history.Append:
		e.write(e.Key, history.Of(found.value.Data+e.Value.Data), 0)
		e.bytesAppended = len(found.value.Data) + len(e.Value.Data)
	case e.Kind == history.Delete && found.value.Present:
		e.write(e.Key, history.Absent, 0)
	}
	return true
}

// lock acquires or releases a lock, which is a key that holds its owner while it is held.
func (e *execution) lock() bool {
	owner := e.before.keys.get(e.Key).value
	sameOwner := owner.Data == e.Value.Data || owner.Data == "" || !e.Value.Present
	newFence := e.Revision == 0 || e.Revision > e.before.revision
	switch {
	case e.Kind == history.Acquire && !owner.Present && newFence:
		e.write(e.Key, history.Of(e.Value.Data), 0)
		e.after.revision = max(e.before.revision, e.Revision)
	case e.Kind == history.Release && owner.Present && sameOwner:
		e.write(e.Key, history.Absent, 0)
	default:
		return e.Outcome == history.Unknown
	}
	return true
}

func (e *execution) transaction() bool {
	t := e.Transaction
	if t.Kind == history.RevokeLease {
		for _, i := range e.list(e.before, "", history.AllKeys) {
			if i.lease != 0 && i.lease == t.Lease {
				e.write(i.key, history.Absent, 0)
			}
		}
	}
	switch {
	case t.Kind != history.Steps:
		return true
	case t.Failure != history.NoFailure:
		return e.failure()
	}
	var result *history.StepResult
	if t.Answered {
		result = &history.StepResult{Succeeded: t.Succeeded, Results: t.Results}
	}
	return e.branches(&history.Nested{Compares: t.Compares, Then: t.Then, Else: t.Else}, result)
}

// failure checks that a transaction has a read that can fail as it did.
func (e *execution) failure() (possible bool) {
	t := e.Transaction
	forEachStep(t.Then, t.Else, func(s *history.Step) {
		switch {
		case s.Revision <= 0:
		case t.Failure == history.FutureRevision:
			possible = possible || uint64(s.Revision) > max(e.before.revision, e.Revision)
		default:
			possible = possible || t.Oldest == 0 || s.Revision < t.Oldest
		}
	})
	return possible
}

// branches runs the branch that the comparisons select. Here and below, a result is nil if the
// client did not get it.
func (e *execution) branches(t *history.Nested, result *history.StepResult) bool {
	succeeded := !slices.ContainsFunc(t.Compares, func(c history.Compare) bool { return !e.holds(&c) })
	if result != nil && result.Succeeded != succeeded {
		return false
	}
	steps := t.Else
	if succeeded {
		steps = t.Then
	}
	hasResults := result != nil && (len(result.Results) > 0 || !e.Transaction.ReadsUnavailable)
	if hasResults && len(result.Results) != len(steps) {
		return false
	}
	for i := range steps {
		var r *history.StepResult
		if hasResults {
			r = &result.Results[i]
		}
		if !e.step(&steps[i], r) {
			return false
		}
	}
	return true
}

// holds evaluates a comparison, on the store before the transaction.
func (e *execution) holds(c *history.Compare) bool {
	items := e.list(e.before, c.Key, c.End)
	if len(items) == 0 {
		return c.Target != history.KeyValue && new(item).satisfies(c)
	}
	return !slices.ContainsFunc(items, func(i *item) bool { return !i.satisfies(c) })
}

func (i *item) satisfies(c *history.Compare) bool {
	numbers := [...]uint64{
		history.ModRevision: i.mod, history.CreateRevision: i.created, history.Version: i.version,
		history.KeyLease: uint64(i.lease),
	}
	order := cmp.Compare(numbers[c.Target], uint64(c.Number))
	if c.Target == history.KeyValue {
		order = cmp.Compare(i.value.Data, c.Value)
	}
	return [...]bool{
		history.Equal: order == 0, history.NotEqual: order != 0, history.Less: order < 0, history.Greater: order > 0,
	}[c.Relation]
}

func (e *execution) step(s *history.Step, r *history.StepResult) bool {
	if r != nil && hasStrayFields(s, r) {
		return false
	}
	lacksPairs := r == nil || e.Transaction.ReadsUnavailable && len(r.Pairs) == 0
	switch s.Kind {
	case history.Transact:
		return e.branches(s.Nested, r)
	case history.Get:
		lacksResult := r == nil || lacksPairs && r.Count == history.NotCounted && !r.More
		return lacksResult || e.read(s, r)
	}
	replaced := e.list(e.after, s.Key, s.End)
	if s.Previous && !lacksPairs && !e.samePairs(replaced, r.Pairs, false) {
		return false
	}
	if s.Kind == history.Put {
		e.write(s.Key, history.Of(s.Value), s.Lease)
		return true
	}
	for _, i := range replaced {
		e.write(i.key, history.Absent, 0)
	}
	return r == nil || r.Deleted == int64(len(replaced))
}

// hasStrayFields reports whether a result has fields that belong to another kind of step.
func hasStrayFields(s *history.Step, r *history.StepResult) bool {
	hasRead := r.Count > 0 || len(r.Pairs) > 0 && !s.Previous
	return hasRead && s.Kind != history.Get || r.Deleted != 0 && s.Kind != history.Delete
}

func (e *execution) read(s *history.Step, r *history.StepResult) bool {
	view := &e.after
	if s.Revision > 0 {
		revision := uint64(s.Revision)
		if revision < e.oldestReadable {
			return false
		}
		e.readAt = max(e.readAt, revision)
		for view = &e.before; revision < view.since; view = view.past {
			e.keysVisited++
		}
	}
	from, to := view.keys.span(s.Key, s.End)
	count, returned := int64(to-from), int64(len(r.Pairs))
	more := r.More || e.etcd && s.Limit > 0 && returned == s.Limit && returned < r.Count
	switch {
	case r.Count != history.NotCounted && r.Count != count:
		return false
	case s.CountOnly:
		return returned == 0
	case returned > count, s.Limit > 0 && returned > s.Limit, more != (returned < count), more && returned == 0:
		return false
	case s.Reverse:
		from = to - len(r.Pairs)
	}
	items := e.items(view.keys, from, from+len(r.Pairs))
	if s.Reverse {
		slices.Reverse(items)
	}
	return e.samePairs(items, r.Pairs, s.KeysOnly)
}

func (e *execution) samePairs(items []*item, pairs []history.Pair, keysOnly bool) bool {
	return slices.EqualFunc(items, pairs, func(i *item, p history.Pair) bool {
		valueFits := i.value.Data == p.Value
		if keysOnly {
			valueFits = !e.etcd || p.Value == ""
		}
		return i.key == p.Key && valueFits &&
			matches(p.Revision, i.mod) && matches(p.Creation, i.created) && matches(p.Version, i.version)
	})
}

// matches compares an optional number of a result, which is 0 if it is omitted, with the model's.
func matches[T int64 | uint64](reported T, actual uint64) bool {
	return reported == 0 || uint64(reported) == actual
}

// list returns the present keys of a range.
func (e *execution) list(s store, key, end string) []*item {
	from, to := s.keys.span(key, end)
	return e.items(s.keys, from, to)
}

func (e *execution) items(keys *tree, from, to int) []*item {
	e.keysVisited += to - from
	return keys.appendItems(make([]*item, 0, to-from), from, to)
}

// write sets a key to a value, or deletes it.
func (e *execution) write(key string, value history.Value, lease int64) {
	old, next := e.after.keys.get(key), &item{key: key}
	if value.Present {
		next.value, next.mod, next.lease = value, e.writeAt, lease
	}
	if value.Present && e.transactions {
		next.created, next.version = cmp.Or(old.created, e.writeAt), old.version+1
	}
	e.after.keys = e.after.keys.with(next)
	e.after.hash += next.hash() - old.hash()
	e.keysWritten++
}
