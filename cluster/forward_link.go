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

// set handles EventForwardLink.
func (f *forwardLinks) set(peer uint64, down bool) {
	switch {
	case !down:
		delete(f.down, peer)
	case f.down == nil:
		f.down = map[uint64]bool{peer: true}
	default:
		f.down[peer] = true
	}
}

// onTick counts a tick. leader is the node's leader, or 0.
func (f *forwardLinks) onTick(leader uint64) {
	if f.down[leader] {
		f.downTicks++
	} else if leader != 0 {
		f.downTicks = 0
	}
}

// cannotForward returns Status.CannotForward.
func (n *Node) cannotForward() bool {
	f := &n.forwardLinks
	return f.down[n.role.Leader] && f.downTicks >= forwardDownElections*uint64(n.config.ElectionTicks)
}
