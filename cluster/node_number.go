package cluster

import "encoding/binary"

// A node has a number, which its configuration, its certificate and all output use, and an id,
// which raft uses. They are equal until the node is replaced. Raft must never see a voter that has
// forgotten its promises, so each successor gets an id that was never used:
//
//	8 bits   successorTag, which puts the id above NodeIDMax
//	24 bits  the start of the successor's random Instance
//	32 bits  the node's number
//
// So a successor knows its id before it contacts the cluster, and an id is translated to its number
// without a membership.
const (
	successorTag = 0x4c
	// ReplaceableNumberMax is the highest number of a node that can be replaced under that number.
	ReplaceableNumberMax = 1<<32 - 1
)

// SuccessorID returns the id of the directory with the given instance that replaces an earlier
// directory of a node. number must be at most ReplaceableNumberMax.
func SuccessorID(number uint64, instance Instance) uint64 {
	return successorTag<<56 | uint64(binary.BigEndian.Uint32(instance[:])>>8)<<32 | number
}

// IsSuccessor reports whether id is a result of SuccessorID.
func IsSuccessor(id uint64) bool { return id>>56 == successorTag }

// NodeNumber returns the number of the node with the given id. It returns a number unchanged.
func NodeNumber(id uint64) uint64 {
	if IsSuccessor(id) {
		return id & ReplaceableNumberMax
	}
	return id
}

// FindNode returns the member that holds a node's number, and whether there is one. During a
// replacement that is the predecessor, until it is removed.
func (m *Membership) FindNode(number uint64) (Member, bool) {
	for _, member := range m.Members {
		if member.Predecessor == 0 && (member.ID == number || NodeNumber(member.ID) == number) {
			return member, true
		}
	}
	return Member{}, false
}

// FindSuccessor returns the learner that replaces the member with the given id, and whether there
// is one.
func (m *Membership) FindSuccessor(id uint64) (Member, bool) {
	for _, member := range m.Members {
		if member.Predecessor == id && id != 0 {
			return member, true
		}
	}
	return Member{}, false
}

// idOf returns the id of the member that holds a number, or the number if no member does.
func (m *Membership) idOf(number uint64) uint64 {
	if member, ok := m.FindNode(number); ok {
		return member.ID
	}
	return number
}
