package cluster

import "slices"

// campaignStaggerTicks lie between the campaigns of two successors, so that they do not split the vote.
const campaignStaggerTicks = 2

// onPeerExited handles the end of a peer's process, which a closed port shows. If that peer led, its followers don't wait for the election timeout. They
// forget the leader, since a follower with a leader gives no vote (raft's check-quorum), and campaign one after the other, in the order of their ids.
// A false report costs at most an election. With lease reads nothing happens: the followers have promised to wait.
func (n *Node) onPeerExited(peer uint64) {
	voters := n.conf.GetVoters()
	if n.config.LeaseReads || n.role.State != Follower || n.role.Leader != peer || !slices.Contains(voters, n.config.ID) {
		return
	}
	_ = n.raw.ForgetLeader()
	before := uint64(0)
	for _, id := range voters {
		if id < n.config.ID && id != peer {
			before++
		}
	}
	n.campaignAt = n.clock.ticks + 1 + campaignStaggerTicks*before
}

// campaignIfDue campaigns when it is this node's turn and no node leads yet.
func (n *Node) campaignIfDue() {
	if n.campaignAt == 0 || n.clock.ticks < n.campaignAt {
		return
	}
	n.campaignAt = 0
	if n.role.State == Follower && n.role.Leader == 0 {
		_ = n.raw.Campaign()
	}
}
