package bugs

// snapshotBugs are bugs in the contents and the installation of snapshots.
func snapshotBugs() []Bug {
	return []Bug{
		{
			Name:  "snapshot-without-sessions",
			Title: "a snapshot lacks the session table",
			Edits: []Edit{{"kv/snapshot.go", `	sessions := m.sessions.capture()
`, `	sessions := sessionsCapture{oldest: -1, lastID: m.sessions.lastID}
`}},
		},
		{
			Name:  "snapshot-without-results",
			Title: "a snapshot keeps the sessions, but not what their requests came to",
			Edits: []Edit{{"kv/snapshot.go", `		next.outcomes(func(*storedResult) { count++ })
`, ``}, {"kv/snapshot.go", `	s.outcomes(func(o *storedResult) {
		dst`, `	(&session{floor: s.floor}).outcomes(func(o *storedResult) {
		dst`}},
		},
		{
			Name:  "snapshot-without-revision",
			Title: "a restored machine counts revisions from 0 again",
			Edits: []Edit{{"kv/snapshot_restore.go", `	m.revision.Store(r.header.revision)
`, ``}},
		},
		{
			Name:  "snapshot-while-writing",
			Title: "a snapshot takes the new value of a key that is overwritten while it is read",
			Edits: []Edit{{"kv/snapshot_versions.go", `	if v.modRevision > sv.revision {
`, `	if v.modRevision > sv.revision && v.createRevision == v.modRevision {
`}},
		},
		{
			Name:  "session-shared-with-snapshot",
			Title: "the results that a snapshot is reading change under it",
			Edits: []Edit{{"kv/session.go", `	if t.captured && s.ringCapture != t.captures {
`, `	if t.captured && s.ringCapture > t.captures {
`}},
		},
		{
			Name:  "snapshot-keeps-membership",
			Title: "a received snapshot replaces the data, but not the membership",
			Edits: []Edit{{"cluster/snapshot_install.go", `	n.members, n.conf = members, conf
	n.log.resetTo(mark, conf)
`, `	members = n.members
	n.log.resetTo(mark, conf)
`}},
		},
		{
			Name:  "skipped-requests-refused",
			Title: "requests among the entries that a snapshot skips are reported as refused",
			Edits: []Edit{{"cluster/proposal.go",
				`		n.settle(i, Reply{Outcome: Unknown, Reason: reason, Leader: n.role.Leader})
`, `		n.settle(i, Reply{Outcome: Refused, Reason: ReasonSuperseded, Leader: n.role.Leader})
`}},
		},
	}
}
