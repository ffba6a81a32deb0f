package bugs

// logBugs are bugs in the log's contents after a restart, after a compaction, and in memory.
func logBugs() []Bug {
	return []Bug{
		{
			Name:  "vote-forgotten",
			Title: "a restarted node does not tell raft whom it voted for",
			Edits: []Edit{
				{"cluster/log_cache.go", `Term: new(hs.Term), Vote: new(hs.Vote), Commit: new(hs.Commit)`,
					`Term: new(hs.Term), Commit: new(hs.Commit)`},
			},
		},
		{
			Name:  "vote-not-recovered",
			Title: "recovery returns the term without the vote",
			Edits: []Edit{{"cluster/storage/recovery.go", `	h := r.state.hard
`, `	h := cluster.HardState{Term: r.state.hard.Term, Commit: r.state.hard.Commit}
`}},
		},
		{
			Name:  "old-suffix-recovered",
			Title: "recovery puts entries in their places and never cuts what stood behind those that were replaced",
			Edits: []Edit{
				{"cluster/storage/load_entries.go", `	replaced := false
	for len(list) > 0 && list[len(list)-1].first >= n.first {
		list, replaced = list[:len(list)-1], true
	}
`, `	replaced := false
`},
				{"cluster/storage/load_entries.go", `			top.last, replaced = n.first-1, true
`, `			replaced = true
`},
				{"cluster/storage/load_entries.go",
					`		if n := len(l.entries); n > 0 && l.entries[n-1].GetIndex()+1 != e.index {
			reason = fmt.Sprintf("entry %d follows entry %d, on second reading", e.index, l.entries[n-1].GetIndex())
			return false
		}
`, `		if len(l.entries) > 0 {
			if at := e.index - l.entries[0].GetIndex(); at < uint64(len(l.entries)) {
				l.entries[at] = l.copyEntry(e)
				return true
			}
		}
`},
				{"cluster/storage/load_entries.go", `l.entries[n-1].GetIndex() != r.state.last.index ||`,
					`l.entries[n-1].GetIndex() < r.state.last.index ||`},
			},
		},
		{
			Name:  "old-suffix-in-memory",
			Title: "entries that replace others leave those behind them in the tail in memory",
			Edits: []Edit{{"cluster/log_cache.go", `	for _, e := range c.entries[kept:] {
		c.bytes -= uint64(len(e.GetData()))
	}
	c.entries = append(c.entries[:kept], entries...) // overwriting is safe: raft has only copies
`, `	replaced := c.entries[kept:min(uint64(len(c.entries)), kept+uint64(len(entries)))]
	for _, e := range replaced {
		c.bytes -= uint64(len(e.GetData()))
	}
	n := copy(replaced, entries)
	c.entries = append(c.entries, entries[n:]...)
`}},
		},
		{
			Name:  "compacted-before-snapshot",
			Title: "the log is compacted as soon as a snapshot is begun",
			Edits: []Edit{
				{"cluster/snapshot.go", `	s.since = snapshotTrigger{}
`, `	s.since = snapshotTrigger{}
	n.effects.Compact = mark.Index
`},
				{"cluster/storage/compact.go", `	if index > newest.mark.Index {
`, `	if index > newest.mark.Index && len(s.writing) == 0 {
`},
			},
		},
		{
			Name:  "mark-not-durable",
			Title: "the log's segments go before the snapshot mark that makes them void is durable",
			Edits: []Edit{
				{"cluster/append.go", `Sync: true}`,
					`Sync: p.hardState.Term != n.appends.written.Term || p.hardState.Vote != n.appends.written.Vote || len(p.entries) > 0}`},
				{"cluster/storage/log.go", `	l.applyRecord(r)
`, `	l.applyRecord(r)
	if r.mark.Index != 0 {
		s.mu.Lock()
		invalidateEntries(s.segments)
		s.durableState = l.state
		s.mu.Unlock()
	}
`},
			},
		},
		{
			Name:  "tail-trimmed-too-far",
			Title: "entries leave memory once they are committed, though they are not applied",
			Edits: []Edit{{"cluster/log_retention.go", `min(n.applies.ackedIndex, `, `min(n.commit, `}},
		},
		{
			Name:  "applied-index-kept",
			Title: "a restarted node takes its commit index for applied, though its data is the snapshot's",
			Edits: []Edit{
				{"cluster/node.go", `c.raftConfig(log, r.Snapshot.Index)`, `c.raftConfig(log, log.hardState.Commit)`},
				{"cluster/apply.go", `	if e.GetIndex() != n.machine.Applied()+1 {
`, `	if e.GetIndex() <= n.machine.Applied() {
`},
			},
		},
		{
			Name:  "appends-reordered",
			Title: "of the appends that are written together, those with entries come last",
			Edits: []Edit{{"cluster/storage/log.go", `	for i := range appends {
		sync = sync || appends[i].Sync
		if err := s.bufferAppend(&appends[i]); err != nil {
			return false, s.fail(err)
		}
	}
`, `	for _, last := range []bool{false, true} {
		for i := range appends {
			if last != (len(appends[i].Entries) > 0) {
				continue
			}
			sync = sync || appends[i].Sync
			if err := s.bufferAppend(&appends[i]); err != nil {
				return false, s.fail(err)
			}
		}
	}
`}},
		},
	}
}
