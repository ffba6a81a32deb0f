package cluster

import "slices"

// Introduction is the identity that a peer presents in its handshake, before any of its messages
// are accepted.
type Introduction struct {
	Node     uint64
	Instance Instance
	// Target is the instance that the peer expects the listener to be, or zero if it does not know.
	Target Instance
}

// PeerAdmission classifies a connecting peer, and so decides whether its messages are accepted.
type PeerAdmission uint8

// Only the messages of a KnownPeer or a Guest may be accepted.
const (
	// Stranger is a peer about which nothing is known.
	Stranger PeerAdmission = iota
	// KnownPeer is a member.
	KnownPeer
	// Guest is not in this node's membership. But it knows this node's instance, which it can only
	// have learned from a newer membership.
	Guest
	// Mistaken is a peer that expects this node's id with another Instance: it knows this node from
	// an earlier data directory.
	Mistaken
	// Replaced is a peer with a member's id but another instance: it has lost its data directory.
	Replaced
	// Expelled is a peer that was removed from the cluster, which is final.
	Expelled
)

// PeerAdmission classifies a connecting peer by the membership. own is this node's instance.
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
