package linearizability

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/model"
	"github.com/lockstepdb/lockstep/linearizability/search"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// lock decides one lock.
func (k *keyCheck) lock(part history.Partition) {
	for _, i := range part.Operations {
		o := &k.h.Operations[i]
		if !o.Kind.Locks() {
			k.result.Reason = fmt.Sprintf("%s is no operation on a lock, and the history has some: check locks on their own", o.Call())
			return
		}
		if o.Constrains() {
			k.p.Ops, k.p.Index = append(k.p.Ops, model.Op{Operation: o}), append(k.p.Index, i)
		}
	}
	k.result.Operations = k.countChecked(part)
	if !k.may(verdict.Search) {
		k.tried = append(k.tried, "locks need the tier search")
		k.noTier()
		return
	}
	k.replay = func(order []int32) error { return model.Lock{}.Replay(k.p.Ops, order) }
	found := search.CheckLock(k.p.Ops, k.budget())
	k.result.Steps = found.Steps
	switch found.Verdict {
	case verdict.Linearizable:
		k.accept(verdict.Search, found.Order)
	case verdict.Violation:
		k.result.Verdict, k.result.Tier = verdict.Violation, verdict.Search
		k.result.Contradiction = k.explainLock()
	default:
		k.result.Reason = k.undecided(found, false)
	}
}

// explainLock finds the first result that no order of what happened until then explains, and what it contradicts in an order of the rest.
func (k *keyCheck) explainLock() *verdict.Contradiction {
	var returns []int32 // operations with a result, in its order
	for i := range k.p.Ops {
		if k.p.Ops[i].Outcome != history.Unknown {
			returns = append(returns, int32(i))
		}
	}
	slices.SortFunc(returns, func(a, b int32) int { return compareReturns(k.p.Ops, a, b) })
	var order []int32
	low, high := 0, len(returns) // the first low results have an order, the first high have none
	for high-low > 1 {
		middle := (low + high) / 2
		if found, ok := k.until(returns[:middle]); ok {
			low, order = middle, found
		} else {
			high = middle
		}
	}
	return k.clash(returns[low], order)
}

func compareReturns(ops []model.Op, a, b int32) int {
	if ops[a].Return != ops[b].Return {
		return int(min(max(ops[a].Return-ops[b].Return, -1), 1))
	}
	return int(a - b)
}

// until looks for an order of the first results alone, as if the others had not returned yet. It is false also where that takes too long.
func (k *keyCheck) until(returned []int32) ([]int32, bool) {
	now := k.p.Ops[returned[len(returned)-1]].Return
	ops, index := make([]model.Op, 0, len(k.p.Ops)), make([]int32, 0, len(k.p.Ops))
	known := make([]bool, len(k.p.Ops))
	for _, i := range returned {
		known[i] = true
	}
	for i := range k.p.Ops {
		o := k.p.Ops[i]
		switch {
		case o.Invoke > now:
			continue
		case !known[i] && o.Outcome != history.Unknown:
			open := *o.Operation
			open.Outcome, open.Return, open.Revision = history.Unknown, history.Forever, 0
			o.Operation = &open
		}
		ops, index = append(ops, o), append(index, int32(i))
	}
	found := search.CheckLock(ops, k.budget())
	for at, i := range found.Order {
		found.Order[at] = index[i]
	}
	return found.Order, found.Verdict == verdict.Linearizable
}

// clash says what a result contradicts, given an order of everything that had returned before it.
func (k *keyCheck) clash(x int32, order []int32) *verdict.Contradiction {
	o := &k.p.Ops[x]
	first := 0 // place in the order from which on x could be
	for at, i := range order {
		if k.p.Ops[i].Return < o.Invoke {
			first = at + 1
		}
	}
	holder, highest := int32(-1), int32(-1)
	for at, i := range order {
		p := &k.p.Ops[i]
		if i == x || at >= first && (holder >= 0 || o.Kind == history.Release) {
			break
		}
		if holder = -1; p.Kind == history.Acquire { // the first one to hold it from then on, if nobody did before
			holder = i
			if p.Revision != 0 && (highest < 0 || p.Revision > k.p.Ops[highest].Revision) {
				highest = i
			}
		}
	}
	name := "lock " + history.Text(o.Key)
	if o.Key == "lock" {
		name = "the lock"
	}
	who := k.h.ClientName(o.Client)
	why := &verdict.Contradiction{Kind: verdict.Unorderable}
	other := int32(-1)
	switch {
	case o.Kind == history.Release:
		why.Kind, why.Sentence = verdict.WrongRelease, fmt.Sprintf("%s released %s, which it did not hold", who, name)
		if other = holder; other >= 0 {
			why.Sentence += fmt.Sprintf(": %s did. (If anyone may release it, check with --model mutex)", k.holder(other))
		}
	case o.Revision != 0 && highest >= 0 && k.p.Ops[highest].Revision >= o.Revision:
		other = highest
		why.Kind, why.Sentence = verdict.FenceBackwards, fmt.Sprintf("%s acquired %s with fence %d, after %s got %d", who, name, o.Revision, k.holder(other), k.p.Ops[other].Revision)
	case holder >= 0:
		other = holder
		why.Kind, why.Sentence = verdict.TwoHolders, fmt.Sprintf("%s acquired %s while %s held it", who, name, k.holder(other))
	default:
		why.Sentence = fmt.Sprintf("no order explains that %s acquired %s", who, name)
	}
	why.Operations = []int32{k.p.Index[x]}
	if other >= 0 {
		why.Operations = append(why.Operations, k.p.Index[other])
		slices.Sort(why.Operations)
	}
	return why
}

// holder names who acquired a lock.
func (k *keyCheck) holder(i int32) string { return k.h.ClientName(k.p.Ops[i].Client) }
