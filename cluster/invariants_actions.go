package cluster

import (
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// assertTimers checks that a tick has left nothing undone that is due.
func (n *Node) assertTimers() {
	if !invariant.Enabled() {
		return
	}
	c, a, t, now := &n.config, &n.appends, &n.transfer, n.clock.ticks
	election, hung := uint64(c.ElectionTicks), n.isDiskHung()
	n.assertCounters()
	invariant.Assert(!n.reads.round.active || now-n.reads.round.tick < uint64(c.ReadRetryTicks),
		"the ReadIndex round of tick %d is retried in time (tick %d)", n.reads.round.tick, now)
	invariant.Assert(!t.active && !t.waiting || now < t.deadline, "a transfer ends by tick %d", t.deadline)
	invariant.Assert(n.campaignAt == 0 || now < n.campaignAt, "a campaign starts at tick %d", n.campaignAt)
	invariant.Assert(!n.leaderLease.restartHoldOff || now < election, "a restarted node votes again (tick %d)", now)
	invariant.Assert(int64(now-n.evidence.reportedAt)*c.TickNanos < reportNanos, "peers get reports (tick %d)", now)
	invariant.Assert(!hung || n.role.State == Leader || n.proposals.open == 0,
		"a deposed leader whose disk hangs keeps no writes waiting (%d)", n.proposals.open)
	invariant.Assert(len(n.triedTransferees) == 0 || hung && len(n.triedTransferees) <= hangTransfersMax,
		"the %d attempts to resign are bounded, and count only while the disk hangs", len(n.triedTransferees))
	if n.role.Leader != 0 && n.role.State != Leader && now-n.leaderHeardAt >= silentLeaderElections*election {
		invariant.Assert(n.raw.BasicStatus().Lead != n.role.Leader, "silent leader %d is forgotten", n.role.Leader)
	}
	if len(a.pending) == 0 && int64(now-a.since)*c.TickNanos >= commitWriteIdleNanos {
		invariant.Assert(a.written.Commit >= n.commit, "an idle log has the commit index %d", n.commit)
	}
	if c.MemoryLimit != 0 && !n.isInstalling() && (n.nearMemoryLimit() || n.overMemoryLimit()) {
		_, transient := n.machine.HeldBytes()
		passes := transient > 0 || n.proposals.queuedBytes > 0 || n.machine.Defragmenting()
		used := n.estimatedBytes() + n.heap.excess
		invariant.Assert(n.nearMemoryLimit() && (n.snapshots.saving != nil || passes && used >= n.percentOfMemory(50)),
			"puts pause first, and only for a shortage (%d of %d bytes) that passes (%t)", used, c.MemoryLimit, passes)
	}
	if !c.IgnoreSlowNodes && (n.clock.last-n.health.intervalStart)%c.intervalNanos() == 0 {
		n.assertHealth()
	}
}

func (n *Node) assertDiskTested() {
	idle := len(n.appends.pending) == 0 && n.clock.ticks-n.appends.since >= uint64(n.config.ElectionTicks)
	if invariant.Enabled() && idle && n.isLeader() {
		n.raw.WithProgress(func(id uint64, _ raft.ProgressType, pr tracker.Progress) {
			waits := pr.State == tracker.StateSnapshot || pr.Next <= n.log.offset && n.snapshots.saving != nil
			invariant.Assert(!waits || !pr.RecentActive, "a leader tests its disk while %d waits for a snapshot", id)
		})
	}
}

// assertHealth checks the measurements and the report at the end of an interval.
func (n *Node) assertHealth() {
	h, s := &n.health, &n.health.shedding
	invariant.Assert(h.intervalStart == n.clock.last && h.commit == n.commit && s.requests == 0 && !s.crowded,
		"a new interval starts at %d", n.clock.last)
	invariant.Equal(len(h.peers), len(h.own.links), "exactly the other members are measured")
	for _, w := range h.ownWindows() {
		invariant.Assert(!w.sampled && w.current == 0, "a delay (%d) counts for its own interval", w.current)
		invariant.Assert(w.excuse == nil || s.excuseAge <= excuseIntervalsMax && s.calmIntervals <= recentIntervals,
			"an excuse ends with its age (%d) or with the load (%d intervals ago)", s.excuseAge, s.calmIntervals)
	}
	for i := range h.peers {
		p := &h.peers[i]
		invariant.Assert(p.reportAge > 0 && (p.report == nil || p.reportAge <= reportIntervals),
			"the report of %d ages (%d intervals), and expires", p.id, p.reportAge)
		invariant.Equal(p.echo.epoch, 0, "each peer gets its echo with the report")
	}
	invariant.Assert((s.stage == notShedding) == (s.intervals == 0) && s.intervals <= sheddingIntervalsMax &&
		(s.intervals == 0 || n.role.State == Leader), "only a leader sheds load, and briefly (%d)", s.intervals)
	invariant.Assert(!h.own.fit || !n.diskLow && !n.isDiskHung() && !n.isInstalling() && !n.nearMemoryLimit(),
		"a node reports that it is fit only if it could accept puts")
	invariant.Equal(h.fullDisk.roomIntervals == 0, n.diskLow, "the intervals with room on the disk are counted")
	invariant.Assert(h.fullDisk.waitedIntervals == 0 || n.diskLow && n.role.State == Leader,
		"only a leader with a full disk waits (%d intervals) to hand over", h.fullDisk.waitedIntervals)
}

// assertAdmitted checks the command that has just been queued.
func (n *Node) assertAdmitted(q *queuedProposal) {
	if !invariant.Enabled() {
		return
	}
	ahead, data := n.proposals.queuedBytes-q.memory(), n.machine.DataBytes()+n.proposals.growth
	invariant.Assert(ahead < QueueLimit(q.command, n.config.PendingBytesMax) && !n.transfer.active,
		"a command is queued only if there is room (%d bytes are used) and no transfer", ahead)
	invariant.Assert(q.cost.Puts == 0 || !n.diskLow && data <= cmp.Or(n.config.DataBytesMax, data),
		"a put is queued only with disk space, and within the quota (%d of %d bytes)", data, n.config.DataBytesMax)
}

// assertMayPropose checks that the leader may propose an entry, with these commands of clients.
func (n *Node) assertMayPropose(commands []queuedProposal) {
	if !invariant.Enabled() {
		return
	}
	c, p := &n.config, &n.proposals
	invariant.Assert(n.role.State == Leader && n.applies.term == n.term && !n.transfer.active,
		"only a leader proposes that has applied an entry (term %d) of its term %d, and stays", n.applies.term, n.term)
	invariant.Assert(p.largeDelete.term != n.term && (p.confChangeTerm != n.term || !p.confChangeBlocks),
		"no entry follows a pending large delete, or removal from an even number of voters")
	invariant.Assert(max(len(p.inflight), n.appends.withEntries) < c.AppendsInflightMax,
		"%d batches and %d appends in flight leave room for another", len(p.inflight), n.appends.withEntries)
	bytes, work, ranges := 0, 0, 0
	for _, q := range commands {
		bytes, work, ranges = bytes+q.bytes, work+q.cost.Work(), ranges+q.cost.Ranges
	}
	fits := len(commands) <= c.EntryCommandsMax && bytes <= c.EntryBytesMax &&
		work <= n.knobs.EntryWork.Or(entryWorkMax) && ranges <= n.knobs.EntryRanges.Or(entryRangesMax)
	invariant.Assert(fits || len(commands) == 1,
		"%d commands with %d bytes, %d of work and %d ranges fit into an entry", len(commands), bytes, work, ranges)
}

// assertProposed checks that queued commands have a reason to wait, unless some were proposed.
func (n *Node) assertProposed(proposed bool) {
	p, most := &n.proposals, n.config.AppendsInflightMax
	if !invariant.Enabled() || proposed || len(p.queue) == 0 || n.failed != nil {
		return
	}
	blocked := n.transfer.active || n.applies.term != n.term || max(p.confChangeTerm, p.largeDelete.term) == n.term
	full := n.appends.withEntries >= most || len(p.inflight) == most && p.open > 0
	small := len(p.inflight) == most-1 && len(p.queue)*len(p.inflight) < p.open
	deferred := p.deferLarge && n.effects.More && n.isLarge(&p.queue[0])
	invariant.Assert(blocked || full || small || deferred,
		"%d commands have a reason to wait, with %d in %d batches in flight", len(p.queue), p.open, len(p.inflight))
}

func (n *Node) assertApplyBudget(e *raftpb.Entry) {
	if b := &n.before; b.machine != nil {
		invariant.Assert(b.appliedBytes < n.config.ApplyBytesMax,
			"entry %d is within the Step's budget, after %d bytes", e.GetIndex(), b.appliedBytes)
		b.appliedBytes += uint64(len(e.GetData())) + entryOverheadBytes
	}
}

// assertMaySend checks a message of raft as it leaves the node, or returns to raft.
func (n *Node) assertMaySend(m *raftpb.Message) {
	if !invariant.Enabled() || n.lostEntries != nil {
		return
	}
	switch to := m.GetTo(); m.GetType() {
	case raftpb.MsgVote, raftpb.MsgVoteResp, raftpb.MsgAppResp:
		invariant.Assert(m.GetReject() || m.GetTerm() <= n.log.hardState.Term,
			"term %d is durable (%d) before a %v", m.GetTerm(), n.log.hardState.Term, m.GetType())
	case raftpb.MsgPreVote:
		invariant.Assert(!n.isDiskHung() && !n.isInstalling(), "a candidate has a working disk and a machine")
	case raftpb.MsgTimeoutNow:
		invariant.Assert(n.leaderLease.disabledTerm >= m.GetTerm(), "the leader lease ends before an offer to %d", to)
	case raftpb.MsgHeartbeatResp:
		invariant.Equal(m.GetReject(), n.isInstalling(), "a follower reports that it installs a snapshot")
		invariant.Equal(m.GetRejectHint() != 0, !m.GetReject() && n.nearMemoryLimit(), "a follower reports its memory")
	case raftpb.MsgSnap:
		noted := slices.ContainsFunc(n.snapshots.laggards, func(l laggard) bool { return l.peer == to })
		invariant.Assert(noted && len(m.GetContext()) > 0, "a snapshot has samples, and makes %d a laggard", to)
	}
}

// assertNoted checks what a leader has learned from a heartbeat response.
func (n *Node) assertNoted(m *raftpb.Message) {
	if invariant.Enabled() && n.role.State == Leader && m.GetTerm() == n.term {
		r, full := &n.memoryReports, m.GetRejectHint() != 0
		invariant.Equal(n.isPeerInstalling(m.GetFrom()), m.GetReject(), "a leader knows who installs a snapshot")
		invariant.Assert(full == (r.okUntil[m.GetFrom()] <= n.clock.ticks) && (!full || r.fullUntil > n.clock.ticks),
			"a leader knows whether %d lacks memory (%t)", m.GetFrom(), full)
	}
}

func (n *Node) assertMayTransfer(t leaderTransfer) {
	if !invariant.Enabled() {
		return
	}
	h, old := &n.health, &n.transfer
	invariant.Assert(!old.active && (!old.waiting || old.id == t.id && old.cause == t.cause),
		"a transfer does not displace that of request %d", old.id)
	invariant.Assert(slices.Contains(n.conf.GetVoters(), t.to), "the transferee %d is a voter", t.to)
	switch pr, _ := n.progressOf(t.to); {
	case t.cause != transferSlow:
		invariant.Assert(!n.isPeerInstalling(t.to), "the transferee %d installs no snapshot", t.to)
	case n.isDiskHung():
		invariant.Assert(pr.RecentActive && pr.Match >= n.log.lastCached() && t.to != n.config.ID &&
			slices.Index(n.triedTransferees, t.to) == max(0, len(n.triedTransferees)-1),
			"a leader whose disk hangs tries %d once, which has its entire log (%d)", t.to, pr.Match)
	default:
		r := h.reportOf(t.to)
		invariant.Assert(pr.State == tracker.StateReplicate && pr.Match >= h.commit && !n.isSlow(t.to) &&
			(r == nil || r.fit), "a leader hands over to %d, which keeps up and is neither slow nor unfit", t.to)
		full := h.lastHandOver.DiskFull && n.diskLow && h.fullDisk.backoffIntervals > 0
		slow := !h.lastHandOver.DiskFull && h.attemptTerm == n.term && h.attempts <= handOverAttemptsMax
		invariant.Assert(full || slow, "a hand-over (attempt %d) counts against the next one", h.attempts)
	}
}

func (n *Node) assertMayChange(c *MemberChange) {
	if !invariant.Enabled() {
		return
	}
	invariant.Assert(n.applies.term == n.term && n.proposals.confChangeTerm != n.term && !n.transfer.active,
		"an established leader changes one member at a time")
	switch id := c.Member.ID; c.Kind {
	case Promote:
		pr, _ := n.progressOf(id)
		invariant.Assert(pr.RecentActive && pr.State == tracker.StateReplicate, "new voter %d follows the log", id)
	case Remove:
		invariant.Assert(id != n.config.ID && n.hasQuorumWithout(id), "the leader and a quorum outlast %d", id)
	}
}

// assertMembers checks a new membership.
func (n *Node) assertMembers(index uint64) {
	if invariant.Enabled() {
		invariant.Assert(n.members.matches(n.conf), "raft and the node have the same members at %d", index)
		invariant.Equal(n.log.confIndex, index, "no snapshot with older members is sent")
		invariant.Equal(n.leaderLease.until, 0, "a leader lease ends with the members that granted it")
		invariant.Assert(n.role.State != Follower && n.role.State != Learner ||
			n.isLearner(n.config.ID) == (n.role.State == Learner), "the role %v fits the members", n.role.State)
	}
}

// assertBackoff checks the state after a failed save.
func (n *Node) assertBackoff() {
	s, now := &n.snapshots, n.clock.ticks
	invariant.Assert(s.since.saveFailed && s.failures > 0 && now < s.urgentRetryAt && s.urgentRetryAt <= s.retryAt,
		"a save that fails at tick %d is retried later: at %d, or if urgent at %d", now, s.retryAt, s.urgentRetryAt)
}

func (n *Node) trackTrim() {
	n.before.offset, n.before.logBytes, n.before.laggards = n.log.offset, n.log.bytes, n.snapshots.laggards
}

// assertTrimmed checks that the log cache has dropped what it must, and nothing that is needed.
func (n *Node) assertTrimmed() {
	b, c, s := &n.before, n.log, &n.snapshots
	unchanged := c.offset == b.offset && c.lastDurable == b.applied && len(b.laggards) == 0 && n.commit == b.applied
	if b.machine == nil || unchanged {
		return
	}
	needed := s.saving != nil && b.offset <= s.saving.mark.Index && s.saving.mark.Index < c.offset
	for _, l := range b.laggards {
		pr, _ := n.progressOf(l.peer)
		if pr.State == tracker.StateReplicate {
			pr.Next = pr.Match + 1
		}
		if pr.RecentActive && pr.Next <= n.applies.ackedIndex {
			needed = needed || b.offset < pr.Next && pr.Next <= c.offset
			invariant.Assert(slices.ContainsFunc(s.laggards, func(kept laggard) bool { return kept.peer == l.peer }),
				"%d is a laggard until it has caught up from %d", l.peer, pr.Next)
		}
	}
	usual, pinned := n.tailBounds()
	configured := cmp.Or(n.config.TailEntries, uint64(n.knobs.TailEntries.Or(tailEntriesDefault)))
	byStore := uint64(n.machine.DataBytes()+n.machine.HistoryBytes()) / tailEntryBytes
	usual.entries = cmp.Or(n.config.TailEntries, max(configured, byStore/largeTailPart))
	pinned.entries = max(pinnedTailFactor*configured, byStore/tailStorePart)
	kept, pins := uint64(len(c.entries)), s.saving != nil || len(s.laggards) > 0
	fits := func(t tailBounds) bool { return kept <= t.entries && c.bytes <= t.bytes }
	wasFull := func(t tailBounds) bool { return kept >= t.entries || b.logBytes > t.bytes }
	invariant.Assert(fits(usual) || pins && fits(pinned) || c.offset == min(n.applies.ackedIndex, c.lastDurable),
		"the %d entries of %d bytes in memory are within their bounds, or not applied and durable", kept, c.bytes)
	invariant.Assert(c.offset == b.offset || wasFull(pinned) || wasFull(usual) && !needed,
		"entries (%d, %d] are dropped only at their bound (needed after a snapshot: %t)", b.offset, c.offset, needed)
}
