package cluster

// readiness is how a node finds out whether it keeps up. Its own commit index cannot show that: a leader reports it only as far as the
// follower's log reaches, so a node that has just returned looks up to date. A node that does not lead therefore asks its leader by
// ReadIndex, as a linearizable read does, and measures how long it takes until the answer is applied here.
//
//	leader     ready once an entry of its own term is applied, while at most readyLagMax committed entries wait to be applied
//	follower,  ready once an answer was applied within readyTimeoutElections, while another one is at least every
//	learner    readyIntervalElections; both also need a known leader, and an applied entry of its term
//
// It follows that a single node is ready when it has elected itself. Without a quorum no question is answered, and soon no leader is known: no
// node is ready. A node that installs a snapshot is not ready until it has caught up. Releases that don't ask themselves answer all the same.
type readiness struct {
	asked, answered bool
	askedAt         uint64 // in ticks: when it asked first
	round           uint64 // in which it did
	index           uint64 // the answer
	confirmed       bool
	confirmedAt     uint64 // in ticks: when it asked the last question whose answer was applied in time
}

// In election timeouts. A question costs two small messages and a round of heartbeats: a fraction of what an idle cluster sends anyway.
const (
	readyTimeoutElections  = 2
	readyIntervalElections = 4
)

// readyLagMax is how many committed entries a ready leader may have to apply, and how many a learner may lack that is promoted.
const readyLagMax = 1000

func (r *readiness) beginCheck(ticks, round uint64) {
	if !r.asked {
		*r = readiness{asked: true, askedAt: ticks, round: round, confirmed: r.confirmed, confirmedAt: r.confirmedAt}
	}
}

func (r *readiness) setIndex(index uint64) {
	if r.asked && !r.answered {
		r.answered, r.index = true, index
	}
}

// needsReadinessCheck says whether this node has to begin a round though no read waits for one. A question whose round was given up is asked again.
func (n *Node) needsReadinessCheck() bool {
	r := &n.readiness
	if n.role.State == Leader {
		return false
	}
	if r.asked {
		return !r.answered
	}
	return !r.confirmed || n.clock.ticks-r.confirmedAt >= uint64(readyIntervalElections*n.config.ElectionTicks)
}

// confirmReady checks whether the answer is applied.
func (n *Node) confirmReady() {
	r := &n.readiness
	if !r.answered || n.isInstalling() || r.index > n.machine.Applied() {
		return
	}
	if n.clock.ticks-r.askedAt <= uint64(readyTimeoutElections*n.config.ElectionTicks) {
		r.confirmed, r.confirmedAt = true, r.askedAt
	}
	r.asked, r.answered = false, false
}

// isReady reports whether this node serves and keeps up.
func (n *Node) isReady() bool {
	if n.failed != nil || n.isInstalling() || n.role.Leader == 0 || n.applies.term != n.term {
		return false
	}
	if n.role.State == Leader {
		return n.commit-n.machine.Applied() <= readyLagMax
	}
	r := &n.readiness
	return r.confirmed && n.clock.ticks-r.confirmedAt <= uint64((readyIntervalElections+readyTimeoutElections)*n.config.ElectionTicks)
}
