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
	transferring, tried, reportedAt := t.active || t.waiting, len(n.triedTransferees), n.evidence.reportedAt
	invariant.Assert(!transferring || now < t.deadline, "a transfer ends by tick %d (now %d)", t.deadline, now)
	invariant.Assert(n.campaignAt == 0 || now < n.campaignAt, "a campaign starts by tick %d (%d)", n.campaignAt, now)
	invariant.Assert(!n.leaderLease.restartHoldOff || now < election, "a restarted node votes again by tick %d", now)
	invariant.Assert(int64(now-reportedAt)*c.TickNanos < reportNanos, "the report of tick %d is renewed", reportedAt)
	invariant.Assert(!hung || n.role.State == Leader || n.proposals.open == 0,
		"a deposed leader whose disk hangs keeps no writes waiting (%d)", n.proposals.open)
	invariant.Assert(tried == 0 || hung, "the %d attempts to resign count only while the disk hangs", tried)
	invariant.Assert(tried <= hangTransfersMax, "at most %d transferees are tried (%d)", hangTransfersMax, tried)
	if n.role.Leader != 0 && n.role.State != Leader && now-n.leaderHeardAt >= silentLeaderElections*election {
		invariant.Assert(n.raw.BasicStatus().Lead != n.role.Leader, "silent leader %d is forgotten", n.role.Leader)
	}
	if len(a.pending) == 0 && int64(now-a.since)*c.TickNanos >= commitWriteIdleNanos {
		invariant.Assert(a.written.Commit >= n.commit, "an idle log has commit %d, not %d", n.commit, a.written.Commit)
	}
	if !n.isInstalling() && n.overMemoryLimit() {
		invariant.Assert(n.nearMemoryLimit(), "puts pause before entries are dropped (%d bytes)", n.estimatedBytes())
	}
	if !n.isInstalling() && n.nearMemoryLimit() && n.snapshots.saving == nil {
		_, transient := n.machine.HeldBytes()
		temporary := transient > 0 || n.proposals.queuedBytes > 0 || n.machine.Defragmenting()
		used := n.estimatedBytes() + n.heap.excess
		invariant.Assert(temporary, "puts pause only if that frees some of the %d used bytes", used)
		invariant.Assert(used >= n.percentOfMemory(50), "puts pause above half of %d bytes (%d)", c.MemoryLimit, used)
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
	invariant.Equal(h.intervalStart, n.clock.last, "a new interval starts with this tick")
	invariant.Assert(s.requests == 0 && !s.crowded, "an interval starts without load (%d, %t)", s.requests, s.crowded)
	invariant.Equal(len(h.links), len(h.own.links), "exactly the other members are measured")
	for _, w := range h.ownWindows() {
		invariant.Assert(!w.sampled && w.current == 0, "a delay (%d) counts for its own interval", w.current)
		expired := s.excuseAge > excuseIntervalsMax || s.calmIntervals > recentIntervals
		invariant.Assert(w.excuse == nil || !expired,
			"load excuses a delay only briefly (%d intervals, %d of them calm)", s.excuseAge, s.calmIntervals)
	}
	for i := range h.links {
		p := n.peers.peer(h.links[i].id)
		invariant.Assert(p.report == nil || p.reportAge > 0, "the report of node %d ages with each interval", p.id)
		invariant.Assert(p.report == nil || p.reportAge <= reportIntervals, "a report expires (age %d)", p.reportAge)
		invariant.Equal(h.links[i].echo.epoch, 0, "each peer gets its echo with the report")
	}
	invariant.Equal(s.intervals > 0, s.stage != notShedding, "intervals are counted while load is shed")
	invariant.Assert(s.intervals <= sheddingIntervalsMax, "load is shed briefly, not for %d intervals", s.intervals)
	invariant.Assert(s.intervals == 0 || n.role.State == Leader, "only a leader sheds load, not a %v", n.role.State)
	unfit := n.diskLow || n.isDiskHung() || n.isInstalling() || n.nearMemoryLimit()
	invariant.Assert(!h.own.canServe || !unfit, "a fit node has memory, disk space (%t), a working disk (%t) and data (%t)",
		!n.diskLow, !n.isDiskHung(), !n.isInstalling())
	invariant.Equal(h.fullDisk.roomIntervals == 0, n.diskLow, "the intervals with room on the disk are counted")
	if !n.diskLow || n.role.State != Leader {
		invariant.Equal(h.fullDisk.waitedIntervals, 0, "only a leader with a full disk waits to hand over")
	}
}

