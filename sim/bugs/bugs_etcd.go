package bugs

// etcdBugs are bugs in the translation of etcd's API.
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
	}
}
