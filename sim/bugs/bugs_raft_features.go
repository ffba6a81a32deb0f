package bugs

// raftFeatureBugs are the bugs in the raft library that raftBugs does not cover: one for each kind
// of mistake in elections, leadership, replication, the unstable log, membership and reads.
func raftFeatureBugs() []Bug {
	engine := func(name, title, file, function, old, now string) Bug {
		return Bug{Name: name, Title: title, Raft: []RaftEdit{{File: file, Func: function, Old: old, New: now}}}
	}
	return []Bug{
		// Votes.
		engine("prevote-without-refusal",
			"a candidate of an earlier term hears nothing instead of a refusal, and stays behind", "raft.go",
			"raft.Step",
			"r.send(&pb.Message{To: m.From, Term: new(r.Term), Type: pb.MsgPreVoteResp.Enum(), Reject: new(true)})",
			""),
		engine("old-leader-not-told", "a leader of an earlier term is not informed of the later term",
			"raft.go", "raft.Step", "r.send(&pb.Message{To: m.From, Type: pb.MsgAppResp.Enum()})", ""),
		engine("refused-prevote-teaches-no-term", "a refusal does not tell a candidate of a later term",
			"raft.go", "raft.Step", "m.GetType() == pb.MsgPreVoteResp && !m.GetReject()",
			"m.GetType() == pb.MsgPreVoteResp"),
		engine("prevote-counted-as-vote", "an answer to a pre-vote counts as a vote",
			"raft.go", "stepCandidate", "case myVoteRespType:", "case myVoteRespType, pb.MsgPreVoteResp:"),
		engine("vote-within-lease", "a node votes though it hears its leader",
			"raft.go", "raft.Step", "!force && inLease", "false && !force && inLease"),
		engine("vote-for-shorter-log-of-term",
			"a vote is given to a candidate whose log ends in the same term and is shorter", "log.go",
			"raftLog.isUpToDate", "their.index >= our.index", "their.index+1 >= our.index"),
		engine("campaign-with-change-pending", "a node campaigns before it has applied a committed change of members",
			"raft.go", "raft.hup", "r.hasUnappliedConfChanges()", "false && r.hasUnappliedConfChanges()"),
		engine("votes-kept-over-campaigns", "a new pre-vote begins with the refusals of the last one",
			"raft.go", "raft.becomePreCandidate", "r.trk.ResetVotes()", ""),
		engine("learner-taken-for-voter", "after a change of term a learner campaigns",
			"raft.go", "raft.reset", "IsLearner: pr.IsLearner,", ""),
		engine("election-timeout-not-random", "all followers wait equally long before they campaign",
			"raft.go", "raft.resetRandomizedElectionTimeout", "globalRand.Intn(r.electionTimeout)",
			"0*globalRand.Intn(r.electionTimeout)"),
		engine("heartbeat-leaves-timer", "a heartbeat does not keep a follower from campaigning",
			"raft.go", "stepFollower", "case pb.MsgHeartbeat:\n\t\tr.electionElapsed = 0", "case pb.MsgHeartbeat:"),
		// Leaders.
		engine("leader-without-quorum-stays", "a leader that hears no quorum still leads",
			"raft.go", "stepLeader", "!r.trk.QuorumActive()", "false"),
		engine("refused-bytes-counted", "a proposal that is refused for its size still counts",
			"raft.go", "raft.increaseUncommittedSize", "return false", "r.uncommittedSize += s\n\t\treturn false"),
		engine("large-entry-refused", "an entry above the limit is refused also when nothing else waits",
			"raft.go", "raft.increaseUncommittedSize", "r.uncommittedSize > 0 && ", ""),
		engine("transfer-never-aborted", "a leader never gives up on the successor that it named",
			"raft.go", "raft.tickHeartbeat", "r.abortLeaderTransfer()", ""),
		engine("transfer-asks-for-permission",
			"a successor that was named begins with a pre-vote, which the others refuse", "raft.go", "stepFollower",
			"r.hup(campaignTransfer)", "r.hup(campaignPreElection)"),
		engine("successor-named-early", "leadership is offered to a node whose log lacks entries",
			"raft.go", "stepLeader", "if pr.Match == r.raftLog.lastIndex() {", "if pr.Match > 0 {"),
		// Log replication.
		engine("late-append-truncates", "a late append removes the entries that came after it",
			"log.go", "raftLog.findConflict", "!l.matchTerm(id)", "!l.matchTerm(id) || id.index > l.committed"),
		engine("snapshot-drops-entries", "a snapshot removes entries behind it that the follower has acknowledged",
			"raft.go", "raft.restore", "if r.raftLog.matchTerm(id) {", "if false && r.raftLog.matchTerm(id) {"),
		engine("conflict-hint-beyond-log", "a follower whose log is short gives no hint where it ends",
			"raft.go", "raft.handleAppendEntries", "min(m.GetIndex(), r.raftLog.lastIndex())", "m.GetIndex()"),
		engine("sent-again-after-each-answer", "each answer has a leader send everything again that is under way",
			"tracker/progress.go", "Progress.MaybeUpdate", "max(pr.Next, n+1)", "n+1"),
		engine("probe-not-repeated", "a lost probe is not sent again",
			"raft.go", "stepLeader", "pr.MsgAppFlowPaused = false", ""),
		engine("inflights-survive-state", "messages count as under way after the follower was found to lack them",
			"tracker/progress.go", "Progress.ResetState", "pr.Inflights.reset()", ""),
		engine("inflight-freed-late", "the last message that was answered still counts as under way",
			"tracker/inflights.go", "Inflights.FreeLE", "if to < in.buffer[idx].index {",
			"if to <= in.buffer[idx].index {"),
		engine("inflight-bytes-leak", "the bytes of answered messages count as under way",
			"tracker/inflights.go", "Inflights.FreeLE", "in.bytes -= bytes", ""),
		engine("gap-in-append", "an append leaves out what did not fit of the durable entries",
			"log.go", "raftLog.slice", "if uint64(len(ents)) < cut-lo {", "if false {"),
		// The unstable log and its writes.
		engine("late-snapshot-report-lost", "the report of a written snapshot is lost if the term has changed",
			"raft.go", "raft.Step", "r.appliedSnap(m.GetSnapshot())\n\t\t\t}\n\t\t} else {", "}\n\t\t} else {"),
		// Raft holds entries that are being written only behind a received snapshot; see
		// reportStable in package cluster.
		seldom(engine("replaced-entries-not-written", "entries that replace others being written are not written",
			"log_unstable.go", "unstable.truncateAndAppend",
			"u.offsetInProgress = min(u.offsetInProgress, fromIndex)", "")),
		// Membership.
		engine("promoted-stays-learner", "a promoted member is still treated as a learner",
			"confchange/confchange.go", "Changer.makeVoter", "pr.IsLearner = false", ""),
		// Reads.
		engine("read-before-own-commit", "a new leader answers reads before it has committed an entry",
			"raft.go", "raft.committedEntryInCurrentTerm", "return ", "return true || "),
		engine("read-at-applied-index", "a leader answers a read with what it has applied, not with what is committed",
			"raft.go", "sendMsgReadIndexResponse", "r.readOnly.addRequest(r.raftLog.committed, m)",
			"r.readOnly.addRequest(r.raftLog.applied, m)"),
		engine("read-answered-again",
			"a new leader answers the reads that waited for its first entry again with each further one", "raft.go",
			"releasePendingReadIndexMessages", "r.pendingReadIndexMessages = nil", ""),
		engine("own-word-not-counted", "a leader does not count itself when it confirms a read",
			"raft.go", "sendMsgReadIndexResponse", "r.readOnly.recvAck(r.id, r.readOnly.heartbeatCtx())", ""),
	}
}

func seldom(b Bug) Bug {
	b.Seldom = true
	return b
}
