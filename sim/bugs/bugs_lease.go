package bugs

// leaseBugs are bugs in leases and in the replicated clock by which they expire.
func leaseBugs() []Bug {
	return []Bug{
		{
			Name:  "leases-end-by-a-former-leader",
			Title: "a new leader counts time from its election on, though batches of the former leader may still add theirs",
			Edits: []Edit{
				{"cluster/apply.go", `n.logTime.begin(n.term, n.clock.now)`,
					`n.logTime.begin(n.term, n.clock.now-int64(n.config.ElectionTicks)*n.config.TickNanos)`},
			},
		},
		{
			Name:  "time-counted-twice",
			Title: "a node that leads again counts the time since it led last, which others have counted",
			Edits: []Edit{{"cluster/log_time.go", `		*t = logTime{term: term, began: now, loggedUntil: now}
`, `		if t.term > 0 {
			now = t.loggedUntil
		}
		*t = logTime{term: term, began: now, loggedUntil: now}
`}},
		},
		{
			Name:  "time-from-before-the-switch",
			Title: "the first leases also lose the time that passed before the state had any",
			Edits: []Edit{{"cluster/proposal.go", `		n.logTime.loggedUntil = n.clock.now
`, ``}},
		},
		{
			Name:  "idle-cluster-stops-time",
			Title: "no time passes for leases while no client writes",
			Edits: []Edit{{"cluster/log_time.go", ` || n.machine.LeaseCount() > 0
`, `
`}},
		},
		{
			Name:  "refresh-leaks-a-lease",
			Title: "a put with a time to live leaves the key's former lease behind",
			Edits: []Edit{{"kv/lease_apply.go", `	m.removePrivateLease(old)
	return now`, `	_ = old
	return now`}},
		},
		{
			Name:  "private-lease-restored-as-ordinary",
			Title: "a node that starts from a snapshot keeps leases that the others remove",
			Edits: []Edit{{"kv/snapshot_lease.go", `t.ttlMillis&^privateTTL, true`, `t.ttlMillis&^privateTTL, false`}},
		},
		{
			Name:  "lease-missing-in-a-snapshot",
			Title: "a restored state lacks its first lease",
			Edits: []Edit{{"kv/snapshot_lease.go", `	m.leases.add(t)
`, `	if before > 0 {
		m.leases.add(t)
	}
`}},
		},
	}
}
