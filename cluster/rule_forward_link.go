package cluster

// forwardLinkTimer times for how long the driver has been unable to forward writes. The readiness
// check can't show that, because ReadIndex uses the connection of the heartbeats. Without a link to
// the leader, a node stays ready for as long as a stalled leader waits at first.
type forwardLinkTimer struct {
	// downTicks counts the ticks with a leader since the link to a leader was last up. An election
	// neither adds to it nor resets it, and so does not change the node's readiness afterwards.
	downTicks uint64
}

// onTick counts a tick. down says that the link to the leader is down.
func (f *forwardLinkTimer) onTick(hasLeader, down bool) {
	if down {
		f.downTicks++
	} else if hasLeader {
		f.downTicks = 0
	}
}

func (n *Node) isForwardLinkDown() bool { return n.peers.peer(n.role.Leader).forwardLinkDown }

// CannotForward returns Status.CannotForward, without the cost of a Status.
func (n *Node) CannotForward() bool {
	return n.isForwardLinkDown() && n.forwardLink.downTicks >= n.initialPatienceTicks()
}
