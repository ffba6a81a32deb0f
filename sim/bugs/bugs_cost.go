package bugs

// costBugs are bugs that break no guarantee of safety: they waste time, memory or disk space.
func costBugs() []Bug {
	return []Bug{
		{
			Name:  "kept-value-copied",
			Title: "a put that keeps the value copies it, so that small requests make a node run out of memory",
			Edits: []Edit{{"kv/lease_apply.go", `		value = at.newest.value()
`, `		value = append([]byte(nil), at.newest.value()...)
`}},
		},
		{
			Name:  "compared-keys-free",
			Title: "the keys that a compare visits do not count towards the work of a step",
			Edits: []Edit{{"kv/txn_compare.go", `			at.keys++
`, `			at.keys++
			m.meter.charge(-visitWork - v.keyBytes())
`}},
		},
		{
			Name:  "deleted-keys-free",
			Title: "a range in a transaction visits every deleted key on its way, and is charged only for the live ones",
			Edits: []Edit{{"kv/range_scan.go", `view: c.view, skipDeleted: !c.deletes}`, `view: c.view}`},
				{"kv/range_scan.go", `		m.charge(visitWork)
		switch {
`, `		m.charge(visitWork * int(bit(v == nil || !v.deleted())))
		switch {
`}},
		},
		{
			Name:  "snapshot-size-without-history",
			Title: "disk space is planned for a snapshot of the live keys, although it holds the history too",
			Edits: []Edit{{"kv/snapshot.go", `m.snapshotBytes(withHistory),`, `m.snapshotBytes(false),`}},
		},
		{
			Name:  "apply-waits-for-tick",
			Title: "a node with entries left to apply asks for no further step, and continues at the next tick",
			Edits: []Edit{{"cluster/node.go", ` || n.applies.hasWork() {
		n.effects.More = true`, ` {
		n.effects.More = true`}},
		},
		{
			Name:  "proposal-waits-for-next-step",
			Title: "a new entry is neither written nor sent until some other event steps the node",
			Edits: []Edit{{"cluster/node.go", `	if n.startReads() || proposed {
`, `	if n.startReads() || proposed && len(n.proposals.queue) > 0 {
`}},
		},
		{
			Name:  "waiting-requests-wait-for-tick",
			Title: "requests that wait for a leader are dispatched at the next tick, not when it is known",
			Edits: []Edit{{"cluster/replica/replica.go", `r.role, r.dispatchDue, r.checkKeepAlives = role, true, true`,
				`r.role, r.checkKeepAlives = role, true`}},
		},
		{
			Name:  "write-to-winner-waits",
			Title: "a write that reaches the winner of an election just before it wins waits for a timer",
			Edits: []Edit{{"cluster/replica/forward.go", `	case reply.Leader == 0:
`, `	case reply.Reason == cluster.ReasonNone:
`}},
		},
		{
			Name:  "read-refused-during-round",
			Title: "a node refuses a read as overloaded while another waits for its read index",
			Edits: []Edit{{"cluster/read.go", `	case n.role.Leader == 0:
		n.refuse(id, ReasonNoLeader)
`, `	case n.role.Leader == 0:
		n.refuse(id, ReasonNoLeader)
	case len(n.reads.round.reads) > 0:
		n.refuse(id, ReasonOverloaded)
`}},
		},
		{
			Name:  "new-leader-spins",
			Title: "a new leader retries a membership change in every turn, until it has applied an entry of its term",
			Edits: []Edit{{"cluster/replica/forward.go", `	case reply.Leader == 0:
`, `	case reply.Reason == cluster.ReasonNoLeader:
`}},
		},
		{
			Name:  "restarted-node-ignores-transfer",
			Title: "with leader leases a node that has just restarted ignores a transfer, so writes pause until it expires",
			Edits: []Edit{{"cluster/node.go", `		take = n.canLead()
`, `		take = n.canLead() && !n.leaderLease.restartHoldOff
`}},
		},
		{
			Name:  "hand-over-waits-for-timeout",
			Title: "with leader leases the followers deny the successor their votes, so a transfer ends by a timeout",
			Edits: []Edit{{"cluster/leader_lease.go", ` || string(m.GetContext()) == campaignTransfer`, ``}},
		},
	}
}
