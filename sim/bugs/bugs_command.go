package bugs

// commandBugs returns bugs in code that plain puts, gets and transactions do not reach.
func commandBugs() []Bug {
	return []Bug{
		{
			Name:  "previous-value-left-out",
			Title: "after a range has overdrawn the read budget, a transaction silently omits previous values",
			Edits: []Edit{{"kv/txn_read.go", `	if r.response == nil || !op.PreviousValue || before == nil {
`, `	if r.response == nil || !op.PreviousValue || before == nil || op.response.Previous == nil && r.readBudget < 0 {
`}},
		},
		{
			Name:  "retry-reads-intermediate-state",
			Title: "the retry of a transaction repeats a read without the transaction's earlier writes",
			Edits: []Edit{{"kv/txn_read.go", `	case m.mayWrite(before, key, end):
`, `	case op.Kind != OpRange && m.mayWrite(before, key, end):
`}},
		},
		{
			Name:  "open-delete-overlaps-put",
			Title: "validation overlooks that a delete without an upper bound covers a key that the transaction puts",
			Edits: []Edit{{"kv/txn_overlap.go", `	case isOpenEnded(op.End):
		return from, len(keys)
`, ``}},
		},
		{
			Name:  "absent-key-differs-in-value",
			Title: "a compare of values takes an absent key for one with an empty value",
			Edits: []Edit{{"kv/txn_compare.go",
				`		return v != nil && c.Relation.holds(bytes.Compare(v.value(), c.Value))
`, `		if v == nil {
			return c.Relation.holds(bytes.Compare(nil, c.Value))
		}
		return c.Relation.holds(bytes.Compare(v.value(), c.Value))
`}},
		},
		{
			Name:  "first-item-too-large",
			Title: "a range whose first item exceeds its limit on bytes returns nothing, so that paging never advances",
			Edits: []Edit{{"kv/range_scan.go", ` && len(c.result.Items) > 0 {`, ` {`}},
		},
		{
			Name:  "retry-with-another-lease",
			Title: "a put that differs from an earlier one only in its lease is taken for a retry",
			Edits: []Edit{{"kv/apply_command.go", `c.Kind == Put && l != (commandLease{}) {`, `false {`}},
		},
		{
			Name:  "txn-leaves-lease-private",
			Title: "a private lease stays private when a transaction attaches a key to it",
			Edits: []Edit{{"kv/txn_apply.go", `			m.shareLease(r.ops[i].Lease)
`, `			_ = i
`}},
		},
		{
			Name:  "lease-page-repeats-a-key",
			Title: "the next page of a lease's keys begins with the last key of the previous page",
			Edits: []Edit{{"kv/lease.go", `			from = keyAfter(after)
`, `			from = after
`}},
		},
		{
			Name:  "limits-of-leases-cleared",
			Title: "a change of the limits that does not name those of leases sets them to zero",
			Edits: []Edit{{"kv/settings.go", `		m.limits.copyAddedIn(&before, 3)
`, ``}},
		},
	}
}
