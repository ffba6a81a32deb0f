package cluster

import "go.etcd.io/raft/v3/raftpb"

// leaderLease lets a leader answer reads by its own clock. It is our own, and stricter than raft's ReadOnlyLeaseBased, which
// ends only when check-quorum notices, up to two election timeouts late.
//
// Why it holds:
//
//   - A node that answered a heartbeat gives no vote for ElectionTicks ticks (voteHoldOff), and restarts its own election timer. Raft's check-quorum
//     does almost the same. But a message of a higher term, such as a late refusal of a pre-vote, makes raft forget the leader, so the node counts itself.
//   - At least ElectionTicks-2 whole ticks pass: the first tick may come at once, and the second early if the first was late.
//   - A quorum answered heartbeats that were sent after the round began. So no other leader is elected within that time after the round's
//     start, measured on the followers' clocks. LeaseDriftNanos is subtracted for how far those may run ahead of this one.
//   - A follower that restarts forgets that it answered. With lease reads on it gives no vote for an election timeout (restartHoldOff).
//   - A transfer skips the hold-off: there is no lease in a term in which one was tried. A conf change may move the quorum, and voids the lease.
//
// Ticks and ElectionTicks must be the same on all nodes.
//
// The clock includes the time in which the machine is suspended. A paused virtual machine may lose that time. The node notices it when the wall clock
// is corrected: it then has advanced by more than the monotonic one.
type leaderLease struct {
	until          int64  // the lease is valid before this time
	clockFresh     bool   // a Tick event came with this Step: its time is later than the reads'
	disabledTerm   uint64 // a transfer was tried in this term
	restartHoldOff bool
	voteHoldOff    uint64 // in ticks: no vote before, since a heartbeat was answered

	lastTick   clockReading // of the last Tick event
	roundStart clockReading // when the last round began
	leaseStart clockReading // when the round began that the lease rests on
	driftMax   int64        // by how much the clocks may diverge since then
}

// clockReading is a time on the monotonic clock and on the wall clock, in nanoseconds. wall is 0 where it is not known.
type clockReading struct{ now, wall int64 }

// driftSince returns by how much more or less time has passed on the one clock than on the other since an earlier moment.
func (m clockReading) driftSince(since clockReading) int64 {
	if m.wall == 0 || since.wall == 0 {
		return 0
	}
	d := m.wall - since.wall - (m.now - since.now)
	return max(d, -d)
}

// leaderLeaseNanos is how long a lease lasts from the begin of its round.
func (c *Config) leaderLeaseNanos() int64 {
	return int64(c.ElectionTicks-2)*c.TickNanos - c.LeaseDriftNanos
}

// isValid says whether reads that were received before now may be answered. Without a fresh time the answer is no: the
// process may have been paused since the last one.
func (l *leaderLease) isValid(now int64) bool {
	return l.clockFresh && now < l.until && l.lastTick.driftSince(l.leaseStart) <= l.driftMax
}

// extend begins a lease at the begin of a confirmed round.
func (l *leaderLease) extend(start int64, c *Config, term uint64) {
	if c.LeaseReads && l.disabledTerm != term {
		l.until, l.leaseStart = max(l.until, start+c.leaderLeaseNanos()), l.roundStart
	}
}

func (l *leaderLease) invalidate() { l.until = 0 }

// disableForTerm voids the lease for the rest of the term.
func (l *leaderLease) disableForTerm(term uint64) {
	l.until = 0
	l.disabledTerm = term
}

// campaignTransfer is the context of a vote request that comes from a transfer (raft's CampaignType of that name).
const campaignTransfer = "CampaignTransfer"

// mayVote says whether a request for a vote may be looked at.
func (l *leaderLease) mayVote(m *raftpb.Message, ticks uint64) bool {
	if l.restartHoldOff {
		return false
	}
	return ticks >= l.voteHoldOff || string(m.GetContext()) == campaignTransfer
}

// onHeartbeat starts the vote hold-off that another node's lease relies on.
func (n *Node) onHeartbeat(m *raftpb.Message) {
	if n.config.LeaseReads && m.GetTerm() >= n.term {
		n.leaderLease.voteHoldOff = n.clock.ticks + uint64(n.config.ElectionTicks)
	}
}

// onTick ends a restarted node's silence.
func (l *leaderLease) onTick(ticks uint64, electionTicks int) {
	if ticks >= uint64(electionTicks) {
		l.restartHoldOff = false
	}
}
