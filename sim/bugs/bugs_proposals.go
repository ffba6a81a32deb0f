package bugs

// proposalBugs are bugs in the replies to proposals.
func proposalBugs() []Bug {
	return []Bug{
		{
			Name:  "reply-by-index",
			Title: "an entry is matched to its request by its place in the log alone, also after another leader has begun",
			// Matching by index is harmless on its own. Each leader starts with an empty entry, and
			// applying it refuses the proposals of earlier terms before another leader's entry can
			// take their index. All entries of the node's own term are its own. The last edit
			// removes that protection.
			Edits: []Edit{
				{"cluster/proposal.go", `	first, last uint64 // sequence numbers, inclusive
`, `	first, last uint64 // sequence numbers, inclusive
	index       uint64 // of the entry; 0 until it is appended
`},
				{"cluster/proposal.go", `// settle sends the reply r for the pending command n.proposals.pending[i], unless that command has
// had a reply.
`, `func (n *Node) placeBatches(entries []*raftpb.Entry) {
	for _, e := range entries {
		for i := range n.proposals.batches {
			if b := &n.proposals.batches[i]; b.index == 0 && b.term == e.GetTerm() && len(e.GetData()) > 0 {
				b.index = e.GetIndex()
				break
			}
		}
	}
}

// settle sends the reply r for the pending command n.proposals.pending[i], unless that command has
// had a reply.
`},
				{"cluster/append.go", `		n.appends.withEntries++
`, `		n.appends.withEntries++
		n.placeBatches(p.entries)
`},
				{"cluster/apply.go", `	if id.Node == n.config.ID && id.Epoch == n.config.Epoch {
		n.settleDone(index, id.Sequence, results, n.machine.TxnResponses())
	}
`, `	for _, b := range n.proposals.batches {
		if b.index == index && id.Sequence != 0 {
			n.settleDone(index, b.first, results, nil)
			break
		}
	}
`},
				{"cluster/apply.go", `	n.settleSuperseded(e.GetTerm())
`, `	if len(e.GetData()) > 0 {
		n.settleSuperseded(e.GetTerm())
	}
`},
			},
		},
		{
			Name:  "reply-of-another-start",
			Title: "an entry is matched to its request by node and number, whichever start of the node proposed it, and a new leader proposes at once",
			// The first edit is harmless on its own. A leader assigns no sequence number before it
			// has applied an entry of its own term, and by then it has applied all entries of its
			// earlier starts, which are of earlier terms. The second edit removes that protection.
			Edits: []Edit{{"cluster/apply.go", `	if id.Node == n.config.ID && id.Epoch == n.config.Epoch {
`, `	if id.Node == n.config.ID && id.Sequence < n.proposals.next {
`}, {"cluster/proposal.go", `	if n.applies.term != n.term {
`, `	if false {
`}},
		},
		{
			Name:  "unknown-told-as-refused",
			Title: "a request whose time is over is reported as refused, though its entry may still be committed",
			Edits: []Edit{{"cluster/proposal.go",
				`		n.settle(i, Reply{Outcome: Unknown, Reason: ReasonExpired, Leader: n.role.Leader})
	}
	n.popSettled()
}
`, `		n.settle(i, Reply{Outcome: Refused, Reason: ReasonExpired, Leader: n.role.Leader})
	}
	n.popSettled()
}
`}},
		},
		{
			Name:  "refused-when-leadership-is-lost",
			Title: "a node that loses the leadership refuses what it proposed, though the next leader may commit it",
			Edits: []Edit{{"cluster/node.go", `	n.refuseQueued(n.notLeaderReason())
`, `	n.refuseQueued(n.notLeaderReason())
	for i := range n.proposals.pending {
		n.settle(i, Reply{Outcome: Refused, Reason: n.notLeaderReason(), Leader: n.role.Leader})
	}
	n.popSettled()
`}},
		},
		{
			Name:  "superseded-too-early",
			Title: "requests of earlier terms are refused as soon as another leader is known",
			Edits: []Edit{{"cluster/node.go", `	n.leaderLease.invalidate()
	n.restartReads()
`, `	n.settleSuperseded(n.term)
	n.leaderLease.invalidate()
	n.restartReads()
`}},
		},
		{
			Name:  "apply-error-skips-entry",
			Title: "a node whose disk is low skips an entry instead of stopping",
			Edits: []Edit{{"cluster/apply.go",
				`		if err := n.machine.Begin(e.GetIndex(), e.GetData(), q.results[:0]); err != nil {
`, `		data := e.GetData()
		if n.diskLow {
			data = nil
		}
		if err := n.machine.Begin(e.GetIndex(), data, q.results[:0]); err != nil {
`}},
		},
		{
			Name:  "full-table-drops-reply",
			Title: "a request that finds the table of pending ones full gets no answer",
			Edits: []Edit{{"cluster/proposal.go", `	if reason := n.admit(c, q.growth); reason != ReasonNone {
		n.refuse(id, reason)
`, `	if reason := n.admit(c, q.growth); reason != ReasonNone {
		if reason != ReasonOverloaded {
			n.refuse(id, reason)
		}
`}},
		},
		{
			Name:  "queued-not-refused",
			Title: "a node that loses the leadership forgets the requests that wait for an entry",
			Edits: []Edit{{"cluster/node.go", `	n.refuseQueued(n.notLeaderReason())
`, `	n.proposals.queue = n.proposals.queue[:0]
`}},
		},
		{
			Name:  "map-order-decides",
			Title: "who takes the leadership over depends on the order of a map",
			Twice: true,
			Edits: []Edit{{"cluster/leader_transfer.go",
				`	n.raw.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) {
		// Raft visits peers in the order of their ids, so the lowest id wins a tie.
		if id != n.config.ID && kind != raft.ProgressTypeLearner && (to == 0 || pr.Match > match) &&
			!n.isPeerInstalling(id) && acceptable(id, pr) {
			to, match = id, pr.Match
		}
	})
`, `	var all map[uint64]tracker.Progress = n.raw.Status().Progress
	for id, pr := range all {
		if id != n.config.ID && !pr.IsLearner && (to == 0 || pr.Match > match) &&
			!n.isPeerInstalling(id) && acceptable(id, pr) {
			to, match = id, pr.Match
		}
	}
`}},
		},
	}
}
