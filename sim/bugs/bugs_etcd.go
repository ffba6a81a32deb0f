package bugs

// etcdBugs are bugs in the translation of etcd's API, and in its Lock and Election services.
func etcdBugs() []Bug {
	return []Bug{
		{
			Name:  "etcd-unknown-as-refused",
			Title: "a write whose outcome is unknown gets an error after which etcd's clients may send it again",
			Edits: []Edit{{"cluster/etcd/errors.go", `func Error(err error) error {
`, `func Error(err error) error {
	if reasonOf(err) == outcome.ReasonOutcomeUnknown {
		return rpctypes.ErrGRPCNoLeader
	}
`}},
		},
		{
			Name:  "etcd-txn-reads-locally",
			Title: "a transaction that only reads is evaluated without asking a quorum",
			Edits: []Edit{
				{"cluster/etcd/kv.go", `s.evaluateReadOnly(ctx, t, serializable,`,
					`s.evaluateReadOnly(ctx, t, serializable || reads,`},
			},
		},
		{
			Name:  "etcd-watch-resumes-late",
			Title: "the start revision of a watch is taken for one of the store, which is one lower",
			Edits: []Edit{{"cluster/etcd/watch_stream.go", `max(q.StartRevision-1, 1)`, `q.StartRevision`}},
		},
		{
			Name:  "etcd-limit-before-filter",
			Title: "a range with a revision filter is cut at its limit before it is filtered",
			Edits: []Edit{{"cluster/etcd/range_options.go",
				`if hasRevisionFilter(q) || q.Limit <= 0 {`,
				`if q.Limit <= 0 {`}},
		},
		{
			Name:  "etcd-put-drops-ignore-lease",
			Title: "a put with ignore_lease and without prev_kv detaches the key from its lease",
			Edits: []Edit{{"cluster/etcd/kv.go",
				`KeepLease: q.IgnoreLease,`,
				`KeepLease: false,`}},
		},
		{
			Name:  "etcd-empty-delete-counts",
			Title: "in a transaction, a delete of nothing gives the responses after it the new revision",
			Edits: []Edit{{"cluster/etcd/txn.go",
				`o.changedSoFar = o.changedSoFar || r.Deleted > 0`,
				`o.changedSoFar = true`}},
		},
		{
			Name:  "etcd-stream-moves-on",
			Title: "each message of a RangeStream is read at the newest revision",
			Edits: []Edit{{"cluster/etcd/read.go",
				`last.header, last.count, rest.Revision = s.readHeader(q, &result), result.Count, result.Revision`,
				`last.header, last.count = s.readHeader(q, &result), result.Count`}},
		},
		{
			Name:  "etcd-own-write-unseen",
			Title: "a serializable read at a follower misses a write that this follower has acknowledged",
			Edits: []Edit{{"cluster/etcd/node.go",
				`s.noteAcknowledged(reply.Result.Revision)`,
				`s.noteAcknowledged(0)`}},
		},
		{
			Name:  "etcd-fragment-unmarked",
			Title: "the fragments of a watch response are not marked, so that each seems complete",
			Edits: []Edit{{"cluster/etcd/watch_state.go",
				`Fragment: n < len(changes),`,
				`Fragment: false,`}},
		},
		{
			Name:  "etcd-lock-jumps-queue",
			Title: "a waiter takes the lock once the key before its own is deleted, though older keys remain",
			Edits: []Edit{{"cluster/etcd/lock_queue.go",
				`predecessor, revision, err = w.findPredecessor(ctx)`,
				`_, revision, err = w.findPredecessor(ctx)
			predecessor = nil`}},
		},
		{
			Name:  "etcd-lock-misses-unlock",
			Title: "a waiter watches the key before its own from now on, not from the revision that it read",
			Edits: []Edit{{"cluster/etcd/lock_queue.go",
				`Key: predecessor, From: revision + 1,`,
				`Key: predecessor,`}},
		},
		{
			Name:  "etcd-cancel-frees-lock",
			Title: "a canceled call of Lock deletes its key, though a later call with that lease has the lock",
			Edits: []Edit{{"cluster/etcd/lock_queue.go",
				`Target: kv.CompareModRevision, Relation: kv.Equal, Number: w.written`,
				`Target: kv.CompareCreateRevision, Relation: kv.Equal, Number: w.created`}},
		},
		{
			Name:  "etcd-proclaim-deposes",
			Title: "an election's leader is the key that was written first, not the one created first",
			Edits: []Edit{{"cluster/etcd/election.go",
				`queue.Items[i].CreateRevision < leader.CreateRevision`,
				`queue.Items[i].ModRevision < leader.ModRevision`}},
		},
	}
}
