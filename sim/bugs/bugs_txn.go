package bugs

// txnBugs are bugs in transactions: their atomicity, their choice of branch, and their retries.
func txnBugs() []Bug {
	return []Bug{
		{
			Name:  "txn-visible-in-parts",
			Title: "of a transaction that takes several steps of a node, each shows as soon as it is done",
			Edits: []Edit{{"kv/txn_apply.go", `		if r.next++; r.next < len(r.ops) && m.meter.exhausted() {
`, `		if r.next++; r.next < len(r.ops) && m.meter.exhausted() {
			if r.changed > 0 {
				m.store.revision.Store(r.revision)
			}
`}},
		},
		{
			Name:  "compare-sees-own-write",
			Title: "a compare of a nested transaction sees what the outer one wrote before it",
			Edits: []Edit{{"kv/txn_compare.go",
				`		if ops[i].Kind == OpTxn && !m.evaluateBranches(ops[i].Txn, bit) {
`, `		for j := range i {
			if t := ops[i].Txn; t != nil && len(t.Compares) > 0 && *bit == r.compares.decided &&
				m.mayWrite([]txnOp{{Op: &ops[j]}}, t.Compares[0].Key, t.Compares[0].End) {
				r.compares = compareProgress{decided: *bit + 1}
			}
		}
		if ops[i].Kind == OpTxn && !m.evaluateBranches(ops[i].Txn, bit) {
`}},
		},
		{
			Name:  "retry-takes-other-branch",
			Title: "a repeated transaction is applied once more if its compares lead to the other branch by now",
			Edits: []Edit{{"kv/apply_command.go", `	if known := s.outcome(c.Sequence); known != nil {
`, `	if known := s.outcome(c.Sequence); known != nil && (c.Kind != Transaction || func() bool {
		m.meter.endStep()
		holds, _ := m.evaluateCompares(c.Txn.Compares, &compareProgress{})
		return holds
	}() == (known.result().Branch&1 == 1)) {
`}},
		},
		{
			Name:  "retry-reads-other-branch",
			Title: "the response to a repeated transaction is that of the branch to which its compares lead by now",
			Edits: []Edit{{"kv/txn_read.go", `	r.branch, r.replayed = earlier.Branch, earlier
`, `	r.replayed = earlier
	m.meter.endStep()
	m.evaluateBranches(t, new(uint))
`}},
		},
		{
			Name:  "retry-reads-newest",
			Title: "the response to a repeated transaction shows keys as they are now",
			Edits: []Edit{{"kv/txn_read.go", `		bounded := r.limitToBudget(asked)
`, `		bounded := r.limitToBudget(asked)
		if r.replayed.Replayed {
			revision = m.revision.Load()
		}
`}},
		},
		{
			Name:  "large-delete-skips-keys",
			Title: "a delete of a range counts keys as deleted for which its step had no time left",
			Edits: []Edit{{"kv/txn_apply.go", `			left--
		}
`, `		}
		left -= len(numbers)
`}},
		},
		{
			Name:  "delete-marks-neighbors",
			Title: "keys that are deleted together are assumed to be neighbors in their leaf of the index",
			Edits: []Edit{{"kv/mvcc_btree.go", `		if l.cellIDs[at] == numbers[count] {
`, `		if l.tombstones&(1<<at) == 0 {
`}},
		},
		{
			Name:  "deferred-delete-missed-by-get",
			Title: "a get returns a key that a large delete has removed, until the key has its tombstone",
			Edits: []Edit{{"kv/mvcc_store.go", `deferred.hides(v, revision)`, `deferred.hides(v, 0)`}},
		},
		{
			Name:  "deferred-delete-missed-by-write",
			Title: "a write finds a key that a large delete has removed, until the key has its tombstone",
			Edits: []Edit{{"kv/mvcc_delete.go", `	if found { //`, `	if found && i < d.done { //`}},
		},
		{
			Name:  "deferred-delete-trimmed-early",
			Title: "the history drops the writes of a large delete before they have their tombstones",
			Edits: []Edit{{"kv/mvcc_store.go", `d != nil && h.begin >= d.begin`, `d != nil && h.begin > h.end`}},
		},
		{
			Name:  "deferred-delete-missed-by-snapshot",
			Title: "a snapshot or backup contains the keys of a large delete that have no tombstones yet",
			Edits: []Edit{{"kv/snapshot.go", `v != nil && !s.view.deferred.hides(v, s.history.floor)`, `v != nil`}},
		},
		{
			Name:  "preview-keeps-keys",
			Title: "during a large delete, gets return its revision and the keys that it deletes",
			Edits: []Edit{{"kv/apply_preview.go", `			return nil, p.revision
`, `			return v, p.revision
`}},
		},
		{
			Name:  "range-during-large-delete",
			Title: "a range is released during a large delete, as a get is",
			Edits: []Edit{{"cluster/node.go", `n.onRead(e.ID, e.Kind == EventGet)`, `n.onRead(e.ID, true)`}},
		},
		{
			Name:  "request-keys-evicted",
			Title: "a full table of request keys forgets the oldest one instead of refusing new ones",
			Edits: []Edit{{"kv/session_request_keys.go", `	if m.requests.count() >= m.limits.RequestKeys {
		return m.result(RequestKeysFull)
	}
`, `	if m.requests.count() >= m.limits.RequestKeys {
		m.requests.expire(m.logMillis, 0, 1)
	}
`}},
		},
		{
			Name:  "request-key-forgets-refusal",
			Title: "a condition that failed is not kept under its request key, and a repeated request is evaluated anew",
			Edits: []Edit{{"kv/apply_command.go", `	case len(c.RequestKey) > 0:
		m.requests.add(`, `	case len(c.RequestKey) > 0 && r.Status == OK:
		m.requests.add(`}},
		},
	}
}
