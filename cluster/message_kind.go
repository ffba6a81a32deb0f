package cluster

import (
	"go.etcd.io/raft/v3/raftpb"
)

// MessageKind identifies a message between nodes: one of raft's, or one of Lockstep's own.
// CONTRIBUTING.md has the recipe for a new kind.
type MessageKind uint16

// The kinds of raft's messages have the numbers of their types.
const (
	// MsgUnknown is any message that no node of this release sends.
	MsgUnknown       MessageKind = 0
	MsgApp                       = MessageKind(raftpb.MsgApp)
	MsgAppResp                   = MessageKind(raftpb.MsgAppResp)
	MsgVote                      = MessageKind(raftpb.MsgVote)
	MsgVoteResp                  = MessageKind(raftpb.MsgVoteResp)
	MsgPreVote                   = MessageKind(raftpb.MsgPreVote)
	MsgPreVoteResp               = MessageKind(raftpb.MsgPreVoteResp)
	MsgSnap                      = MessageKind(raftpb.MsgSnap)
	MsgHeartbeat                 = MessageKind(raftpb.MsgHeartbeat)
	MsgHeartbeatResp             = MessageKind(raftpb.MsgHeartbeatResp)
	MsgTimeoutNow                = MessageKind(raftpb.MsgTimeoutNow)
	MsgReadIndex                 = MessageKind(raftpb.MsgReadIndex)
	MsgReadIndexResp             = MessageKind(raftpb.MsgReadIndexResp)
)

// Lockstep's own messages never reach raft. They all have the type ownMessageType, and the first
// byte of their context is the kind minus ownKinds.
const (
	// MsgHealth measures round trips, and reports a node's delays; see message_health.go.
	MsgHealth = ownKinds + 1
	// MsgProgress reports what a node has made durable; see crosscheck.go.
	MsgProgress = ownKinds + 2

	ownKinds MessageKind = 32 // above all of raft's types
	// ownMessageType is a type that raft uses only within a node.
	ownMessageType = raftpb.MsgTransferLeader
)

// Link is the connection that carries a kind of message.
type Link uint8

const (
	BulkLink     Link = iota
	ControlLink       // its messages don't queue after large appends
	SnapshotLink      // only for MsgSnap, which follows the snapshot's file
)

// messageKinds has the name and link of each kind, and the test of what a correct peer sends.
var messageKinds = [...]struct {
	name    string
	link    Link
	isValid func(*raftpb.Message) bool
}{
	MsgUnknown:       {"MsgUnknown", BulkLink, func(*raftpb.Message) bool { return false }},
	MsgApp:           {"MsgApp", BulkLink, isValidAppend},
	MsgAppResp:       {"MsgAppResp", BulkLink, hasTerm},
	MsgVote:          {"MsgVote", ControlLink, hasTerm},
	MsgVoteResp:      {"MsgVoteResp", ControlLink, hasTerm},
	MsgPreVote:       {"MsgPreVote", ControlLink, hasTerm},
	MsgPreVoteResp:   {"MsgPreVoteResp", ControlLink, hasTerm},
	MsgSnap:          {"MsgSnap", SnapshotLink, isValidSnapshot},
	MsgHeartbeat:     {"MsgHeartbeat", ControlLink, isValidHeartbeat},
	MsgHeartbeatResp: {"MsgHeartbeatResp", ControlLink, isValidHeartbeat},
	MsgTimeoutNow:    {"MsgTimeoutNow", ControlLink, hasTerm},
	MsgReadIndex:     {"MsgReadIndex", ControlLink, isValidReadIndex},
	MsgReadIndexResp: {"MsgReadIndexResp", ControlLink, isValidReadIndexResp},
	MsgHealth:        {"MsgHealth", ControlLink, hasNoTerm},
	MsgProgress:      {"MsgProgress", ControlLink, hasNoTerm},
}

// KindOf returns the kind of a message.
func KindOf(m *raftpb.Message) MessageKind {
	k := MessageKind(m.GetType())
	if m.GetType() == ownMessageType && len(m.GetContext()) > 0 {
		k = ownKinds + MessageKind(m.GetContext()[0])
	}
	if int(k) >= len(messageKinds) || messageKinds[k].name == "" {
		return MsgUnknown
	}
	return k
}

func (k MessageKind) String() string { return messageKinds[k].name }

// Link returns the connection that carries messages of this kind.
func (k MessageKind) Link() Link { return messageKinds[k].link }

// IsOwn reports whether the kind is one of Lockstep's own, and not one of raft's.
func (k MessageKind) IsOwn() bool { return k > ownKinds }

// sendOwn sends one of Lockstep's own messages. appendBody appends what follows the kind.
func (n *Node) sendOwn(k MessageKind, to uint64, appendBody func([]byte) []byte) {
	const usualBytes = 48
	n.effects.Messages = append(n.effects.Messages, &raftpb.Message{
		Type: ownMessageType.Enum(), From: new(n.config.ID), To: new(to),
		Context: appendBody(append(make([]byte, 0, usualBytes), byte(k-ownKinds))),
	})
}

// bodyOf returns what follows the kind in one of Lockstep's own messages.
func bodyOf(m *raftpb.Message) []byte { return m.GetContext()[1:] }

// indexMax bounds the indexes, terms and node ids that are accepted from peers, so that
// incrementing them cannot overflow.
const indexMax = 1 << 62

// isValidMessage reports whether a correct peer of this release could have sent the message to this
// node. A message that passed the transport's checksums and the decoder may still come from a
// faulty or newer release, and raft would trust it.
func isValidMessage(m *raftpb.Message, self uint64) bool {
	from := m.GetFrom()
	isFromPeer := from != self && from != 0 && (from <= indexMax || IsSuccessor(from))
	if m.GetTo() != self || !isFromPeer || m.GetIndex() > indexMax || m.GetTerm() > indexMax {
		return false
	}
	return messageKinds[KindOf(m)].isValid(m)
}

// hasTerm is required of most messages, since raft treats one without a term as local, however
// stale it is.
func hasTerm(m *raftpb.Message) bool { return m.GetTerm() > 0 }

func hasNoTerm(m *raftpb.Message) bool { return m.GetTerm() == 0 }

func isValidReadIndex(m *raftpb.Message) bool { return hasNoTerm(m) && len(m.GetEntries()) == 1 }

func isValidReadIndexResp(m *raftpb.Message) bool { return hasTerm(m) && len(m.GetEntries()) == 1 }

func isValidHeartbeat(m *raftpb.Message) bool {
	return hasTerm(m) && (len(m.GetContext()) == 0 || len(m.GetContext()) == 8)
}

func isValidSnapshot(m *raftpb.Message) bool {
	meta := m.GetSnapshot().GetMetadata()
	return hasTerm(m) && meta.GetConfState() != nil && meta.GetIndex() <= indexMax && meta.GetTerm() <= m.GetTerm()
}

// isValidAppend requires that the entries have consecutive indexes after m.Index, known types, and
// non-decreasing terms up to the leader's.
func isValidAppend(m *raftpb.Message) bool {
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
	return hasTerm(m)
}
