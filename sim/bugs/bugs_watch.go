package bugs

// watchBugs are bugs in the delivery and the resumption of watches.
func watchBugs() []Bug {
	return []Bug{
		{
			Name:  "progress-before-changes",
			Title: "a batch of a watcher that is behind says how far the others are",
			Edits: []Edit{{"cluster/watch/hub.go",
				`func (h *Hub) send(w *watcher) { h.sends = append(h.sends, Send{w.id, w.takeBatch()}) }
`, `func (h *Hub) send(w *watcher) {
	b := w.takeBatch()
	b.Revision = max(b.Revision, h.completeRevision)
	h.sends = append(h.sends, Send{w.id, b})
}
`}},
		},
		{
			Name:  "compaction-drops-a-delete",
			Title: "a delete that is just above the floor of the history is taken for forgotten",
			Edits: []Edit{{"kv/mvcc_changes.go", `		if r.current.modRevision > r.after {
`, `		if r.current.modRevision > r.after && (!r.current.deleted() || r.current.modRevision > r.machine.compacted()+1) {
`}},
		},
		{
			Name:  "future-watch-gets-old-changes",
			Title: "a watch from a revision that does not exist yet gets the changes before it",
			Edits: []Edit{{"cluster/watch/hub.go", `h.tip.Revision() < w.from || `, ``}},
		},
		{
			Name:  "watch-below-the-floor-misses-a-change",
			Title: "a watch of one key resumes below the floor, though the key has changed since",
			Edits: []Edit{{"kv/mvcc_changes.go", `v.modRevision > from || `, ``}},
		},
		{
			Name:  "floor-ends-connected-watches",
			Title: "the store forgets changes below the floor that the hub has not read yet",
			Edits: []Edit{{"kv/mvcc_changes.go", `m.watchRevision.Store(after)`, `m.watchRevision.Store(^uint64(0))`}},
		},
		{
			Name:  "resumed-watch-skips-a-change",
			Title: "a client whose stream broke within a revision continues with the next one",
			Edits: []Edit{{"cluster/client/policy/watch.go", `	w.seen = 0
	return w.next
`, `	w.seen = 0
	if w.delivered > 0 {
		w.next, w.delivered = w.next+1, 0
	}
	return w.next
`}},
		},
		{
			Name:  "resumed-watch-repeats-a-change",
			Title: "a client whose stream broke within a revision gets what it had of it once more",
			Edits: []Edit{{"cluster/client/policy/watch.go", `			old++
`, ``}},
		},
	}
}
