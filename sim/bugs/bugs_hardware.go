package bugs

// hardwareBugs are bugs in the handling of disks that lose synced data or hang, and of clocks that
// freeze.
func hardwareBugs() []Bug {
	return []Bug{
		{
			Name:  "commit-beyond-log-ignored",
			Title: "a node that lost acknowledged entries drops the heartbeats that show it, and stays",
			Edits: []Edit{{"cluster/node.go", `		} else {
			n.onCommitBeyondLog(m.GetCommit())
		}
`, `		}
`}},
		},
		{
			Name:  "seal-missing",
			Title: "a log is synced on a graceful stop and after a quiet moment, but no seal is written",
			Edits: []Edit{{"cluster/storage/seal.go", `	s.encodeRecord(record{hardState: l.state.hard})
	if err := s.flushAndSync(true); err != nil {
		return err
	}
`, ``}},
		},
		{
			Name:  "seal-proves-nothing",
			Title: "recovery takes a frame that only repeats the hard state for no proof that what is before it was durable",
			Edits: []Edit{{"cluster/storage/segment_scanner.go", `		if h.durable > t.end {
`, `		if h.durable > t.end && h.parts != partHardState {
`}},
		},
		{
			Name:  "hanging-leader-stays",
			Title: "a leader whose disk does not answer leads on, and no write is done",
			Edits: []Edit{{"cluster/tick.go", `	n.resignIfDiskHangs()
`, ``}},
		},
		{
			Name:  "behind-taken-for-hanging",
			Title: "a leader whose disk does not answer waits for a node that can get no snapshot from it",
			Edits: []Edit{{"cluster/disk_hang.go", ` || pr.Next < first`, ` || pr.Next < min(first, 0)`}},
		},
		{
			Name:  "lease-over-a-pause",
			Title: "a lease depends on the monotonic clock alone, which stood still while the virtual machine was paused",
			Edits: []Edit{{"cluster/leader_lease.go",
				`	return l.clockFresh && now < l.until && l.lastTick.driftSince(l.leaseStart) <= l.driftMax
`, `	return l.clockFresh && now < l.until
`}},
		},
	}
}
