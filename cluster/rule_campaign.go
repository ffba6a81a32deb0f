package cluster

// A node that would be a poor leader still votes, but does not campaign: it may have the longest
// log and win. Raft has no call for that, so the node drops its own MsgPreVote.

// mayCampaign reports whether this node may ask for votes now.
func (n *Node) mayCampaign() bool { return n.canLead() && !n.defersCampaign() }

// canLead reports whether this node could serve writes as leader. If not, it also ignores a
// transfer of leadership.
func (n *Node) canLead() bool { return !n.isDiskHung() && !n.isInstalling() && !n.hasJustResigned() }

// defersCampaign reports whether this node lets the other voters campaign first, because it is
// slow or its disk is full. It does so for one election timeout after it has lost its leader.
func (n *Node) defersCampaign() bool {
	hadLeaderLately := n.role.Leader != 0 || n.clock.ticks-n.health.leaderLostAt < uint64(n.config.ElectionTicks)
	return hadLeaderLately && (n.isSlow(n.config.ID) || n.yieldsForFullDisk())
}
