package cluster

import (
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

// recountMax is the length up to which assertions walk the queues.
const recountMax = 256

// stepStart is the state at the start of the current Step. Only assertions read it.
type stepStart struct {
	role                     Role
	machine                  *kv.Machine // nil if assertions were off
	saving                   *snapshotSave
	requests, appends        int
	ticks, applied, snapshot uint64
	persisted, appendsSince  uint64
	// appliedBytes grows with each entry that the Step applies.
	appliedBytes uint64
	// These are from just before the log cache is trimmed.
	offset, logBytes uint64
	laggards         []laggard
}

func (n *Node) trackStep() {
	if invariant.Enabled() {
		q := n.Queues()
		n.before = stepStart{
			role: n.role, machine: n.machine, saving: n.snapshots.saving, applied: n.machine.Applied(),
			requests: q.Proposals + q.Reads + q.Transfers, appends: q.Appends, snapshot: n.log.snapshot.Index,
			persisted: n.appends.lastID - uint64(q.Appends), appendsSince: n.appends.since, ticks: n.clock.ticks,
		}
	}
}

// assertStep checks the state and the effects at the end of a Step, unless the node is stopping.
func (n *Node) assertStep(events []Event) {
	b, e := &n.before, &n.effects
	if b.machine == nil || n.failed != nil || n.lostEntries != nil {
		return
	}
	q, requests, tick, backup := n.Queues(), b.requests, false, false
	for i := range events {
		switch events[i].Kind {
		case EventPropose, EventRead, EventGet, EventChangeMember, EventTransfer:
			requests++
		case EventTick:
			tick = true
		case EventBackup:
			backup = true
		}
	}
	invariant.Equal(q.Proposals+q.Reads+q.Transfers+len(e.Replies), requests, "each request is held or answered")
	invariant.Equal(n.leaderLease.clockFresh, tick, "the leader lease trusts only a time from this Step")
	invariant.Equal(e.Machine != nil, n.machine != b.machine, "the driver learns of a new machine")
	if n.role != b.role {
		invariant.Equal(*cmp.Or(e.Role, &b.role), n.role, "the driver learns of a new role")
	}
	n.assertRole()
	n.assertAppends()
	n.assertRequests()
	if !n.isInstalling() { // the machine belongs to the driver meanwhile
		n.assertApplied()
		n.assertSnapshots(backup)
	}
	b.machine, b.saving = nil, nil // so that they keep no replaced machine alive
}

func (n *Node) assertRole() {
	l, s, t := &n.leaderLease, &n.snapshots, &n.transfer
	invariant.Equal(n.role.Term, n.term, "the role is that of the current term")
	if n.role.State != Leader {
		invariant.Equal(len(n.proposals.queue), 0, "only a leader queues commands")
		invariant.Equal(len(s.laggards), 0, "only a leader tracks who catches up from a snapshot")
		invariant.Equal(len(n.replacements.applicants), 0, "only a leader replaces nodes")
		for _, p := range n.peers.rows {
			invariant.Assert(p.follower == nil, "only a leader tracks node %d as its follower", p.id)
		}
		invariant.Equal(n.health.timedIndex, 0, "only a leader times a commit")
		invariant.Equal(n.health.commits.count, 0, "only a leader keeps the times of commits")
		invariant.Equal(l.until, 0, "only a leader has a leader lease")
		transferring := t.active || t.waiting
		invariant.Assert(!transferring || n.role.Leader == 0, "a transfer ends once node %d leads", n.role.Leader)
	} else if l.until != 0 {
		invariant.Assert(n.config.LeaseReads, "a leader lease (until %d) needs LeaseReads", l.until)
		invariant.Assert(l.disabledTerm != n.term && !t.active, "a transfer ends the leader lease of term %d", n.term)
		left, most := l.until-n.clock.now, n.config.leaderLeaseNanos()
		invariant.Assert(left <= most, "a leader lease lasts at most %d ns, not %d", most, left)
	}
	invariant.Assert(n.timeoutNow == nil || n.applies.blocked,
		"the MsgTimeoutNow from node %d waits only for blocked entries", n.timeoutNow.GetFrom())
}

func (n *Node) assertAppends() {
	a, c, b := &n.appends, n.log, &n.before
	invariant.Equal(a.written, HardState{n.term, n.vote, min(a.written.Commit, n.commit)}, "the hard state is written")
	invariant.Assert(c.offset <= c.lastDurable && c.lastDurable <= c.lastCached(),
		"the durable log ends at %d, within the cache (%d, %d]", c.lastDurable, c.offset, c.lastCached())
	if len(a.pending) == 0 {
		invariant.Equal(c.lastDurable, c.lastCached(), "without a pending append, all entries are durable")
		invariant.Equal(c.hardState, a.written, "without a pending append, the hard state is durable")
	}
	wasIdle, persisted := b.appends == 0 && len(a.pending) > 0, a.lastID-uint64(len(a.pending))
	if wasIdle || persisted > b.persisted {
		invariant.Assert(a.since >= b.ticks, "the disk's timer (%d) restarts with progress (tick %d)", a.since, b.ticks)
	} else {
		invariant.Equal(a.since, b.appendsSince, "the disk's timer runs while the oldest append stays the same")
	}
}

func (n *Node) assertRequests() {
	p, r := &n.proposals, &n.reads
	writes, most := p.open+len(p.queue), n.config.PendingMax
	invariant.Assert(writes-most <= most/4, "%d writes exceed the limit of %d by at most a quarter", writes, most)
	invariant.Assert(r.count() <= most, "%d reads are within the limit of %d", r.count(), most)
	invariant.Equal(len(p.canceled), 0, "a Step handles all its cancellations")
	invariant.Equal(len(p.encoded), 0, "a Step empties the buffer for encoding")
	invariant.Equal(n.snapshots.staged, nil, "a Step accepts or drops a received snapshot")
	kept := n.knobs.EncodeBufferBytes.Or(encodedKeptMax)
	invariant.Assert(cap(p.encoded) <= kept, "a Step keeps a buffer of at most %d bytes, not %d", kept, cap(p.encoded))
	if p.open == 0 {
		invariant.Equal(len(p.pending)+len(p.batches), 0, "answered commands and their batches are dropped")
	} else {
		invariant.Assert(len(p.batches) > 0, "the %d open commands are in batches", p.open)
		first, last := p.batches[0], p.batches[len(p.batches)-1]
		invariant.Assert(first.term >= n.applies.term, "applying term %d settles term %d", n.applies.term, first.term)
		invariant.Equal(last.last, p.next-1, "the last batch ends with the last proposed command")
	}
	caughtUp := n.before.applied == n.commit && n.applies.term == n.term
	if r.round.active {
		invariant.Equal(r.round.term, n.term, "a ReadIndex round ends with its term")
	} else if n.effects.Role == nil && n.role.Leader != 0 && caughtUp {
		invariant.Equal(len(r.waiting)+len(r.round.reads), 0, "a read without an index has a round to wait for")
	}
}

func (n *Node) assertApplied() {
	q, p, applied := &n.applies, &n.proposals, n.machine.Applied()
	invariant.Assert(n.log.offset <= q.ackedIndex && q.ackedIndex <= applied && applied <= n.commit,
		"trimmed %d <= reported %d <= applied %d <= committed %d", n.log.offset, q.ackedIndex, applied, n.commit)
	invariant.Equal(q.ackedIndex+uint64(q.next), applied, "raft learns of all entries once their message is applied")
	term, _ := n.log.Term(applied)
	invariant.Equal(q.term, term, "the applied term is that of the applied entry")
	invariant.Equal(q.paused, n.machine.Applying(), "node and machine agree whether an entry is partly applied")
	for _, read := range n.reads.ready {
		early := read.get && read.index <= n.machine.AppliedForGets()
		invariant.Assert(read.index > applied && !early, "a read waits only for entry %d (at %d)", read.index, applied)
	}
	if _, etcd := n.raw.(*raft.RawNode); !etcd {
		return // another engine may hold entries in goroutines of its own
	}
	invariant.Assert(applied == n.commit || n.effects.More || len(n.appends.pending) > 0,
		"the committed entries (%d, %d] wait only for the next Step or the disk", applied, n.commit)
	if n.role.State == Leader && applied == n.log.lastCached() {
		invariant.Equal(p.open, 0, "a leader that has applied its entire log has answered all commands")
		invariant.Equal(len(p.inflight), 0, "a leader that has applied its entire log has no batch in flight")
		invariant.Assert(max(p.confChangeTerm, p.leaderCommandTerm, p.largeDelete.term) < n.term,
			"with its log applied, the leader of term %d awaits no membership change (%d), command (%d) or delete (%d)",
			n.term, p.confChangeTerm, p.leaderCommandTerm, p.largeDelete.term)
	}
	if n.role.State == Leader && n.commit < n.log.lastCached() && n.clock.ticks != n.before.ticks {
		ahead := 0
		n.raw.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) {
			if id == n.config.ID {
				pr.Match = n.log.lastDurable
			}
			if term, _ := n.log.Term(pr.Match); kind == raft.ProgressTypePeer && pr.Match > n.commit && term == n.term {
				ahead++
			}
		})
		invariant.Assert(2*ahead <= len(n.conf.GetVoters()),
			"the %d voters with an entry of this term after the commit index %d are no quorum", ahead, n.commit)
	}
}

