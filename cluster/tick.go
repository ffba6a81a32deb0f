package cluster

// clock converts the monotonic time of EventTick into raft ticks.
type clock struct {
	started bool
	now     int64 // time of the last EventTick
	// last is the time of the last tick, a multiple of TickNanos after the first.
	last  int64
	ticks uint64 // ticks so far
}

// advance records the time, and reports whether a tick is due. Ticks that were missed during a
// pause or a long Step count as one. A follower must not campaign just because it was paused
// itself, and slow ticks are always safe.
func (c *clock) advance(now, tickNanos int64) bool {
	if !c.started {
		c.started, c.now, c.last = true, now, now
		return false
	}
	c.now = max(c.now, now)
	missed := (c.now - c.last) / tickNanos
	if missed < 1 {
		return false
	}
	c.last += missed * tickNanos
	c.ticks++
	return true
}

// onTick handles EventTick. If a tick is due, it ticks raft and runs all timers.
func (n *Node) onTick(now, wall int64) {
	n.leaderLease.clockFresh, n.leaderLease.lastTick = true, clockReading{now, wall}
	if !n.clock.advance(now, n.config.TickNanos) {
		return
	}
	n.peers.now = n.clock.ticks
	n.noteActiveMembers()
	n.raw.Tick()
	n.forgetSilentLeader()
	n.campaignIfDue()
	n.leaderLease.onTick(n.clock.ticks, n.config.ElectionTicks)
	n.expireProposals()
	n.refuseIfOverloaded()
	n.timeLinks()
	n.expireReads()
	n.retryReads()
	n.settleTransfer()
	n.writeCommitIfIdle()
	n.probeDiskDuringSnapshot()
	n.assertDiskTested()
	n.resignIfDiskHangs()
	n.resignIfStalled()
	n.forwardLink.onTick(n.role.Leader != 0, n.isForwardLinkDown())
	n.checkHealth()
	n.sendReports()
	n.proposeTimeIfDue()
	n.advanceReplacements()
	n.maintenance.onTick(n.machine.Applied())
	n.assertTimers()
}
