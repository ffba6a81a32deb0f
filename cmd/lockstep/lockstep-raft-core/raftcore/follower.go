package raftcore

import "go.etcd.io/raft/v3/raftpb"

func (n *member) onVote(m *raftpb.Message) {
	r := n.library.requestVote(m)
	n.enterTerm(r.term)
	if r.accepted {
		n.vote = m.GetFrom()
	}
	response := n.newMessage(raftpb.MsgVoteResp, m.GetFrom())
	response.Reject = new(!r.accepted)
	n.save(nil, response)
}

// follows takes the library's reply to a leader's message, and reports whether that leader is the
// current one. An earlier one gets a response with the current term.
func (n *member) follows(m *raftpb.Message, r reply) bool {
	n.enterTerm(r.term)
	if r.term != m.GetTerm() {
		n.save(nil, n.newAcknowledgement(m.GetFrom(), 0))
		return false
	}
	n.leader = m.GetFrom()
	return true
}

func (n *member) onAppend(m *raftpb.Message) {
	r := n.library.appendEntries(m)
	switch {
	case !n.follows(m, r):
	case r.accepted:
		added := m.GetEntries()
		for len(added) > 0 && n.journal.termAt(added[0].GetIndex()) == added[0].GetTerm() {
			added = added[1:]
		}
		n.save(added, n.newAcknowledgement(n.leader, lastIndex(m)))
	case m.GetIndex() < n.journal.base():
		// Guard backward-hint: the library would send this leader even further back. Committed
		// entries match those of every leader.
		n.save(nil, n.newAcknowledgement(n.leader, n.commit))
	default:
		rejection := n.newAcknowledgement(n.leader, m.GetIndex())
		rejection.Reject, rejection.RejectHint, rejection.LogTerm = new(true), &r.conflictIndex, &r.conflictTerm
		n.save(nil, rejection)
	}
}

// onHeartbeat resets the library's election timer, and passes on the commit index. This node has
// acknowledged that index to this leader, so their entries match.
func (n *member) onHeartbeat(m *raftpb.Message) {
	index := max(m.GetCommit(), n.journal.base())
	r := n.library.appendEntries(commitNotice(m, index, n.journal.termAt(index)))
	if n.follows(m, r) {
		response := n.newMessage(raftpb.MsgHeartbeatResp, n.leader)
		response.Context = m.GetContext()
		n.send(response)
	}
}

func (n *member) onSnapshot(m *raftpb.Message) {
	meta := m.GetSnapshot().GetMetadata()
	index, term := meta.GetIndex(), meta.GetTerm()
	if index <= n.commit || n.journal.termAt(index) == term {
		// The node's log would drop the entries after the snapshot, which may be acknowledged.
		n.onAppend(commitNotice(m, index, term))
		return
	}
	if n.follows(m, n.library.installSnapshot(m)) {
		n.saveSnapshot(m.GetSnapshot(), n.newAcknowledgement(n.leader, index))
	}
}

// commitNotice returns an empty append by the sender of m, which commits the given entry.
func commitNotice(m *raftpb.Message, index, term uint64) *raftpb.Message {
	return &raftpb.Message{From: m.From, Term: m.Term, Index: &index, LogTerm: &term, Commit: &index}
}

func (n *member) newAcknowledgement(to, index uint64) *raftpb.Message {
	m := n.newMessage(raftpb.MsgAppResp, to)
	m.Index = &index
	return m
}
