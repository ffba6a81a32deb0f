package cluster

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// Heartbeats are small and have a connection of their own, so they may pass while entries do not,
// as with a wrong MTU or a firewall. Raft would keep such a leader permanently. So a leader is
// stalled while it has uncommitted entries, and no quorum makes progress with them. If the other
// voters could form a quorum without it, it steps down, and lets them campaign first. Otherwise it
// stays, because it can still serve reads. The same holds if a quorum can't forward writes to it:
// it may then have nothing to commit, and would be the only ready node.
//
// A transfer, as for a hung disk (disk_hang.go), is not possible: no follower has the entire log.
// Timing the commit itself would depose a leader whose link is merely slow, and its successor would
// drop the entry that was on its way.
//
// A driver need not report progress within an entry, and the fault may be the same at all nodes.
// So a leader's patience doubles with each resignation, until a leader stays.

const (
	// stallElections is a leader's initial patience, in election timeouts. It is also the longest
	// time for which the node defers its campaign.
	stallElections = 6
	// patienceDoublingsMax bounds the patience, at 51 minutes with the default timings.
	patienceDoublingsMax = 10
	// A resignation has helped once a leader has stayed for this many times the patience.
	helpedPatienceFactor = 4
	// patienceReportsMin is the least patience, in intervals of Config.ProgressNanos.
	patienceReportsMin = 4
	// responseElections is for how many election timeouts a heartbeat response counts.
	responseElections = 2
	// After failedSnapshotsMax failures in a row, bytes that reach a voter are no progress: a
	// transfer may get equally far each time.
	failedSnapshotsMax = 3
)

// stallDetector decides when a leader resigns because nothing commits. Times are in ticks.
type stallDetector struct {
	voters         []voterProgress // empty unless this node leads
	commit         uint64          // the commit index at the last tick
	progressAt     uint64          // when a quorum last made progress, or had nothing to do
	reachableAt    uint64          // when the voters that can't forward writes were last no quorum
	neededAt       uint64          // when the other voters last could not have replaced this leader
	appendLinkDown map[uint64]bool // this node's own links, by peer; never iterated

	resignations uint64
	doublings    int    // of the patience
	deferUntil   uint64 // 0 once another leader is known
	roleSince    uint64 // when the term, the leader or this node's state last changed
}

// voterProgress is what a leader knows of one voter, which may be itself. Times are in ticks.
type voterProgress struct {
	id, match  uint64
	progressAt uint64
	// flags are those of the voter's last heartbeat response, which arrived at respondedAt.
	flags, respondedAt uint64
	// failedSnapshots counts the transfers that have failed since the voter last acknowledged
	// entries. After the first, a transfer is progress only while bytes arrive.
	failedSnapshots int
}

// voter returns the state of a voter, or nil.
func (s *stallDetector) voter(id uint64) *voterProgress {
	for i := range s.voters {
		if s.voters[i].id == id {
			return &s.voters[i]
		}
	}
	return nil
}

// onRole starts over after a change of term, leader or state.
func (s *stallDetector) onRole(role Role, now uint64) {
	s.voters, s.roleSince = s.voters[:0], now
	s.progressAt, s.reachableAt, s.neededAt = now, now, now
	if role.Leader != 0 {
		s.deferUntil = 0
	}
}

// onLinkProgress handles EventLinkProgress.
func (s *stallDetector) onLinkProgress(peer, now uint64) {
	if v := s.voter(peer); v != nil && v.failedSnapshots < failedSnapshotsMax {
		v.progressAt = now
	}
}

// onSnapshotSent records the end of a snapshot's transfer.
func (s *stallDetector) onSnapshotSent(peer uint64, failed bool) {
	if v := s.voter(peer); v != nil && failed {
		v.failedSnapshots++
	}
}

// The flags that a follower sets in the field Vote of its heartbeat responses, which raft does not
// read in messages between nodes. The health reports are no substitute: they are optional, and
// tolerate a much slower disk.
const (
	// flagFit says that the follower could help another leader to commit. Earlier releases never
	// set it, since they report neither a slow write nor their progress within an entry.
	flagFit = 1 << iota
	// flagCannotForward says that the follower's forwarding link to this leader is down.
	flagCannotForward
	// flagDiskIdle says that the follower has waited less than a tick for its disk; see batchLimit.
	flagDiskIdle
)

