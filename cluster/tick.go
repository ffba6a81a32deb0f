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

// onTick handles EventTick. If a tick is due, it ticks raft and runs all timers. The groups must
// run in this order, for the reasons that they state. The package comment has a table of the rules.
func (n *Node) onTick(now, wall int64) {
	n.leaderLease.clockFresh, n.leaderLease.lastTick = true, clockReading{now, wall}
	if !n.clock.advance(now, n.config.TickNanos) {
		return
	}
	// The table of peers comes first, because all rules read it. It must note the active members
	// before raft's tick, which may clear that record.
	n.peers.onTick(n.clock.ticks, n.commit)
	n.noteActiveMembers()

	// Raft may now end this node's leadership or give up a transfer. n.role shows that only after
	// the next Ready, so the rules that end a leadership ask isLeader.
	n.raw.Tick()
	n.forgetSilentLeader()
	n.campaignIfDue()
	n.leaderLease.onTick(n.clock.ticks, n.config.ElectionTicks)

	// Requests expire before they are triaged or retried, so that no work is spent on them. A
	// transfer that is over ends before a rule may begin another.
	n.expireProposals()
	n.refuseIfOverloaded()
	n.timeLinks()
	n.expireReads()
	n.retryReads()
	n.settleTransfer()

	// These writes need an idle disk. The commit index comes first, since it tests the disk too.
	n.writeCommitIfIdle()
	n.probeDiskDuringSnapshot()
	n.assertDiskTested()

	// The first rule that begins a transfer wins: a hung disk, and within checkHealth a full disk,
	// and then slowness. A stalled leader steps down regardless, before it would try the last two.
	n.resignIfDiskHangs()
	n.resignIfStalled()
	n.checkHealth()

	// No other timer depends on these two.
	n.forwardLink.onTick(n.role.Leader != 0, n.isForwardLinkDown())
	n.sendReports()

	// The leader's own entries come last. A transferee needs the entire log, so none is proposed
	// once a transfer has begun.
	n.proposeTimeIfDue()
	n.advanceReplacements()
	n.maintenance.onTick(n.machine.Applied())
	n.assertTimers()
}