func (n *Node) assertSnapshots(backupWanted bool) {
	s, c, e, applied, now := &n.snapshots, n.log, &n.effects, n.machine.Applied(), n.clock.ticks
	saves, backsUp := s.saving != nil && s.saving.machine == n.machine, n.backups.machine == n.machine
	invariant.Equal(n.machine.Frozen(), saves || backsUp, "the machine is frozen only for a snapshot or a backup")
	invariant.Assert(saves == backsUp || n.backups.frozenLast == backsUp, "frozenLast marks a backup (%t)", backsUp)
	invariant.Assert(e.Backup == nil || backupWanted, "a backup starts in the Step that requests it")
	invariant.Assert(c.snapshot.Index+s.since.entries <= applied,
		"the %d entries since snapshot %d are applied (%d)", s.since.entries, c.snapshot.Index, applied)
	invariant.Assert(c.snapshot.Index <= n.before.snapshot || s.compacted == c.snapshot.Index || len(s.laggards) > 0,
		"the log is compacted (%d) up to a new snapshot (%d)", e.Compact, c.snapshot.Index)
	if saves {
		invariant.Equal(s.saving.waiting == nil, s.saving.mark.Index <= c.lastDurable,
			"a snapshot is written once the log is durable up to it")
		invariant.Equal(s.since.entries, applied-s.saving.mark.Index, "later entries count for the next snapshot")
	}
	if saves && s.saving != n.before.saving {
		invariant.Assert(now >= s.urgentRetryAt, "a snapshot (tick %d) waits until tick %d", now, s.urgentRetryAt)
		invariant.Assert(applied > c.snapshot.Index, "snapshot %d is newer than %d", applied, c.snapshot.Index)
		invariant.Assert(!c.snapshotWanted, "snapshot %d meets raft's request for one", applied)
	}
	if s.saving != nil || n.backups.machine != nil || n.applies.paused {
		return
	}
	invariant.Assert(!backupWanted, "a requested backup starts if the machine is free (entry %d)", applied)
	many := n.config.SnapshotEntries != 0 && s.since.entries >= n.config.SnapshotEntries
	large := n.config.SnapshotBytes != 0 && s.since.bytes >= n.config.SnapshotBytes
	due := (many || large || s.since.saveFailed) && now >= s.retryAt
	if urgent := c.snapshotWanted && now >= s.urgentRetryAt; due || urgent {
		invariant.Equal(c.snapshot.Index, applied, "a snapshot that is due starts, unless the last one is current")
	}
}

