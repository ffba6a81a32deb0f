package bugs

// pastBugs are bugs that Lockstep once had. Each reverts its fix.
func pastBugs() []Bug {
	return []Bug{
		{
			Name:  "removal-undone",
			Title: "a start removes a segment, and a loss of power brings it back, before a hole",
			Edits: []Edit{{"cluster/storage/recovery.go", `	return syncDir(s.fs, path.Join(s.dir, logDir))
}
`, `	return nil
}
`}},
		},
		{
			Name:  "received-snapshot-not-held",
			Title: "newer snapshots drive the file of one out whose mark is about to be written",
			Edits: []Edit{{"cluster/storage/snapshot.go", `		if f == added || slices.Contains(s.held, f.mark) {
`, `		if f == added {
`}},
		},
		{
			Name:  "hold-leaked",
			Title: "the file of a snapshot that arrived twice and was taken once is held permanently, and no other is received any more",
			Edits: []Edit{{"cluster/storage/snapshot.go",
				`	s.held = slices.DeleteFunc(s.held, func(m cluster.SnapshotMark) bool { return m == mark })
`, `	if i := slices.Index(s.held, mark); i >= 0 {
		s.held = slices.Delete(s.held, i, i+1)
	}
`}},
		},
		{
			Name:  "snapshot-place-taken",
			Title: "a snapshot whose last bytes found no room is given up, and none of the same mark can ever be written",
			Edits: []Edit{{"cluster/storage/snapshot.go", `	if err := w.finishFile(); err != nil {
		w.Abort()
`, `	if err := w.finishFile(); err != nil {
`}},
		},
		{
			Name:  "failed-disk-outlived",
			Title: "a node whose disk failed while it wrote a snapshot keeps running, and can never take another",
			// In production, package host checks the store after a failed snapshot.
			Edits: []Edit{{"sim/node_snapshot.go", `	return p.survive(p.store.Err())
`, `	return !p.disk.powerLost || p.survive(p.store.Err())
`}},
		},
		{
			Name:  "leader-removes-itself",
			Title: "a leader of two commits its own removal, and the other one needs its vote to learn of it",
			Edits: []Edit{{"cluster/membership.go", `	case c.Kind == Remove && c.Member.ID == n.config.ID:
`, `	case c.Kind == Remove && c.Member.ID == 0:
`}, {"cluster/proposal.go", `	if n.applies.term != n.term {
`, `	if false {
`}},
		},
		{
			Name:  "own-removal-buried",
			Title: "a new leader of two adds to its log behind its own removal, and the other one is never elected",
			Edits: []Edit{{"cluster/proposal.go", `	if n.applies.term != n.term {
`, `	if false {
`}},
		},
		{
			Name:  "removal-forgotten",
			Title: "who is left of two forgets in a crash that the other one is gone, and waits for its vote",
			Edits: []Edit{
				{"cluster/apply.go", `e.GetType() == raftpb.EntryConfChangeV2 && !n.ensureCommitDurable(e.GetIndex())`,
					`false`},
			},
		},
		{
			Name:  "removed-with-the-longer-log",
			Title: "one of two voters gets entries behind its own removal, and the other one, which lost them, needs its vote",
			Edits: []Edit{
				{"cluster/proposal.go", `p.confChangeTerm == n.term && p.confChangeBlocks || !n.canPropose()`,
					`!n.canPropose()`},
			},
		},
		{
			Name:  "replaced-entries-believed",
			Title: "a node whose disk lost the last writes commits the entries that they had replaced",
			Edits: []Edit{{"cluster/node.go", `m = n.clampCommit(m)`, ``}},
		},
		{
			Name:  "old-change-to-new-members",
			Title: "a change of members that still waited is made once more to those of a received snapshot",
			Edits: []Edit{{"cluster/apply.go", `	q.blocked = n.appends.snapshots > 0 || n.isInstalling()
`, `	q.blocked = false
`}},
		},
		{
			Name:  "session-dead-after-refusals",
			Title: "a session does not outlive more refused writes in a row than its window holds",
			Edits: []Edit{{"kv/apply_command.go", `	s.floor = max(s.floor, c.Acknowledged)
`, `	if c.Acknowledged > s.floor+window {
		return m.result(Invalid)
	}
	s.floor = max(s.floor, c.Acknowledged)
`}},
		},
	}
}
