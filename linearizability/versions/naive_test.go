package versions

import (
	"cmp"
	"maps"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// naiveStore is a store as a map that is copied for each write. It shares nothing with the package
// but the types of histories.
type naiveStore struct {
	revision uint64 // the newest in any result
	keys     map[string]history.Pair
	past     map[uint64]map[string]history.Pair // the keys from a revision on
}

func newNaiveStore() naiveStore { return naiveStore{past: map[uint64]map[string]history.Pair{0: nil}} }

func (n naiveStore) equal(m naiveStore) bool {
	return n.revision == m.revision && maps.Equal(n.keys, m.keys) &&
		maps.EqualFunc(n.past, m.past, func(a, b map[string]history.Pair) bool { return maps.Equal(a, b) })
}

// at returns the keys at a revision.
func (n naiveStore) at(revision uint64) map[string]history.Pair {
	newest := uint64(0)
	for r := range n.past {
		if r <= revision {
			newest = max(newest, r)
		}
	}
	return n.past[newest]
}

func in(key, from, end string) bool {
	switch end {
	case "":
		return key == from
	case history.AllKeys:
		return key >= from
	}
	return key >= from && key < end
}

func within(keys map[string]history.Pair, from, end string) []history.Pair {
	var found []history.Pair
	for k, p := range keys {
		if in(k, from, end) {
			found = append(found, p)
		}
	}
	slices.SortFunc(found, func(a, b history.Pair) int { return cmp.Compare(a.Key, b.Key) })
	return found
}

func naiveHolds(keys map[string]history.Pair, c history.Compare) bool {
	found := within(keys, c.Key, c.End)
	if len(found) == 0 {
		if c.Target == history.KeyValue {
			return false
		}
		found = []history.Pair{{}}
	}
	for _, p := range found {
		order := 0
		switch c.Target {
		case history.KeyValue:
			order = cmp.Compare(p.Value, c.Value)
		case history.ModRevision:
			order = cmp.Compare(p.Revision, c.Number)
		case history.CreateRevision:
			order = cmp.Compare(p.Creation, c.Number)
		case history.Version:
			order = cmp.Compare(p.Version, c.Number)
		}
		if ok := map[history.Relation]bool{
			history.Equal: order == 0, history.NotEqual: order != 0, history.Less: order < 0,
			history.Greater: order > 0,
		}[c.Relation]; !ok {
			return false
		}
	}
	return true
}

// run runs steps under a revision.
func (n naiveStore) run(
	start, keys map[string]history.Pair, steps []history.Step, revision uint64,
) (results []history.StepResult, wrote bool) {
	for _, s := range steps {
		var r history.StepResult
		switch s.Kind {
		case history.Put:
			old, there := keys[s.Key]
			if there && s.Previous {
				r.Pairs = []history.Pair{old}
			}
			if !there {
				old = history.Pair{Key: s.Key, Creation: int64(revision)}
			}
			old.Value, old.Revision, old.Version = s.Value, int64(revision), old.Version+1
			keys[s.Key] = old
			wrote = true
		case history.Delete:
			found := within(keys, s.Key, s.End)
			for _, p := range found {
				delete(keys, p.Key)
				wrote = true
			}
			r.Deleted = int64(len(found))
			if s.Previous {
				r.Pairs = found
			}
		case history.Transact:
			r.Succeeded = !slices.ContainsFunc(s.Nested.Compares, func(c history.Compare) bool {
				return !naiveHolds(start, c)
			})
			inner := s.Nested.Then
			if !r.Succeeded {
				inner = s.Nested.Else
			}
			var w bool
			r.Results, w = n.run(start, keys, inner, revision)
			wrote = wrote || w
		case history.Get:
			from := keys
			if s.Revision > 0 {
				from = n.at(uint64(s.Revision))
			}
			found := within(from, s.Key, s.End)
			r.Count = int64(len(found))
			if s.Reverse {
				slices.Reverse(found)
			}
			if s.Limit > 0 && int64(len(found)) > s.Limit {
				found, r.More = found[:s.Limit], true
			}
			if s.CountOnly {
				found, r.More = nil, false
			}
			for i := range found {
				if s.KeysOnly {
					found[i].Value = ""
				}
			}
			r.Pairs = found
		}
		results = append(results, r)
	}
	return results, wrote
}

// do executes an operation as the write of a revision and returns its result. wrote is true if it
// changed something.
func (n naiveStore) do(o *history.Operation, revision uint64) (next naiveStore, answer history.Operation, wrote bool) {
	answer = *o
	answer.Outcome = history.Done
	keys := maps.Clone(n.keys)
	if keys == nil {
		keys = map[string]history.Pair{}
	}
	if o.Kind == history.Transact {
		t := *o.Transaction
		t.Answered = true
		t.Succeeded = !slices.ContainsFunc(t.Compares, func(c history.Compare) bool { return !naiveHolds(n.keys, c) })
		t.Results, wrote = n.run(n.keys, keys, t.Ran(), revision)
		answer.Transaction = &t
	} else {
		p, there := keys[o.Key]
		holds := true
		switch c := o.Condition; c.Kind {
		case history.MustExist:
			holds = there
		case history.MustNotExist:
			holds = !there
		case history.ValueEquals:
			holds = there == c.Value.Present && p.Value == c.Value.Data
		case history.RevisionEquals:
			holds = uint64(p.Revision) == c.Revision
		}
		observe := func() {
			answer.Observed, answer.KeyRevision = history.Value{Present: there, Data: p.Value}, uint64(p.Revision)
		}
		switch {
		case o.Kind == history.Get:
			observe()
		case !holds:
			answer.Outcome, answer.HasObserved = history.ConditionFailed, true
			observe()
		default:
			answer.Existed = history.No
			if there {
				answer.Existed = history.Yes
			}
			step := history.Step{Kind: o.Kind, Key: o.Key, Value: o.Value.Data}
			if o.Kind == history.Append {
				step.Kind, step.Value = history.Put, p.Value+o.Value.Data
			}
			_, wrote = n.run(n.keys, keys, []history.Step{step}, revision)
		}
	}
	if wrote {
		n.revision, n.keys = revision, keys
		n.past = maps.Clone(n.past)
		n.past[revision] = keys
	}
	answer.Revision = n.revision
	return n, answer, wrote
}

// matches reports whether the oracle's result agrees with a recorded one, which may have less
// detail.
func matches(told, real *history.Operation) bool {
	if told.Outcome != real.Outcome {
		return false
	}
	if told.Kind == history.Transact {
		t, r := told.Transaction, real.Transaction
		return t.Succeeded == r.Succeeded && resultsMatch(t.Results, r.Results, t.ReadsUnavailable)
	}
	return (told.Existed == history.NotSaid || told.Existed == real.Existed) &&
		(!told.HasObserved && told.Kind != history.Get || told.Observed == real.Observed) &&
		(told.KeyRevision == 0 || told.KeyRevision == real.KeyRevision)
}

func resultsMatch(told, real []history.StepResult, unavailable bool) bool {
	if unavailable && len(told) == 0 {
		return true
	}
	if len(told) != len(real) {
		return false
	}
	for i := range told {
		t, r := told[i], real[i]
		if t.Deleted != r.Deleted || t.Succeeded != r.Succeeded || !resultsMatch(t.Results, r.Results, unavailable) {
			return false
		}
		if unavailable && len(t.Pairs) == 0 && (t.Count == history.NotCounted || r.Count == 0) {
			continue
		}
		if n := len(t.Pairs); t.More && n > 0 && n < len(r.Pairs) { // a page may end early
			r.Pairs, r.More = r.Pairs[:n], true
		}
		if t.Count != history.NotCounted && t.Count != r.Count || t.More != r.More {
			return false
		}
		if !slices.EqualFunc(t.Pairs, r.Pairs, func(t, r history.Pair) bool {
			return t.Key == r.Key && t.Value == r.Value && (t.Revision == 0 || t.Revision == r.Revision) &&
				(t.Version == 0 || t.Version == r.Version) && (t.Creation == 0 || t.Creation == r.Creation)
		}) {
			return false
		}
	}
	return true
}

// checkWithPorcupine decides a history by porcupine. newest is the last revision that an operation
// of unknown outcome may have had.
func checkWithPorcupine(h *history.History, newest uint64) bool {
	var all []porcupine.Operation
	for i := range h.Operations {
		o := &h.Operations[i]
		if o.Outcome == history.Refused || o.Outcome == history.Unknown &&
			(o.Kind == history.Get || o.Kind == history.Transact && !o.Transaction.MayWrite()) {
			continue
		}
		all = append(all, porcupine.Operation{Input: o, Call: o.Invoke, Return: min(o.Return, math.MaxInt64-1)})
	}
	m := porcupine.NondeterministicModel{
		Init:  func() []any { return []any{newNaiveStore()} },
		Equal: func(a, b any) bool { return a.(naiveStore).equal(b.(naiveStore)) },
		Step: func(state, input, _ any) []any {
			n, o := state.(naiveStore), input.(*history.Operation)
			if o.Outcome == history.Unknown {
				next := []any{n}
				for r := n.revision + 1; r <= newest; r++ {
					if m, _, wrote := n.do(o, r); wrote {
						next = append(next, m)
					}
				}
				return next
			}
			r := o.Revision
			if o.Kind == history.Transact && onlyOldNaive(o.Transaction) &&
				r <= uint64(o.Transaction.Then[0].Revision) {
				if r != 0 && r < uint64(o.Transaction.Then[0].Revision) {
					return nil // neither the revision that was read, nor the newest
				}
				r = max(n.revision, uint64(o.Transaction.Then[0].Revision)) // no matter when
				n.revision = r
				if _, real, _ := n.do(o, r); matches(o, &real) {
					return []any{n}
				}
				return nil
			}
			if r < n.revision {
				return nil
			}
			// It may have changed something, under its own revision; or nothing, at the newest.
			if m, real, wrote := n.do(o, r); wrote {
				if r > n.revision && matches(o, &real) {
					return []any{m}
				}
				return nil
			}
			n.revision = r
			if _, real, _ := n.do(o, r); matches(o, &real) {
				return []any{n}
			}
			return nil
		},
	}
	return porcupine.CheckOperations(m.ToModel(), all)
}

func onlyOldNaive(t *history.Transaction) bool {
	return len(t.Compares) == 0 && len(t.Then) == 1 && t.Then[0].Kind == history.Get && t.Then[0].Revision > 0
}
