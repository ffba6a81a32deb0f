package versions

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// checkInvariants finds the violations that need no replay, because no state could explain them: a
// result that does not match its request, two writes with the same revision, a revision that goes
// backwards in real time, and a read of a compacted revision.
func (c *checker) checkInvariants() *verdict.Contradiction {
	for i := range c.h.Operations {
		if why := c.checkOwnRevisions(int32(i)); why != nil {
			return why
		}
		if o := &c.h.Operations[i]; o.Kind == history.Transact && o.Outcome == history.Done {
			if why := c.checkRangeShape(int32(i), o.Transaction.Ran(), o.Transaction.Results); why != nil {
				return why
			}
		}
	}
	for i := 1; i < len(c.events); i++ {
		a, b := &c.events[i-1], &c.events[i]
		if a.reads || b.reads || a.at != b.at {
			continue
		}
		kind := verdict.RevisionReused
		if c.h.Operations[a.op].Client != c.h.Operations[b.op].Client {
			kind = verdict.SplitBrain
		}
		return c.contradiction(kind,
			fmt.Sprintf("%s by %s and %s by %s both took effect at revision %d, but each write must have its own",
				c.describeCall(a.op), c.clientName(a.op), c.describeCall(b.op), c.clientName(b.op), a.at), a.op, b.op)
	}
	if why := c.checkRealTimeOrder(); why != nil {
		return why
	}
	return c.checkCompactions()
}

// checkOwnRevisions finds a result whose revisions contradict each other, or its request.
func (c *checker) checkOwnRevisions(op int32) *verdict.Contradiction {
	o := &c.h.Operations[op]
	wrote := changeOf(o) == changesKeys
	hasRevision := o.Revision != 0 || c.h.Origin.AlwaysRevision
	observedAbsence := (o.Kind == history.Get || o.HasObserved) && !o.Observed.Present
	wrong := ""
	switch {
	case wrote && hasRevision && o.Revision == 0:
		wrong = "wrote at revision 0, which is that of the empty store"
	case observedAbsence && o.KeyRevision != 0:
		wrong = fmt.Sprintf("found no key, but reports its revision as %d", o.KeyRevision)
	case !accessesKeys(o) && o.Transaction.Kind == history.Steps && !canFail(o):
		wrong = fmt.Sprintf("failed (%s), but asked for no such revision", o.Result())
	}
	forEachPastRead(o, func(s *history.Step, _ *history.StepResult) {
		unwritten := uint64(s.Revision) > o.Revision || wrote && uint64(s.Revision) == o.Revision
		if hasRevision && unwritten {
			wrong = fmt.Sprintf("read revision %d before the store had reached it", s.Revision)
		}
	})
	if wrong == "" {
		return nil
	}
	return c.contradiction(verdict.RevisionMismatch, c.describeOperation(op)+" "+wrong, op)
}

// canFail reports whether a transaction asks for a revision to which its failure can apply.
func canFail(o *history.Operation) (found bool) {
	t := o.Transaction
	forEachStep(slices.Concat(t.Then, t.Else), func(s *history.Step) {
		if t.Failure == history.FutureRevision {
			found = found || uint64(s.Revision) > o.Revision
		} else if s.Revision > 0 {
			found = found || t.Oldest == 0 || s.Revision < t.Oldest
		}
	})
	return found
}

// checkRangeShape finds a range read that returned keys outside its range, twice, out of order, or
// beyond its limit.
func (c *checker) checkRangeShape(op int32, ran []history.Step, results []history.StepResult) *verdict.Contradiction {
	for i := range min(len(ran), len(results)) {
		s, r := &ran[i], &results[i]
		if s.Nested != nil {
			if why := c.checkRangeShape(op, branch(s.Nested, r.Succeeded), r.Results); why != nil {
				return why
			}
			continue
		}
		wrong := ""
		lo, hi := c.space.span(s.Key, s.End)
		for j := range r.Pairs {
			key := c.space.numbers[r.Pairs[j].Key]
			name := history.Text(r.Pairs[j].Key)
			switch {
			case key < lo || key >= hi:
				wrong = fmt.Sprintf("returned %s, which is outside of what was asked for", name)
			case j > 0 && r.Pairs[j-1].Key == r.Pairs[j].Key:
				wrong = fmt.Sprintf("returned %s twice", name)
			case j > 0 && (r.Pairs[j-1].Key > r.Pairs[j].Key) != s.Reverse:
				wrong = fmt.Sprintf("returned %s after %s, which is not the order of keys",
					name, history.Text(r.Pairs[j-1].Key))
			default:
				continue
			}
			break
		}
		if wrong == "" && s.Limit > 0 && int64(len(r.Pairs)) > s.Limit {
			wrong = fmt.Sprintf("returned %d keys", len(r.Pairs))
		}
		if wrong == "" && s.CountOnly && len(r.Pairs) > 0 {
			wrong = "returned keys, and only their number was asked for"
		}
		if wrong != "" {
			return c.contradiction(verdict.WrongRange, c.describeOperation(op)+" "+wrong, op)
		}
	}
	return nil
}

// missedMax bounds how many later events checkRealTimeOrder examines to find the write that a stale
// result missed.
const missedMax = 1000