// assertAdmitted checks the command that has just been queued.
func (n *Node) assertAdmitted(q *queuedProposal) {
	if !invariant.Enabled() {
		return
	}
	ahead, data := n.proposals.queuedBytes-q.memory(), n.machine.DataBytes()+n.proposals.growth
	room, quota := n.queuedBytesMax(q.command), cmp.Or(n.config.DataBytesMax, data)
	invariant.Assert(ahead < room, "a command is queued after fewer than %d bytes, not %d", room, ahead)
	invariant.Assert(!n.transfer.active, "no command is queued during the transfer to node %d", n.transfer.to)
	invariant.Assert(q.cost.Puts == 0 || !n.diskLow, "%d puts are queued only with disk space", q.cost.Puts)
	invariant.Assert(q.cost.Puts == 0 || data <= quota, "puts stay within the quota (%d of %d bytes)", data, quota)
}

func (n *Node) assertEstablished() {
	invariant.Equal(n.role.State, Leader, "only a leader proposes")
	invariant.Equal(n.applies.term, n.term, "a leader applies an entry of its term before it proposes")
	invariant.Assert(!n.transfer.active, "nothing is proposed during the transfer to node %d", n.transfer.to)
}

// assertMayPropose checks that the leader may propose an entry, with these commands of clients.
func (n *Node) assertMayPropose(commands []queuedProposal) {
	if !invariant.Enabled() {
		return
	}
	c, p := &n.config, &n.proposals
	n.assertEstablished()
	invariant.Assert(p.largeDelete.term != n.term, "no entry follows the pending large delete of term %d", n.term)
	invariant.Assert(p.confChangeTerm != n.term || !p.confChangeBlocks,
		"no entry of term %d follows a pending removal from an even number of voters", n.term)
	invariant.Assert(n.appends.withEntries < cmp.Or(c.AppendsInflightMax, batchesPerDepth) &&
		len(p.inflight) < cmp.Or(c.AppendsInflightMax, batchesPerDepth*pipelineDepthMax),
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
	p, least := &n.proposals, min(cmp.Or(n.config.AppendsInflightMax, batchesPerDepth), batchesPerDepth)
	if !invariant.Enabled() || proposed || len(p.queue) == 0 || n.failed != nil {
		return
	}
	blocked := n.transfer.active || n.applies.term != n.term || max(p.confChangeTerm, p.largeDelete.term) == n.term
	full := max(len(p.inflight), n.appends.withEntries) >= least
	timed := n.effects.WakeNanos > 0 && n.clock.now+n.effects.WakeNanos <= p.queue[0].arrived+batchWaitNanos
	small := timed || (len(p.inflight) > 0 && len(p.queue)*len(p.inflight) < p.open)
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
			"a %v of term %d waits until that term is durable; the disk has term %d",
			m.GetType(), m.GetTerm(), n.log.hardState.Term)
	case raftpb.MsgPreVote:
		invariant.Assert(!n.isDiskHung(), "a candidate's disk does not hang (for %d ticks)", n.appendTicks())
		invariant.Equal(n.snapshots.install.Index, 0, "a candidate installs no snapshot")
	case raftpb.MsgTimeoutNow:
		invariant.Assert(n.leaderLease.disabledTerm >= m.GetTerm(), "the leader lease ends before %d takes over", to)
	case raftpb.MsgSnap:
		invariant.Assert(n.findLaggard(to) != nil, "the leader keeps the entries after the snapshot for node %d", to)
		invariant.Assert(len(m.GetContext()) > 0, "the snapshot for node %d has samples of the log", to)
	}
}

func (n *Node) assertMayTransfer(t leaderTransfer) {
	if !invariant.Enabled() {
		return
	}
	h, old := &n.health, &n.transfer
	displaces := old.active || old.waiting && (old.id != t.id || old.cause != t.cause)
	invariant.Assert(!displaces, "the transfer of request %d does not replace that of request %d", t.id, old.id)
	invariant.Assert(slices.Contains(n.conf.GetVoters(), t.to), "the transferee %d is a voter", t.to)
	switch pr, _ := n.progressOf(t.to); {
	case t.cause != transferByRule:
		invariant.Assert(!n.isPeerInstalling(t.to), "the transferee %d installs no snapshot", t.to)
	case n.isDiskHung():
		last, tried := n.log.lastCached(), n.triedTransferees
		invariant.Assert(t.to != n.config.ID, "the transferee %d is a peer", t.to)
		invariant.Assert(pr.Match >= last, "the transferee %d has the entire log (%d of %d)", t.to, pr.Match, last)
		invariant.Equal(slices.Index(tried, t.to), max(0, len(tried)-1), "each transferee is tried once")
	default:
		r, commit := n.peers.peer(t.to).report, n.peers.earlierCommit()
		invariant.Equal(pr.State, tracker.StateReplicate, "the transferee follows the log")
		invariant.Assert(pr.Match >= commit, "the transferee %d keeps up (entry %d of %d)", t.to, pr.Match, commit)
		invariant.Assert(!n.isSlow(t.to), "the transferee %d is not slow", t.to)
		invariant.Assert(r == nil || r.canServe, "the transferee %d has not reported that it is unfit", t.to)
		full := h.lastHandOver.DiskFull && n.diskLow && h.fullDisk.backoffIntervals > 0
		slow := !h.lastHandOver.DiskFull && h.attemptTerm == n.term && h.attempts <= handOverAttemptsMax
		invariant.Assert(full || slow, "a hand-over (attempt %d) delays the next one", h.attempts)
	}
}

