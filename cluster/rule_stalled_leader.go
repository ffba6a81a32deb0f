package cluster

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

// Heartbeats are small and have a connection of their own, so they may pass while entries do not,
// as with a wrong MTU or a firewall. Raft would keep such a leader permanently. So a leader is
// stalled while it has uncommitted entries, and no quorum makes progress with them. If the other
// voters could form a quorum without it, it steps down, and lets them campaign first. Otherwise it
// stays, because it can still serve reads. The same holds if a quorum can't forward writes to it:
// it may then have nothing to commit, and would be the only ready node.
//
// A transfer, as for a hung disk, is not possible: no follower has the entire log.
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
	// After failedSnapshotsMax failures in a row, bytes that reach a voter are no progress: a
	// transfer may get equally far each time.
	failedSnapshotsMax = 3
)

// stallDetector decides when a leader resigns because nothing commits. Times are in ticks.
type stallDetector struct {
	commit      uint64 // the commit index at the last tick
	progressAt  uint64 // when a quorum last made progress, or had nothing to do
	reachableAt uint64 // when the voters that can't forward writes were last no quorum
	neededAt    uint64 // when the other voters last could not have replaced this leader

	resignations uint64
	doublings    int    // of the patience
	deferUntil   uint64 // 0 once another leader is known
	roleSince    uint64 // when the term, the leader or this node's state last changed
}

// onRole starts over after a change of term, leader or state.
func (s *stallDetector) onRole(role Role, now uint64) {
	s.roleSince, s.progressAt, s.reachableAt, s.neededAt = now, now, now, now
	if role.Leader != 0 {
		s.deferUntil = 0
	}
}

// onLinkProgress handles EventLinkProgress.
func (n *Node) onLinkProgress(peer uint64) {
	if f := n.peers.peer(peer).follower; f != nil && f.failedSnapshots < failedSnapshotsMax {
		f.progressAt = n.clock.ticks
	}
}

// noteSnapshotSent records the end of a snapshot's transfer.
func (n *Node) noteSnapshotSent(peer uint64, failed bool) {
	if f := n.peers.peer(peer).follower; f != nil && failed {
		f.failedSnapshots++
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
	if !n.peers.quorumHas(n.conf.GetVoters(), peerCannotForward) {
		s.reachableAt = now
	}
	if !n.peers.quorumHas(n.conf.GetVoters(), peerCanCommit) {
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
	n.raw.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) {
		if kind == raft.ProgressTypeLearner {
			return
		}
		v := n.peers.follower(id)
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
	voters := n.conf.GetVoters()
	for _, voter := range voters {
		since := n.peers.follower(voter).progressAt
		if isQuorum(voters, func(id uint64) bool { return n.peers.follower(id).progressAt >= since }) {
			s.progressAt = max(s.progressAt, since)
		}
	}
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
