package bugs

// sessionBugs are bugs in the store and the client that break exactly-once writes.
func sessionBugs() []Bug {
	return []Bug{
		{
			Name:  "retry-applied-twice",
			Title: "a put without a condition is not looked up among the results of its session",
			Edits: []Edit{{"kv/apply_command.go", `	if known := s.outcome(c.Sequence); known != nil {
`, `	if known := s.outcome(c.Sequence); known != nil && (c.Kind != Put || c.Condition != Always) {
`}},
		},
		{
			Name:  "failed-condition-not-kept",
			Title: "a condition that failed is evaluated anew when the request is repeated",
			Edits: []Edit{{"kv/apply_command.go", `	if known := s.outcome(c.Sequence); known != nil {
`, `	if known := s.outcome(c.Sequence); known != nil && known.status == OK {
`}},
		},
		{
			Name:  "result-lost-when-ring-grows",
			Title: "a session's oldest result is lost when there is room for more",
			Edits: []Edit{{"kv/session.go", `		if o := &s.ring[i]; o.sequence >= s.floor {
`, `		if o := &s.ring[i]; o.sequence > s.floor {
`}},
		},
		{
			Name:  "acknowledged-applied-again",
			Title: "a number that was acknowledged, or given up, is taken once more",
			Edits: []Edit{{"kv/apply_command.go", `	case c.Sequence < s.floor:
		return m.result(SequenceAcknowledged)
`, `	case c.Sequence < s.floor:
		return m.write(c, hash)
`}},
		},
		{
			Name:  "sessions-evicted-by-ticks",
			Title: "each node ends idle sessions by its own ticks",
			Edits: []Edit{
				{"cluster/tick.go", `	n.expireProposals()
`, `	if n.clock.ticks%100 == 0 {
		n.machine.ExpireSession()
	}
	n.expireProposals()
`},
				{"kv/machine.go", `// Applied returns the index of the last applied entry. Safe for concurrent use.
`, `// ExpireSession ends the session that was not used for longest.
func (m *Machine) ExpireSession() {
	if m.sessions.count > 0 {
		m.sessions.close(m.sessions.oldest)
	}
}

// Applied returns the index of the last applied entry. Safe for concurrent use.
`},
			},
		},
		{
			Name:  "evicted-by-map-order",
			Title: "which session is evicted depends on the order of a map",
			Edits: []Edit{{"kv/session.go", `		t.close(t.oldest)
`, `		for _, entry := range t.byID {
			t.close(entry)
			break
		}
`}},
		},
		{
			Name:  "session-opened-twice",
			Title: "a session that is opened again under its nonce is another one",
			Edits: []Edit{{"kv/session.go", `	if entry, ok := t.byNonce[nonce]; ok {
`, `	if entry, ok := t.byNonce[nonce]; ok && t.entries[entry].floor > 1 {
`}},
		},
		{
			Name:  "retry-under-new-number",
			Title: "a client that sends a write again gives it a new number",
			Edits: []Edit{
				{"cluster/client/policy/policy.go", `	return op.sequence == 0 || op.session != c.session.id
`, `	return op.sequence == 0 || op.state == stateWaiting || op.session != c.session.id
`},
				{"cluster/client/policy/policy.go", `	if op.sequence != 0 && op.unknown {
`, `	if op.sequence != 0 && op.unknown && op.session != c.session.id {
`},
			},
		},
		{
			Name:  "refusal-after-unknown",
			Title: "a client reports a write as refused when its last attempt was, though an earlier one may have had an effect",
			Edits: []Edit{{"cluster/client/policy/answer.go", `		op.markRefused(a.Reason)
`, `		op.unknown = false
		op.markRefused(a.Reason)
`}},
		},
		{
			Name:  "unknown-sent-again",
			Title: "a client without a session sends a write again whose outcome it does not know",
			Edits: []Edit{{"cluster/client/policy/answer.go",
				`	case a.isUnknown() && op.mayWrite() && op.sequence == 0 && !op.Repeatable:
`, `	case a.isUnknown() && op.mayWrite() && op.sequence == 0 && !op.Repeatable && a.Reason != ReasonNoAnswer:
`}},
		},
		{
			Name:  "renewed-after-unknown",
			Title: "a client whose session has expired sends a write again under a new one, though it may have had its effect",
			Edits: []Edit{{"cluster/client/policy/answer.go", `	if op.unknown {
		return c.stop(op, a.Reason)
	}
	if op.renewed {
`, `	if op.renewed {
`}},
		},
		{
			Name:  "acknowledged-too-early",
			Title: "a client acknowledges one number more than it has results for",
			Edits: []Edit{{"cluster/client/policy/policy.go", `		d.Acknowledged = c.session.floor
`, `		d.Acknowledged = min(c.session.floor+1, op.sequence)
`}},
		},
	}
}
