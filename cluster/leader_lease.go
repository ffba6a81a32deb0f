package cluster

import "go.etcd.io/raft/v3/raftpb"

// leaderLease lets a leader serve linearizable reads by its own clock, without a ReadIndex round.
// It is stricter than raft's ReadOnlyLeaseBased, which ends only when check-quorum notices a lost
// quorum, up to two election timeouts late.
//
// Why it is safe:
//
//   - A node that answered a heartbeat grants no vote for ElectionTicks ticks (voteHoldOff), and
//     restarts its own election timer. Raft's check-quorum does almost the same. But a message of a
//     higher term, such as a late rejection of a pre-vote, makes raft forget the leader, so the
//     node counts these ticks itself.
//   - Those ticks last at least ElectionTicks-2 full intervals: the first tick may come at once,
//     and the second comes early if the first was late.
//   - A quorum answered heartbeats that were sent after the ReadIndex round began. So no other
//     leader is elected within that time after the round's start, measured on the followers'
//     clocks. LeaseDriftNanos is subtracted to allow for those clocks running faster than the
//     leader's.
//   - A follower that restarts forgets that it answered. With LeaseReads it therefore grants no
//     vote for an election timeout after a restart (restartHoldOff).
//   - A membership change may move the quorum, so it invalidates the leader lease.
//
// A leader transfer bypasses both hold-offs: the transferee campaigns at once, and voters answer
// it, even if they have just restarted. However late the MsgTimeoutNow of a term T arrives, it
// causes one such campaign, for the term T+1. That breaks no leader lease:
//
//   - The leader of T gave up its leader lease for the rest of T before it sent the message.
//   - The leader leases of earlier terms had ended when the leader of T was elected.
//   - The leader of a term after T has the durable votes of a quorum in that term. So the
//     transferee, unless it is that leader, can no longer win T+1 or commit in it.
//
// None of this depends on what a voter remembers of heartbeats, so a restart does not affect it.
//
// TickNanos and ElectionTicks must be the same on all nodes.
//
// The monotonic clock includes the time in which the host is suspended, but a paused virtual
// machine may lose that time. The node detects this when the wall clock is corrected, because the
// wall clock has then advanced further than the monotonic one.
type leaderLease struct {
	until int64 // the leader lease is valid before this time
	// clockFresh is true if this Step had an EventTick, whose time was taken after the Step's read
	// requests arrived.
	clockFresh   bool
	disabledTerm uint64 // a leader transfer was attempted in this term
	// restartHoldOff is true while a node that has just restarted votes only in a leader transfer.
	restartHoldOff bool
	voteHoldOff    uint64 // grant no vote before this tick: a heartbeat was answered

	lastTick   clockReading // time of the last EventTick
	roundStart clockReading // when the last ReadIndex round began
	// leaseStart is when the ReadIndex round began that last renewed the leader lease.
	leaseStart clockReading
	// driftMax is how many nanoseconds the monotonic and the wall clock may drift apart after
	// leaseStart before the leader lease becomes invalid.
	driftMax int64
}

// clockReading is one time on both the monotonic clock and the wall clock, in nanoseconds. wall is
// 0 if it is not known.
type clockReading struct{ now, wall int64 }

// driftSince returns the absolute difference between the times that the two clocks have measured
// since an earlier reading.
func (c clockReading) driftSince(since clockReading) int64 {
	if c.wall == 0 || since.wall == 0 {
		return 0
	}
	d := c.wall - since.wall - (c.now - since.now)
	return max(d, -d)
}

// leaderLeaseNanos returns how long a leader lease lasts, from the start of its ReadIndex round.
func (c *Config) leaderLeaseNanos() int64 {
	return int64(c.ElectionTicks-2)*c.TickNanos - c.LeaseDriftNanos
}

// isValid reports whether the leader lease holds at the time now, so that reads that arrived before
// then may be served locally. It is false unless this Step had an EventTick, because the process
// may have been paused since an earlier one. It is also false if the monotonic and the wall clock
// have drifted apart.
func (l *leaderLease) isValid(now int64) bool {
	return l.clockFresh && now < l.until && l.lastTick.driftSince(l.leaseStart) <= l.driftMax
}

// extend renews the leader lease after a quorum has confirmed a ReadIndex round. The argument start
// is the time at which that round began. It does nothing without Config.LeaseReads, or if a leader
// transfer was attempted in term.
func (l *leaderLease) extend(start int64, c *Config, term uint64) {
	if c.LeaseReads && l.disabledTerm != term {
		l.until, l.leaseStart = max(l.until, start+c.leaderLeaseNanos()), l.roundStart
	}
}

func (l *leaderLease) invalidate() { l.until = 0 }

// disableForTerm invalidates the leader lease, and prevents a new one in this term.
func (l *leaderLease) disableForTerm(term uint64) {
	l.until = 0
	l.disabledTerm = term
}

// campaignTransfer is the context of a vote request caused by a leader transfer. It is raft's
// CampaignType of the same name.
const campaignTransfer = "CampaignTransfer"

// mayVote reports whether the vote request m may be passed to raft, or must be dropped to protect a
// leader lease. ticks is the node's current tick count.
func (l *leaderLease) mayVote(m *raftpb.Message, ticks uint64) bool {
	return !l.restartHoldOff && ticks >= l.voteHoldOff || string(m.GetContext()) == campaignTransfer
}

// onHeartbeat makes this node withhold its vote for an election timeout after a heartbeat, if
// LeaseReads is set. The sender's leader lease relies on that.
func (n *Node) onHeartbeat(m *raftpb.Message) {
	if n.config.LeaseReads && m.GetTerm() >= n.term {
		n.leaderLease.voteHoldOff = n.clock.ticks + uint64(n.config.ElectionTicks)
	}
}

// onTick allows a restarted node to vote again once ticks, the count since its start, has reached
// one election timeout.
func (l *leaderLease) onTick(ticks uint64, electionTicks int) {
	if ticks >= uint64(electionTicks) {
		l.restartHoldOff = false
	}
}