func (n *Node) assertMayChange(c *MemberChange) {
	if !invariant.Enabled() {
		return
	}
	n.assertEstablished()
	invariant.Assert(n.proposals.confChangeTerm != n.term, "the leader of term %d changes one member at a time", n.term)
	switch id := c.Member.ID; c.Kind {
	case Promote:
		pr, _ := n.progressOf(id)
		invariant.Assert(pr.RecentActive, "the new voter %d is active", id)
		invariant.Equal(pr.State, tracker.StateReplicate, "a new voter follows the log")
	case Remove:
		invariant.Assert(id != n.config.ID, "leader %d does not remove itself", id)
		invariant.Assert(n.hasQuorumWithout(id), "a quorum is active without node %d", id)
	}
}

// assertMembers checks a new membership.
func (n *Node) assertMembers(index uint64) {
	if invariant.Enabled() {
		invariant.Assert(n.members.matches(n.conf), "raft and the node have the same members at %d", index)
		invariant.Equal(n.log.confIndex, index, "no snapshot with older members is sent")
		invariant.Equal(n.leaderLease.until, 0, "a leader lease ends with the members that granted it")
		if role := n.role.State; role == Follower || role == Learner {
			invariant.Equal(role == Learner, n.isLearner(n.config.ID), "a node is a learner if the members say so")
		}
	}
}

func (n *Node) trackTrim() {
	n.before.offset, n.before.logBytes, n.before.laggards = n.log.offset, n.log.bytes, n.snapshots.laggards
}

// assertTrimmed checks that the log cache has dropped what it must, and nothing that is needed.
func (n *Node) assertTrimmed() {
	b, c, s := &n.before, n.log, &n.snapshots
	unchanged := c.offset == b.offset && c.lastDurable == b.applied && len(b.laggards) == 0 && n.commit == b.applied
	if b.machine == nil || unchanged || n.isInstalling() {
		return
	}
	needed := s.saving != nil && b.offset <= s.saving.mark.Index && s.saving.mark.Index < c.offset
	for _, l := range b.laggards {
		pr, _ := n.progressOf(l.peer)
		if pr.State == tracker.StateReplicate {
			pr.Next = pr.Match + 1
		}
		if pr.RecentActive && pr.Next <= n.applies.ackedIndex {
			needed = needed || (b.offset < pr.Next && pr.Next <= c.base() && !n.readsLog())
			invariant.Assert(n.findLaggard(l.peer) != nil,
				"node %d is a laggard until it has caught up from entry %d", l.peer, pr.Next)
		}
	}
	if runs := c.retained.runs; len(runs) > 0 {
		invariant.Equal(runs[len(runs)-1].last, c.offset, "the retained entries lead up to the cache")
	}
	invariant.Assert(c.base() == c.offset || len(s.laggards) > 0, "a laggard needs the entries after %d", c.base())
	usual, pinned := n.tailBounds()
	kept, pins := uint64(len(c.entries)), s.saving != nil || len(s.laggards) > 0
	fits := func(t tailBounds) bool { return kept <= t.entries && c.bytes <= t.bytes }
	wasFull := func(t tailBounds) bool { return kept >= t.entries || b.logBytes > t.bytes }
	bounded, mayDrop := fits(usual) || pins && fits(pinned), wasFull(pinned) || wasFull(usual) && !needed
	invariant.Assert(bounded || c.offset == min(n.applies.ackedIndex, c.lastDurable),
		"the cache (%d entries, %d bytes) is trimmed to %d and %d if it can", kept, c.bytes, usual.entries, usual.bytes)
	invariant.Assert(c.offset == b.offset || mayDrop,
		"entries (%d, %d] are dropped only from a full cache (needed after a snapshot: %t)", b.offset, c.offset, needed)
}
