package linearizability

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/model"
	"github.com/lockstepdb/lockstep/linearizability/search"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/lockstepdb/lockstep/linearizability/versions"
)

// partitions splits a history into parts that can be checked independently: one for each key, or a
// single part if any transaction ties keys together.
func partitions(h *history.History) []history.Partition {
	first := slices.IndexFunc(h.Operations, func(o history.Operation) bool { return o.Kind == history.Transact })
	if first < 0 {
		return h.Partitions()
	}
	whole := history.Partition{Key: h.Operations[first].Key, Operations: make([]int32, len(h.Operations))}
	for i := range whole.Operations {
		whole.Operations[i] = int32(i)
	}
	return []history.Partition{whole}
}

// isMultiKey reports whether a history in the native format (see Origin.Transactions) has
// transactions or ranges. Package versions checks such histories. Transactions from etcd's
// robustness tests do not count: model.Store checks those.
func isMultiKey(h *history.History) bool {
	return h.Origin.Transactions && slices.ContainsFunc(h.Operations, func(o history.Operation) bool {
		return o.Kind == history.Transact
	})
}

// checkMultiKey checks a multi-key history with package versions.
func (k *keyCheck) checkMultiKey() {
	switch {
	case !k.contract:
		k.result.Reason = "operations on several keys are checked by the revisions in the results: " +
			"the header must say \"revisions\":\"contract\""
		return
	case k.h.Origin.Initial.Present:
		k.result.Reason =
			"ranges have no meaning when every key holds something at first: the header must not have initial"
		return
	case !k.tierEnabled(verdict.Witness):
		k.tierFailures = append(k.tierFailures, "operations on several keys need the tier witness")
		k.reportNoTier()
		return
	}
	found := versions.CheckGuess(k.h, k.budget(), k.o.Guess)
	k.result.Steps, k.result.Verdict, k.result.Contradiction = found.Steps, found.Verdict, found.Contradiction
	switch {
	case found.Verdict == verdict.Undecided:
		k.result.Reason = k.undecidedReason(search.Result{End: found.End, Steps: found.Steps}, false)
	case found.Searched:
		k.result.Tier = verdict.Search
	default:
		k.result.Tier, k.result.Steps = verdict.Witness, 0
	}
	if k.o.Certificates {
		k.result.Order = found.Order
	}
}

// lacksRevision reports whether o is a result in a multi-key history that can't be checked because
// it has no revision.
func (c *checker) lacksRevision(o *history.Operation) bool {
	return c.multiKey && o.Outcome != history.Unknown && o.Outcome != history.Refused && o.Revision == 0 &&
		(o.Kind != history.Transact || o.Transaction.Kind == history.Steps &&
			o.Transaction.Failure == history.NoFailure && !isHistoricalRead(o.Transaction))
}

// isHistoricalRead reports whether a transaction is a single read of a past revision. Such a read
// is checked at the revision that it asked for, so its result need not report a revision.
func isHistoricalRead(t *history.Transaction) bool {
	return len(t.Then) == 1 && t.Then[0].Kind == history.Get && t.Then[0].Revision > 0
}

// runStoreTiers checks a partition of transactions against model.Store: first by verifying the
// order of their revisions, and then by search. The algorithm of package zones does not support
// transactions.
func (k *keyCheck) runStoreTiers() {
	spec := model.StoreFor(k.p.Ops)
	k.replay = func(order []int32) error { return spec.Replay(k.p.Ops, order) }
	if k.tierEnabled(verdict.Witness) {
		if order, ok := spec.Witness(k.p.Ops); ok {
			k.accept(verdict.Witness, order)
			return
		}
		k.tierFailures = append(k.tierFailures, witnessFailed)
	}
	if !k.tierEnabled(verdict.Search) {
		k.reportNoTier()
		return
	}
	// The search always collects its partial orders, even without Options.Certificates, because
	// explainStore needs them.
	found := search.CheckStore(k.p.Ops, k.budget(), true)
	k.result.Steps = found.Steps
	switch found.Verdict {
	case verdict.Linearizable:
		k.accept(verdict.Search, found.Order)
	case verdict.Violation:
		k.result.Verdict, k.result.Tier = verdict.Violation, verdict.Search
		why := k.explainStore(found.Partial)
		k.result.Contradiction = &why
		k.recordPartialOrders(found.Partial)
	default:
		k.result.Reason = k.undecidedReason(found, false)
	}
}

// explainStore explains a violation among transactions. It prefers a result whose revision is older
// than that of an operation that returned before it was invoked. Otherwise it describes where the
// longest of the partial linearizations in `partials` gets stuck.
func (k *keyCheck) explainStore(partials [][]int32) verdict.Contradiction {
	if m, ok := firstMissedWrite(k.p.Ops); ok {
		return k.explainMissedWrite(m)
	}
	return k.explainLongestOrder(partials)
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
