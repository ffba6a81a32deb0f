package cluster

import "github.com/lockstepdb/lockstep/kv"

// Room is the former name of QueueLimit.
//
// Deprecated: Use QueueLimit.
func Room(c *kv.Command, limit int) int { return QueueLimit(c, limit) }

// Standing is the former name of PeerAdmission.
//
// Deprecated: Use PeerAdmission.
type Standing = PeerAdmission

// Standing is the former name of Membership.PeerAdmission.
//
// Deprecated: Use Membership.PeerAdmission.
func (m *Membership) Standing(own Instance, peer Introduction) PeerAdmission {
	return m.PeerAdmission(own, peer)
}