// assertCounters recounts what is short enough, and checks that no request is overdue.
func (n *Node) assertCounters() {
	p, r := &n.proposals, &n.reads
	if len(p.queue)+len(p.pending)+r.count()+len(n.appends.pending) > recountMax {
		return
	}
	open, queuedBytes, growth, deadline := 0, 0, int64(0), n.deadline()
	for _, q := range p.queue {
		queuedBytes, growth, deadline = queuedBytes+q.memory(), growth+q.growth, min(deadline, q.deadline)
	}
	for _, q := range p.pending {
		if !q.answered {
			open, growth, deadline = open+1, growth+q.growth, min(deadline, q.deadline)
		}
	}
	for _, read := range slices.Concat(r.waiting, r.round.reads) {
		deadline = min(deadline, read.deadline)
	}
	for _, read := range r.ready {
		deadline = min(deadline, read.deadline)
	}
	invariant.Assert(deadline > n.clock.ticks, "a request ends at its deadline %d (tick %d)", deadline, n.clock.ticks)
	invariant.Equal(p.open, open, "open counts the unanswered commands in the log")
	invariant.Equal(p.queuedBytes, queuedBytes, "queuedBytes is the memory of the queued commands")
	invariant.Equal(p.growth, growth, "growth is that of the unanswered commands")
	withEntries, bytes := 0, 0
	for i := range n.appends.pending {
		withEntries += min(1, len(n.appends.pending[i].entries))
	}
	invariant.Equal(n.appends.withEntries, withEntries, "withEntries counts the pending appends with entries")
	// A longer cache is recounted less often, so the cost for each tick is constant.
	if n.clock.ticks%uint64(len(n.log.entries)/8+1) == 0 {
		for _, e := range n.log.entries {
			bytes += len(e.GetData())
		}
		invariant.Equal(n.log.bytes, uint64(bytes), "the log cache counts the bytes of its entries")
	}
}
