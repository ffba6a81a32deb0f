package bugs

// mvccBugs are bugs in reads at a revision, in the MVCC history, and in its compaction.
func mvccBugs() []Bug {
	return []Bug{
		{
			Name:  "range-torn",
			Title: "a range takes what a transaction has written so far, which is not visible yet",
			Edits: []Edit{{"kv/range_scan.go", `		case v.modRevision > c.result.Revision:
`, `		case v.modRevision > c.result.Revision && c.request.Revision != 0:
`}},
		},
		{
			Name:  "page-at-moved-revision",
			Title: "the next page of a range shows keys as they are now, not as of the first page",
			Edits: []Edit{{"kv/range_scan.go", `		case v.modRevision > c.result.Revision:
`, `		case v.modRevision > max(c.result.Revision, s.revision.Load()):
`}},
		},
		{
			Name:  "count-of-now",
			Title: "the next page of a range says that there is more by the number of keys of now",
			Edits: []Edit{{"kv/range_scan.go", `		if now == nil || now.modRevision <= c.result.Revision {
`, `		if now == nil || now.modRevision <= max(c.result.Revision, c.view.revision) {
`}},
		},
		{
			Name:  "floor-waits-for-snapshot",
			Title: "the oldest readable revision stays where it is while the node writes a snapshot, so that nodes differ",
			Edits: []Edit{{"kv/apply.go", `	if m.version > 1 {
		m.autoCompact(`, `	if m.version > 1 && m.snapshot == nil {
		m.autoCompact(`}},
		},
		{
			Name:  "floor-lost-in-restore",
			Title: "a node that starts from a snapshot can't read the history in it",
			Edits: []Edit{{"kv/snapshot_restore.go", `	m.revision.Store(r.header.revision)
`, `	m.revision.Store(r.header.revision)
	if r.version > 1 {
		m.compact(r.header.revision)
	}
`}},
		},
		{
			Name:  "deleted-key-reappears",
			Title: "a key that was deleted is in ranges again from when its deletion is compacted until its memory is freed",
			Edits: []Edit{{"kv/range_scan.go", `case v.deleted() ||`, `case v.deleted() && v.modRevision > s.compacted() ||`},
				{"kv/range_scan.go", `skipDeleted: !c.deletes}`, `skipDeleted: false}`}},
		},
		{
			Name:  "new-key-buried",
			Title: "a key that was created again disappears when the deletion before that is compacted",
			Edits: []Edit{{"kv/mvcc_store.go", `	if at.newest != deleted {
`, `	if at.newest == nil {
`}},
		},
		{
			Name:  "snapshot-pin-ignored",
			Title: "a key that is deleted while a snapshot is written is missing there",
			Edits: []Edit{{"kv/mvcc_store.go", `	if s.snapshot != nil {
		s.snapshot.versions.save(`, `	if s.snapshot != nil && !now.deleted() {
		s.snapshot.versions.save(`}},
		},
		{
			Name:  "snapshot-history-freed",
			Title: "what is compacted while a snapshot is written is freed before the snapshot has it",
			Edits: []Edit{{"kv/mvcc_store.go", `		if s.snapshot == nil || h.begin >= s.snapshot.history.end {
`, `		if s.snapshot == nil || h.begin >= s.snapshot.history.begin {
`}},
		},
	}
}