// reportFitness sets the flags of a heartbeat response. A follower is not fit while it installs a
// snapshot, is near its memory limit, has waited for its disk for an election timeout, or has links
// for appends to no quorum without the leader.
//
// The links matter if the fault is the same at all nodes. With TLS, a link that a wrong MTU has
// broken can't connect again. So each resignation would cost a node's links, until no leader could
// commit its first entry, which reads need.
func (n *Node) reportFitness(m *raftpb.Message) {
	voters, cut, flags := n.conf.GetVoters(), 0, uint64(0)
	for _, id := range voters {
		if id != m.GetTo() && n.stall.appendLinkDown[id] {
			cut++
		}
	}
	reachesQuorum := 2*(len(voters)-1-cut) > len(voters)
	takesEntries := !m.GetReject() && m.GetRejectHint() == 0 && n.appendTicks() < uint64(n.config.ElectionTicks)
	if reachesQuorum && takesEntries {
		flags |= flagFit
	}
	if n.forwardLinks.down[m.GetTo()] {
		flags |= flagCannotForward
	}
	if n.appendTicks() <= 1 {
		flags |= flagDiskIdle
	}
	m.Vote = &flags
}

// noteFitness records the flags of a heartbeat response.
func (n *Node) noteFitness(m *raftpb.Message) {
	if v := n.stall.voter(m.GetFrom()); v != nil && m.GetTerm() == n.term {
		v.flags, v.respondedAt = m.GetVote(), n.clock.ticks
	}
}

// resignIfStalled runs at each tick. It steps down if this leader has been stalled or out of
// reach for as long as its patience lasts, and the other voters could have replaced it during all
// that time. The pending proposals are then reported as Unknown, because this node may not receive
// the next leader's entries either.
func (n *Node) resignIfStalled() {
	s, now := &n.stall, n.clock.ticks
	patience := n.initialPatienceTicks() << s.doublings
	if n.role.Leader != 0 && now-s.roleSince >= helpedPatienceFactor*patience && n.stallNanos() == 0 {
		s.doublings = 0
	}
	if !n.isLeader() {
		return
	}
	n.trackProgress()
	if !n.quorumReports(flagCannotForward) {
		s.reachableAt = now
	}
	if !n.quorumReports(flagFit) {
		s.neededAt = now
	}
	usefulAt := min(s.progressAt, s.reachableAt)
	if now-max(usefulAt, s.neededAt) < patience {
		return
	}
	s.resignations++
	s.doublings = min(s.doublings+1, patienceDoublingsMax)
	s.deferUntil = now + n.initialPatienceTicks()
	n.stepDown()
	n.drainReady() // so that the replies name no leader
	n.settleAllUnknown(ReasonExpired)
}

// trackProgress updates when each voter, and when a quorum, last made progress.
func (n *Node) trackProgress() {
	s, now, last := &n.stall, n.clock.ticks, n.lastAppended()
	first, _ := n.log.FirstIndex()
	voters := n.conf.GetVoters()
	s.voters = slices.DeleteFunc(s.voters, func(v voterProgress) bool { return !slices.Contains(voters, v.id) })
	n.raw.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) {
		if kind == raft.ProgressTypeLearner {
			return
		}
		if s.voter(id) == nil {
			s.voters = append(s.voters, voterProgress{id: id, progressAt: now})
		}
		v := s.voter(id)
		if pr.Match > v.match {
			v.match, v.progressAt, v.failedSnapshots = pr.Match, now, 0
		}
		awaitsSave := pr.Next < first && n.snapshots.saving != nil
		// Without the driver's reports, a transfer is presumed to move.
		receives := pr.State == tracker.StateSnapshot && n.config.ProgressNanos == 0
		if pr.Match >= last || ((awaitsSave || receives) && v.failedSnapshots == 0) {
			v.progressAt = now
		}
	})
	if n.commit >= last || n.commit != s.commit {
		s.commit, s.progressAt = n.commit, now
		return
	}
	times := make([]uint64, 0, 8)
	for i := range s.voters {
		times = append(times, s.voters[i].progressAt)
	}
	slices.Sort(times)
	s.progressAt = max(s.progressAt, times[(len(times)-1)/2])
}

// quorumReports reports whether the other voters that have lately responded with a flag form a
// quorum.
func (n *Node) quorumReports(flag uint64) bool {
	count, ageMax := 0, responseElections*uint64(n.config.ElectionTicks)
	for _, v := range n.stall.voters {
		if v.flags&flag != 0 && n.clock.ticks-v.respondedAt < ageMax {
			count++
		}
	}
	return 2*count > len(n.stall.voters)
}

func (n *Node) initialPatienceTicks() uint64 {
	c := &n.config
	return uint64(max(stallElections*int64(c.ElectionTicks), patienceReportsMin*c.ProgressNanos/c.TickNanos))
}

// hasJustResigned reports whether this node has stepped down as a stalled leader, and still waits
// for a successor. It has the longest log, so it would win again.
func (n *Node) hasJustResigned() bool { return n.clock.ticks < n.stall.deferUntil }

// stallNanos returns Status.StallNanos.
func (n *Node) stallNanos() int64 {
	ticks := n.clock.ticks - n.stall.progressAt
	if n.role.State != Leader || ticks < n.initialPatienceTicks() {
		return 0
	}
	return int64(ticks) * n.config.TickNanos
}
