package cluster

import "slices"

// campaignStaggerTicks separates the campaigns of two followers, so that they do not split the
// vote.
const campaignStaggerTicks = 2

// onPeerExited handles the exit of a peer's process, which the driver detects by its closed port.
// If that peer was the leader, its followers do not wait for the election timeout. They forget the
// leader, because with raft's check-quorum a follower that has a leader grants no vote. Then they
// campaign one after the other, in the order of their ids, except that slow nodes come last. A
// false report costs at most one election. With LeaseReads this does nothing, because the followers
// have promised to wait for the leader lease.
// If peer is 0, a follower that has no leader campaigns.
func (n *Node) onPeerExited(peer uint64) {
	voters := n.conf.GetVoters()
	if n.config.LeaseReads || n.role.State != Follower || n.role.Leader != peer ||
		!slices.Contains(voters, n.config.ID) {
		return
	}
	_ = n.raw.ForgetLeader()
	before, slow := uint64(0), n.isSlow(n.config.ID)
	for _, id := range voters {
		if id != peer && (slow && !n.isSlow(id) || slow == n.isSlow(id) && id < n.config.ID) {
			before++
		}
	}
	n.campaignAt = n.clock.ticks + 1 + campaignStaggerTicks*before
}

// campaignIfDue starts the campaign that onPeerExited has scheduled, unless a leader is known by
// then.
func (n *Node) campaignIfDue() {
	if n.campaignAt == 0 || n.clock.ticks < n.campaignAt {
		return
	}
	n.campaignAt = 0
	if n.role.State == Follower && n.role.Leader == 0 {
		_ = n.raw.Campaign()
	}
}