// checkRealTimeOrder finds the first operation whose revision is older than the revision of an
// operation that precedes it in real time. For a write, an equal revision is a violation, too.
func (c *checker) checkRealTimeOrder() *verdict.Contradiction {
	first := -1
	for i := range c.events {
		v := &c.events[i]
		if v.op == none || v.step != nil {
			continue
		}
		o, f := &c.h.Operations[v.op], c.floors[v.op]
		if o.Stale || f.by == none || v.at > f.revision || v.at == f.revision && v.reads {
			continue
		}
		if first < 0 || o.Invoke < c.h.Operations[c.events[first].op].Invoke {
			first = i
		}
	}
	if first < 0 {
		return nil
	}
	v := &c.events[first]
	o, f := &c.h.Operations[v.op], c.floors[v.op]
	if v.reads {
		missed := none
		for i := first + 1; i < len(c.events) && i < first+missedMax; i++ {
			w := &c.events[i]
			if w.op == none || w.reads || c.h.Operations[w.op].Return >= o.Invoke {
				continue
			}
			if missed == none || c.readsKeyOf(v.op, w.op) {
				missed = w.op
			}
			if c.readsKeyOf(v.op, w.op) {
				break
			}
		}
		if missed != none {
			sentence := fmt.Sprintf("%s was acknowledged, but later %s",
				c.describeWrite(missed, c.h.Operations[missed].Revision), c.describeOlderRead(v.op))
			return c.contradiction(verdict.StaleRead, sentence, v.op, missed)
		}
	}
	return c.contradiction(verdict.RevisionBackwards,
		fmt.Sprintf("%s began after %s had already shown revision %d",
			c.describeOperation(v.op), c.describeOperation(f.by), f.revision), v.op, f.by)
}

// describeOlderRead describes an operation that read too old a revision, and its result.
func (c *checker) describeOlderRead(i int32) string {
	o := &c.h.Operations[i]
	text := fmt.Sprintf("%s by %s read the older revision %d", c.describeCall(i), c.clientName(i), o.Revision)
	if result := o.Result(); o.Kind == history.Get || (o.Kind == history.Transact && result != "done") {
		text += " and returned " + truncate(result)
	}
	return text
}

// readsKeyOf reports whether the operation with the index `read` accesses a key that the operation
// with the index `write` may have written.
func (c *checker) readsKeyOf(read, write int32) bool {
	o := &c.h.Operations[read]
	if o.Kind != history.Transact {
		key := c.space.numbers[o.Key]
		return c.mayWriteRange(write, key, key+1)
	}
	found := false
	check := func(lo, hi int32) { found = found || c.mayWriteRange(write, lo, hi) }
	forEachCompare(o.Transaction, func(x *history.Compare) { check(c.space.span(x.Key, x.End)) })
	forEachStep(o.Transaction.Ran(), func(s *history.Step) {
		if s.Nested == nil {
			check(c.space.span(s.Key, s.End))
		}
	})
	return found
}

// checkCompactions finds a read of a revision that had been compacted before the read was invoked,
// and a "future revision" error for a revision that already existed.
func (c *checker) checkCompactions() *verdict.Contradiction {
	ops := c.h.Operations
	var calls, returns []int32
	for i := range ops {
		if o := &ops[i]; o.Kind == history.Transact && o.Outcome == history.Done {
			if oldestReadable(o) > 0 {
				returns = append(returns, int32(i))
			}
			calls = append(calls, int32(i))
		}
	}
	slices.SortStableFunc(returns, func(a, b int32) int { return cmp.Compare(ops[a].Return, ops[b].Return) })
	slices.SortStableFunc(calls, func(a, b int32) int { return cmp.Compare(ops[a].Invoke, ops[b].Invoke) })
	limit, by := int64(0), none
	for _, i := range calls {
		o := &ops[i]
		for ; len(returns) > 0 && ops[returns[0]].Return < o.Invoke; returns = returns[1:] {
			if r := oldestReadable(&ops[returns[0]]); r > limit {
				limit, by = r, returns[0]
			}
		}
		t, lowest, highest := o.Transaction, int64(0), int64(0)
		if t.Failure == history.NoFailure {
			forEachPastRead(o, func(s *history.Step, _ *history.StepResult) {
				if lowest == 0 || s.Revision < lowest {
					lowest = s.Revision
				}
			})
		} else {
			forEachStep(append(slices.Clone(t.Then), t.Else...), func(s *history.Step) {
				highest = max(highest, s.Revision)
			})
		}
		switch {
		case o.Stale:
		case lowest > 0 && lowest < limit:
			return c.contradiction(verdict.CompactedRead,
				fmt.Sprintf("%s read revision %d, but %s by %s had shown that revision %d was the oldest",
					c.describeOperation(i), lowest, c.describeCall(by), c.clientName(by), limit), i, by)
		case t.Failure == history.FutureRevision && highest > 0 && uint64(highest) <= c.floors[i].revision:
			return c.contradiction(verdict.RevisionBackwards,
				fmt.Sprintf("%s was refused since revision %d had not been written, but %s had shown revision %d before",
					c.describeOperation(i), highest, c.describeOperation(c.floors[i].by), c.floors[i].revision), i,
				c.floors[i].by)
		}
	}
	return nil
}

// oldestReadable returns the oldest revision that can be read after o, according to o's result. It
// returns 0 if the result does not show that.
func oldestReadable(o *history.Operation) int64 {
	t := o.Transaction
	if t.Kind == history.Compact && t.Failure == history.NoFailure {
		return t.Revision
	}
	return t.Oldest
}
