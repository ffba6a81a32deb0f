package cluster

import (
	"go.etcd.io/raft/v3/raftpb"
)

// indexMax bounds the indexes, terms and node ids that are accepted from peers, so that
// incrementing them cannot overflow.
const indexMax = 1 << 62

// isValidMessage reports whether a correct peer of this release could have sent the message to this
// node. A message that passed the transport's checksums and the decoder may still come from a
// faulty or newer release, and raft would trust it.
func isValidMessage(m *raftpb.Message, self uint64) bool {
	if m.GetTo() != self || m.GetFrom() == self || m.GetFrom() == 0 || m.GetIndex() > indexMax ||
		m.GetFrom() > indexMax && !IsSuccessor(m.GetFrom()) || m.GetTerm() > indexMax {
		return false
	}
	switch m.GetType() {
	case MsgHealth:
		return m.GetTerm() == 0
	case raftpb.MsgReadIndex:
		return m.GetTerm() == 0 && len(m.GetEntries()) == 1 // raft sends it without a term
	case raftpb.MsgReadIndexResp:
		return m.GetTerm() > 0 && len(m.GetEntries()) == 1
	case raftpb.MsgHeartbeat, raftpb.MsgHeartbeatResp:
		return m.GetTerm() > 0 && (len(m.GetContext()) == 0 || len(m.GetContext()) == 8)
	case raftpb.MsgApp:
		return m.GetTerm() > 0 && hasConsecutiveEntries(m)
	case raftpb.MsgSnap:
		meta := m.GetSnapshot().GetMetadata()
		return m.GetTerm() > 0 && meta.GetConfState() != nil && meta.GetIndex() <= indexMax &&
			meta.GetTerm() <= m.GetTerm()
	case raftpb.MsgAppResp, raftpb.MsgVote, raftpb.MsgVoteResp, raftpb.MsgPreVote, raftpb.MsgPreVoteResp,
		raftpb.MsgTimeoutNow:
		return m.GetTerm() > 0 // raft treats a message without a term as local, however stale
	}
	return false
}

// hasConsecutiveEntries reports whether an append's entries have consecutive indexes after m.Index,
// known types, and non-decreasing terms up to the leader's.
func hasConsecutiveEntries(m *raftpb.Message) bool {
	index, term := m.GetIndex(), m.GetLogTerm()
	for _, e := range m.GetEntries() {
		index++
		if e.GetIndex() != index || e.GetTerm() < term || e.GetTerm() > m.GetTerm() {
			return false
		}
		if e.GetType() != raftpb.EntryNormal && e.GetType() != raftpb.EntryConfChangeV2 {
			return false
		}
		term = e.GetTerm()
	}
	return true
}
