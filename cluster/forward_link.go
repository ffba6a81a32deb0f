package cluster

// forwardDownElections is for how many election timeouts a node stays ready without a link on which
// it can forward writes to the leader.
const forwardDownElections = 6

// forwardLinks tracks whether the driver can forward writes. The readiness check can't show that,
// because ReadIndex uses the connection of the heartbeats.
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
	return f.down[n.role.Leader] && f.downTicks >= forwardDownElections*uint64(n.config.ElectionTicks)
}
