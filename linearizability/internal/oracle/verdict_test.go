package oracle

import "slices"

// decide judges a recorded history. See sample for the meaning of its answers.
func decide(h header, ops []*operation) (linearizable, mayPass bool) {
	ops = filter(ops, func(o *operation) bool {
		return o.answered() || o.outcome == "unknown" && o.request.mayWrite()
	})
	if anyTwo(ops, readsCompacted) {
		return false, false
	}
	if hasOrder(h, ops) {
		return true, true
	}
	spansKeys := slices.ContainsFunc(ops, func(o *operation) bool { return o.request.Key == "" })
	if spansKeys || h.Revisions != "contract" || anyTwo(ops, h.revisionsConflict) {
		return false, false
	}
	for _, key := range keyNames {
		if !hasOrder(h, filter(ops, func(o *operation) bool { return o.request.Key == key })) {
			return false, false
		}
	}
	return false, true
}

// precedes reports whether real time puts a before b.
func precedes(a, b *operation) bool {
	return a.answered() && !b.request.Stale && a.returned < b.invoked
}

// readsCompacted reports whether b read a revision that a had shown to be compacted.
func readsCompacted(a, b *operation) bool {
	oldest := a.request.Oldest
	if a.result.Failure != "" {
		oldest = a.result.Oldest
	}
	return precedes(a, b) && slices.ContainsFunc(b.revisionsRead(), func(r int) bool { return r < oldest })
}

// claimsRevision reports whether the revision in the result, even 0, is a claim about the store.
func (h header) claimsRevision(o *operation) bool {
	required := h.AlwaysRevision && o.request.Kind != "compact" && o.result.Failure == ""
	return o.answered() && (required || o.result.Revision != 0)
}

// revisionsConflict is the check across keys that the specification promises without a txn.
func (h header) revisionsConflict(a, b *operation) bool {
	if !h.claimsRevision(a) || !h.claimsRevision(b) {
		return false
	}
	if a.result.Revision == b.result.Revision {
		return surelyWrote(b) && (surelyWrote(a) || precedes(a, b))
	}
	return precedes(a, b) && a.result.Revision > b.result.Revision
}

func surelyWrote(o *operation) bool {
	existed := o.result.Existed != nil && *o.result.Existed
	return o.outcome == "done" && (o.request.Value != nil || existed)
}

func anyTwo(ops []*operation, related func(a, b *operation) bool) bool {
	return slices.ContainsFunc(ops, func(a *operation) bool {
		return slices.ContainsFunc(ops, func(b *operation) bool { return a != b && related(a, b) })
	})
}

func filter(ops []*operation, keep func(*operation) bool) []*operation {
	return slices.DeleteFunc(slices.Clone(ops), func(o *operation) bool { return !keep(o) })
}
