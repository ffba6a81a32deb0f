package cluster

import (
	"fmt"
	"slices"
)

// This file holds the part of a membership that records replacements; see replacement.go.

// IsBeingReplaced reports whether the member is lost, or is a successor that has not taken its
// predecessor's place yet.
func (m *Member) IsBeingReplaced() bool { return m.Lost || m.isUnfinishedSuccessor() }

func (m *Member) isUnfinishedSuccessor() bool { return m.Predecessor != 0 || m.BecomesVoter }

func (m *Membership) hasReplacements() bool {
	for i := range m.Members {
		if m.Members[i].IsBeingReplaced() {
			return true
		}
	}
	return false
}

// HasUsed reports whether an id is that of a member, or of a former one.
func (m *Membership) HasUsed(id uint64) bool {
	_, member := m.Find(id)
	return member || slices.Contains(m.Removed, id)
}

// checkSuccessor returns why the successor in c cannot be added, or "".
func (m *Membership) checkSuccessor(c *MemberChange, known bool) string {
	predecessor, found := m.FindNode(NodeNumber(c.Member.ID))
	if _, taken := m.FindSuccessor(predecessor.ID); !found || taken {
		return fmt.Sprintf("node %d is no member, or has a successor", NodeNumber(c.Member.ID))
	}
	return m.checkAdd(c, known)
}

// markPredecessor marks the member that a new successor replaces, and returns that successor as a
// member. It inherits the addresses, since the leader has reached it there.
func (m *Membership) markPredecessor(id uint64, instance Instance) Member {
	predecessor, _ := m.FindNode(NodeNumber(id))
	m.Members[m.position(predecessor.ID)].Lost = true
	return Member{
		ID: id, Instance: instance, Learner: true, Peer: predecessor.Peer, HTTP: predecessor.HTTP,
		GRPC: predecessor.GRPC, Predecessor: predecessor.ID,
		BecomesVoter: !predecessor.Learner || predecessor.BecomesVoter,
	}
}

// These flags encode a member's marks.
const (
	markLost = 1 << iota
	markBecomesVoter
	markHasPredecessor
	marksAll = 1<<iota - 1
)

// appendMarks encodes the marks of all members, in one byte each.
func appendMarks(dst []byte, m *Membership) []byte {
	for _, member := range m.Members {
		marks := byte(0)
		if member.Lost {
			marks |= markLost
		}
		if member.BecomesVoter {
			marks |= markBecomesVoter
		}
		if member.Predecessor != 0 {
			marks |= markHasPredecessor
		}
		dst = append(dst, marks)
	}
	return dst
}

// marks is the inverse of appendMarks. A predecessor is the other member with the same number.
func (d *decoder) marks(m *Membership) {
	for i := range m.Members {
		member, marks := &m.Members[i], d.Bounded("marks", marksAll)
		member.Lost, member.BecomesVoter = marks&markLost != 0, marks&markBecomesVoter != 0
		if marks&markHasPredecessor == 0 {
			continue
		}
		for _, other := range m.Members {
			if other.ID != member.ID && NodeNumber(other.ID) == NodeNumber(member.ID) {
				member.Predecessor = other.ID
			}
		}
		if member.Predecessor == 0 {
			d.Fail("a successor without a predecessor")
		}
	}
	if !m.hasReplacements() {
		d.Fail("no marks")
	}
}
