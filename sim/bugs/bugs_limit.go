package bugs

// limitBugs are bugs that need a limit to be reached: a full node of the B-tree, a short history, a
// step or a chunk that ends in the middle of something.
func limitBugs() []Bug {
	return []Bug{
		// Earlier releases had the next three, and also floor-ends-connected-watches. Their
		// reference model shared the rules for the history, so the edits change it too.
		{
			Name:  "unchanged-key-cannot-resume",
			Title: "a watch of one key can't resume after the history has passed it, though the key is unchanged",
			Edits: []Edit{{"cluster/watch/watcher.go", `len(w.request.End) > 0 ||`, `len(w.request.End) >= 0 ||`}},
		},
		{
			Name:  "quiet-time-ends-watches",
			Title: "the history expires by age however small it is, so that a watch can't resume after a quiet time",
			Edits: []Edit{
				{"kv/mvcc_compaction.go", `		ageless = m.limits.HistoryBytes
`, ``},
				{"sim/internal/model/history.go", `bytes-oldest.bytes < s.Limits.HistoryBytes`, `false`},
			},
		},
		{
			Name:  "newest-revision-compacted",
			Title: "automatic compaction reaches the newest revision, so that a watch from a read's revision fails",
			Edits: []Edit{
				{"kv/mvcc_compaction.go", `m.compact(min(floor, m.highestFloor()))`, `m.compact(floor)`},
				{"sim/internal/model/history.go", `s.Version >= 4 && oldest.revision == state.Revision`, `false`},
			},
		},
		{
			Name:  "leaf-split-under-a-snapshot",
			Title: "a full leaf is split in place, though a snapshot is reading it",
			Edits: []Edit{{"kv/mvcc_btree.go", `	left := &b.children[at]
	t.copyOnWrite(left)
`, `	left := &b.children[at]
`}},
		},
		{
			Name:  "merged-leaf-counts-deleted-keys",
			Title: "two leaves are merged without the right one's marks of deleted keys",
			Edits: []Edit{{"kv/mvcc_btree.go", `		l.tombstones |= r.tombstones << l.n
`, ``}},
		},
		{
			Name:  "defragmentation-drops-the-lease",
			Title: "defragmentation copies a version that shares its value, without its lease",
			Edits: []Edit{{"kv/mvcc_defrag.go", `		v = newVersion(v.header(), v.key(), v.value())
`, `		h := versionHeader{createRevision: v.createRevision, modRevision: v.modRevision, version: v.version()}
		v = newVersion(h, v.key(), v.value())
`}},
		},
		{
			Name:  "expired-request-key-found",
			Title: "an expired request key stays in the index, so that a later request gets its result",
			Edits: []Edit{{"kv/session_request_keys.go", `		delete(t.byKey, r.key)
`, ``}},
		},
		{
			Name:  "lease-ends-in-parts",
			Title: "the keys of a lease that takes several steps to delete disappear step by step",
			Edits: []Edit{{"kv/lease_apply.go", `keys.count > 0 && m.meter.exhausted() {
`, `keys.count > 0 && m.meter.exhausted() {
			m.commit(e.revision)
`}},
		},
		{
			Name:  "lease-keys-overlap",
			Title: "the two halves of a lease's list of keys share their memory after a split",
			Edits: []Edit{{"kv/lease_table.go", `slices.Clone(numbers[half:])`, `numbers[half:]`}},
		},
		{
			Name:  "value-across-chunks",
			Title: "a restore keeps the start of a value in its chunk, whose buffer is reused for the rest",
			Edits: []Edit{{"kv/snapshot_restore_items.go",
				`append(append(r.partialData[:0], key...), part...)`, `c.data[c.at-len(part)-len(key):]`}},
		},
		{
			Name:  "snapshot-checksum-ignored",
			Title: "a restore trusts the chunks' checksums, and ignores that of the complete snapshot",
			Edits: []Edit{{"kv/snapshot_restore.go",
				`return r.errorAt(c.at, "checksum of the complete snapshot is wrong")`, `return nil`}},
		},
		{
			Name:  "import-renews-leases",
			Title: "an imported lease gets its entire time to live again",
			Edits: []Edit{{"kv/import.go", `expiryMillis: l.RemainingMillis`, `expiryMillis: l.TTLMillis`}},
		},
		{
			Name:  "watch-resumes-on-another-cluster",
			Title: "a node resumes a watch that has seen revisions that its cluster has not reached",
			Edits: []Edit{{"cluster/watch/resume.go",
				`if r.Seen > newest {`, `if r.Seen > newest && r.Source.Node != 0 {`}},
		},
		{
			Name:  "hub-sends-half-a-revision",
			Title: "the hub sends what it has at the end of a step, in the middle of a revision",
			Edits: []Edit{{"cluster/watch/hub.go",
				`		case !last && w.batch`, `		case !last && n == 0 && w.batch`}},
		},
	}
}
