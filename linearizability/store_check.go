package linearizability

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/model"
	"github.com/lockstepdb/lockstep/linearizability/search"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// runStoreTiers checks a partition of transactions against model.Store: first by verifying the
// order of their revisions, and then by search. The algorithm of package zones does not support
// transactions.
func (k *keyCheck) runStoreTiers() {
	spec := model.StoreFor(k.p.Ops)
	k.replay = func(order []int32) error { return spec.Replay(k.p.Ops, order) }
	if k.tierEnabled(verdict.Witness) {
		if order, ok := spec.Witness(k.p.Ops); ok {
			k.accept(verdict.Witness, order)
			k.help.Revisions = k.revisionsOfStoreOrder(spec, order)
			return
		}
		k.tierFailures = append(k.tierFailures, witnessFailed)
	}
	if !k.tierEnabled(verdict.Search) {
		k.reportNoTier()
		return
	}
	if why := k.findEvidentViolation(); why != nil {
		k.result.Verdict, k.result.Tier, k.result.Contradiction = verdict.Violation, verdict.Search, why
		return
	}
	// The search always collects its partial orders, even without Options.Certificates, because
	// explainLongestOrder needs them.
	found := search.CheckStore(k.p.Ops, k.budget(), true)
	k.result.Steps = found.Steps
	switch found.Verdict {
	case verdict.Linearizable:
		k.accept(verdict.Search, found.Order)
		k.help.Revisions = k.revisionsOfStoreOrder(spec, found.Order)
	case verdict.Violation:
		k.result.Verdict, k.result.Tier = verdict.Violation, verdict.Search
		why := k.explainLongestOrder(found.Partial)
		k.result.Contradiction = &why
		k.recordPartialOrders(found.Partial)
	default:
		k.result.Reason, k.exhausted = k.undecidedReason(found, false), true
	}
}

// findEvidentViolation returns a violation that needs no search, or nil. A few writes of unknown
// outcome can exhaust the search's budget before it reaches such a result.
func (k *keyCheck) findEvidentViolation() *verdict.Contradiction {
	if m, ok := firstMissedWrite(k.p.Ops); ok {
		return new(k.explainMissedWrite(m))
	}
	return cmp.Or(k.findReusedRevision(), findUnwrittenValue(k.h, partitions(k.h)[0].Operations))
}

// explainLongestOrder describes where the longest partial linearization gets stuck: at the
// operation that returned first among those that it does not contain.
func (k *keyCheck) explainLongestOrder(partials [][]int32) verdict.Contradiction {
	placed := make([]bool, len(k.p.Ops))
	last := int32(-1)
	if len(partials) > 0 {
		for _, i := range partials[0] {
			placed[i], last = true, i
		}
	}
	stuck := int32(-1)
	for i := range k.p.Ops {
		o := &k.p.Ops[i]
		if !placed[i] && o.Outcome != history.Unknown && (stuck < 0 || o.Return < k.p.Ops[stuck].Return) {
			stuck = int32(i)
		}
	}
	if stuck < 0 {
		panic(fmt.Sprintf("no order of %d operations, but each has a place in one of %d",
			len(placed), len(partials[0])))
	}
	o := &k.p.Ops[stuck]
	why := verdict.Contradiction{Kind: verdict.Unorderable, Operations: []int32{k.p.Index[stuck]}}
	why.Sentence = fmt.Sprintf("no order explains that %s", k.describeResult(o))
	if last < 0 {
		why.Sentence += ": it does not even fit as the first of all operations"
		return why
	}
	before := &k.p.Ops[last]
	why.Operations = append(why.Operations, k.p.Index[last])
	slices.Sort(why.Operations)
	why.Sentence += fmt.Sprintf(": %d of the %d operations can be ordered, %s by %s last, and then it does not fit",
		len(partials[0]), len(k.p.Ops), before.Call(), k.h.ClientName(before.Client))
	return why
}
