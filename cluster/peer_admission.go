package cluster

import "slices"

// Introduction is the identity that a peer presents in its handshake, before any of its messages
// are accepted.
type Introduction struct {
	Node     uint64
	Instance Instance
	// Target is the Instance (the random id of a data directory) that the peer expects this node to
	// have, or zero if the peer does not know it.
	Target Instance
}

// PeerAdmission classifies a connecting peer, and so decides whether its messages are accepted.
type PeerAdmission uint8

// These are the classes of a connecting peer. Only the messages of a KnownPeer or a Guest may be
// accepted.
const (
	// Stranger is a peer about which nothing is known.
	Stranger PeerAdmission = iota
	// KnownPeer is a member.
	KnownPeer
	// Guest is a peer that is not in this node's membership, but knows this node's Instance (the
	// random id of its data directory). It can only have learned that from a newer membership.
	Guest
	// Mistaken is a peer that expects this node's id with another Instance: it knows this node from
	// an earlier data directory.
	Mistaken
	// Replaced is a peer with a member's id but another instance: it has lost its data directory.
	Replaced
	// Expelled is a peer that was removed from the cluster, which is final.
	Expelled
)

// PeerAdmission classifies a connecting peer by comparing the identity that it presents with the
// membership. The argument own is the id of this node's data directory.
func (m *Membership) PeerAdmission(own Instance, peer Introduction) PeerAdmission {
	known, member := m.Find(peer.Node)
	switch {
	case slices.Contains(m.Removed, peer.Node):
		return Expelled
	case member && known.Instance != peer.Instance:
		return Replaced
	case peer.Target != (Instance{}) && peer.Target != own:
		return Mistaken
	case member:
		return KnownPeer
	case peer.Target == own:
		return Guest
	}
	return Stranger
}
