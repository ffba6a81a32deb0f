package cluster

// forwardLinks tracks whether the driver can forward writes. The readiness check can't show that,
// because ReadIndex uses the connection of the heartbeats. Without a link to the leader, a node
// stays ready for as long as a stalled leader waits at first.
type forwardLinks struct {
	down map[uint64]bool // by peer; never iterated
	// downTicks counts the ticks with a leader since the link to a leader was last up. An election
	// neither adds to it nor resets it, and so does not change the node's readiness afterwards.
	downTicks uint64
}

// onTick counts a tick. leader is the node's leader, or 0.
func (f *forwardLinks) onTick(leader uint64) {
	if f.down[leader] {
		f.downTicks++
	} else if leader != 0 {
		f.downTicks = 0
	}
}

// CannotForward returns Status.CannotForward, without the cost of a Status.
func (n *Node) CannotForward() bool {
	f := &n.forwardLinks
	return f.down[n.role.Leader] && f.downTicks >= n.initialPatienceTicks()
}
