package bugs

// earlyApplyBugs are bugs in the rules that let a node apply an entry before its own disk has it.
func earlyApplyBugs() []Bug {
	return []Bug{
		{
			Name:  "apply-waits-for-own-disk",
			Title: "a node applies a committed entry only once its own disk has it",
			Edits: []Edit{{"cluster/append.go", `		p.responses = n.reportStable(p.responses)
`, ``}},
		},
		{
			Name:  "leader-counts-unsynced-copy",
			Title: "a leader's acknowledgement to itself is delivered together with the report that entries are stable",
			Edits: []Edit{{"cluster/append.go", `	n.stepRaft(responses[last])
`, `	n.stepRaft(responses[last])
	for _, m := range responses[:last] {
		if m.GetTo() == n.config.ID && isAcknowledgement(m) {
			n.stepRaft(m)
		}
	}
`}},
		},
		{
			Name:  "snapshot-ahead-of-log",
			Title: "a snapshot is saved before the log is durable up to its index",
			Edits: []Edit{{"cluster/snapshot.go", ` && s.mark.Index <= n.log.lastDurable {`, ` {`}},
		},
		{
			Name:  "replaced-entries-count-as-durable",
			Title: "an entry counts as durable because the entry that it replaces was",
			Edits: []Edit{{"cluster/append.go", `		n.discountReplaced(p.entries[0].GetIndex())
`, ``}},
		},
		{
			Name:  "waiting-snapshot-outlives-state",
			Title: "a snapshot that waited for the log is saved after a received one has replaced its state",
			Edits: []Edit{{"cluster/snapshot_install.go", `s != nil && s.waiting != nil {`, `s != nil && false {`}},
		},
		{
			Name:  "entries-cached-before-snapshot",
			Title: "entries that follow a received snapshot enter the log cache before that snapshot is durable",
			Edits: []Edit{{"cluster/append.go", `n.appends.snapshots == 0 && raft.IsEmptySnap(`, `raft.IsEmptySnap(`}},
		},
		{
			Name:  "acknowledgements-not-merged",
			Title: "a sync releases one acknowledgement for each append that waited for it",
			Edits: []Edit{{"cluster/append.go", `	if len(messages) == 0 {`, `	if len(messages) >= 0 {`}},
		},
	}
}
