package bugs

import "slices"

// peerBugs are bugs in the protocol between nodes, apart from Raft.
func peerBugs() []Bug { return slices.Concat(forwardBugs(), foundingBugs(), releaseBugs()) }

// forwardBugs are bugs in the queues and codecs of forwarded requests.
func forwardBugs() []Bug {
	return []Bug{
		{
			Name:  "broken-forward-refused",
			Title: "a request whose connection broke after it was sent is refused, and so sent again",
			Edits: []Edit{{"internal/peering/forward_queue.go", `Outcome: cluster.Unknown, Reason: cluster.ReasonConnectionLost})
`, `Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader})
`}},
		},
		{
			Name:  "sent-forward-withdrawn",
			Title: "a request that has left the follower is withdrawn as if it had not",
			Edits: []Edit{{"internal/peering/forward_queue.go", `	if i < 0 {
		return false
`, `	if i < 0 {
		_, open := q.inFlight[id]
		return open
`}},
		},
		{
			Name:  "withdrawn-forward-sent",
			Title: "a withdrawn request stays in the queue, and is sent",
			Edits: []Edit{{"internal/peering/forward_queue.go", `	q.bytes -= len(q.queued[i].frames)
	q.queued = slices.Delete(q.queued, i, i+1)
`, ``}},
		},
		{
			Name:  "withdrawn-forward-keeps-bytes",
			Title: "the bytes of a withdrawn request stay counted, so that an empty queue is overloaded in the end",
			Edits: []Edit{{"internal/peering/forward_queue.go", `	q.bytes -= len(q.queued[i].frames)
`, ``}},
		},
		{
			Name:  "waiting-request-dropped",
			Title: "a turn that reaches its limit of work drops a waiting request, which then waits for its deadline",
			Edits: []Edit{{"cluster/replica/forward.go", `all[i:]...`, `all[i+1:]...`}},
		},
		{
			Name:  "forwarded-reply-without-lease",
			Title: "the reply to a forwarded request lacks the lease and its time to live",
			Edits: []Edit{{"internal/peering/reply_codec.go", `	if r.Result.Lease != 0 || r.Result.TTLMillis != 0 {
`, `	if r.Txn != nil && r.Result.Lease != 0 {
`}},
		},
	}
}

// foundingBugs are bugs in handshakes and in the founding of a cluster. The last two are faults
// that earlier releases have.
func foundingBugs() []Bug {
	return []Bug{
		{
			Name:  "lost-disk-accepted",
			Title: "a node that lost its disk is taken for the one that it was, and votes with an empty log",
			Edits: []Edit{
				{"internal/peering/hello.go", `	default:
		r := OtherInstance(own.Node, theirs.Node)
		r.greeting = theirs
		return r
`, ``},
				{"internal/peering/identity.go", `		return OtherInstance(h.Node, i.own.Node)
`, ``},
				{"internal/peering/identity.go", `	case cluster.KnownPeer:
`, `	case cluster.KnownPeer, cluster.Replaced, cluster.Mistaken:
`},
				{"internal/peering/formation.go", `&& slices.Equal(f.id.met, h.Met)
`, `&& (h.Formed || slices.Equal(f.id.met, h.Met))
`},
			},
		},
		{
			Name:  "formed-before-others-have-met",
			Title: "a founding node forms once it has met all others, whether or not they have met each other",
			Edits: []Edit{{"internal/peering/formation.go", ` && slices.Equal(f.id.met, h.Met)
`, `
`}},
		},
		{
			Name:  "refusal-of-another-is-fatal",
			Title: "a founding node exits when a handshake shows that the other side has lost its directory",
			Edits: []Edit{{"internal/peering/identity.go", `	return r.Node == i.own.Node && (lost || r.Code == RefusedRemoved)
`, `	return lost || r.Code == RefusedRemoved
`}},
		},
		{
			Name:  "founder-waits-for-lost-founder",
			Title: "a founding node never forms if another one is lost after the rest have formed",
			Edits: []Edit{{"internal/peering/formation.go", `		case other.unreachable && (f.peerFormed || f.id.knownAsMember):
			vouched = true
`, ``}},
		},
		{
			Name:  "founder-waits-on-failed-disk",
			Title: "a node whose disk failed while it recorded a founding node neither forms nor exits",
			Edits: []Edit{{"internal/peering/formation.go", `	if err := f.id.store.Err(); err != nil {
		return false, err
	}
`, ``}},
		},
	}
}

// releaseBugs are bugs in the switch to a newer format version.
func releaseBugs() []Bug {
	return []Bug{
		{
			Name:  "switch-ignores-learners",
			Title: "the leader switches to a format version that a learner lacks",
			Edits: []Edit{{"cluster/upgrade.go", `n.Applies(id) < version {
`, `n.Applies(id) < version && !n.isLearner(id) {
`}},
		},
		{
			Name:  "switch-assumes-silent-member",
			Title: "a member that has not reported its format version counts as upgraded",
			Edits: []Edit{{"cluster/upgrade.go", `n.Applies(id) < version {
`, `n.Applies(id) != 0 && n.Applies(id) < version {
`}},
		},
		{
			Name:  "switch-during-member-change",
			Title: "the leader proposes the switch while the addition of a learner is pending",
			Edits: []Edit{{"cluster/upgrade.go", `	if n.proposals.confChangeTerm == n.term {
		return true
	}
`, ``}},
		},
		{
			Name:  "older-release-accepted-after-switch",
			Title: "a handshake does not demand the format version of the state",
			Edits: []Edit{{"internal/peering/hello.go", `Versions{max(h.Commands.Oldest, commandVersions.Oldest), commandVersions.Newest}
`, `commandVersions
`}},
		},
		{
			Name:  "new-command-to-older-leader",
			Title: "a follower forwards a command that the release of its leader cannot decode",
			Edits: []Edit{{"cluster/replica/forward.go", `max(1, r.node.Applies(r.role.Leader)) {
`, `r.node.Applies(r.config.Node) {
`}},
		},
		{
			Name:  "learner-keeps-silent-leader",
			Title: "a learner that is cut off keeps its leader, and refuses commands because of that leader's release",
			Edits: []Edit{{"cluster/tick.go", `	n.forgetSilentLeader()
`, ``}},
		},
	}
}
