package cluster

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

// laggard is a follower that needs a snapshot, or has received one and not caught up yet. The
// leader keeps the entries after that snapshot in memory for it, beyond its usual retention. If
// they were dropped while the snapshot is written, sent and installed, the follower would need
// another snapshot, and under steady load would never catch up.
type laggard struct {
	peer     uint64
	activeAt uint64 // tick at which the follower was last active
}

// noteLaggard records that a snapshot is being sent to peer, so that the leader keeps the log
// entries after that snapshot in memory until the peer has caught up.
func (n *Node) noteLaggard(peer uint64) {
	s := &n.snapshots
	if !slices.ContainsFunc(s.laggards, func(l laggard) bool { return l.peer == peer }) {
		s.laggards = append(s.laggards, laggard{peer: peer, activeAt: n.clock.ticks})
	}
}

// laggardTrimLimit updates the list of laggards (followers that catch up from a snapshot), and
// returns the highest log index, at most limit, up to which the leader may trim its log cache
// without dropping entries that they need. A follower stops being a laggard once it has all entries
// that the leader has applied, or after an election timeout without a response.
func (n *Node) laggardTrimLimit(limit uint64) uint64 {
	if n.role.State != Leader {
		return limit
	}
	before, offset := n.snapshots.laggards, n.log.offset
	var laggards []laggard
	n.raw.WithProgress(func(id uint64, _ raft.ProgressType, pr tracker.Progress) {
		if id == n.config.ID {
			return
		}
		has := pr.Next - 1 // after a snapshot was sent, this is the snapshot's index
		if pr.State == tracker.StateReplicate {
			has = pr.Match
		}
		l := laggard{peer: id}
		i := slices.IndexFunc(before, func(l laggard) bool { return l.peer == id })
		if i >= 0 {
			l = before[i]
		}
		if pr.RecentActive {
			l.activeAt = n.clock.ticks
		}
		caughtUp := has >= offset && (i < 0 ||
			pr.State == tracker.StateReplicate && has >= n.applies.ackedIndex && !n.isPeerInstalling(id))
		if caughtUp || n.clock.ticks-l.activeAt > uint64(n.config.ElectionTicks) {
			return
		}
		laggards = append(laggards, l)
		if has < offset {
			// The follower needs entries that the log cache has dropped. Raft will send it the
			// newest snapshot, so keep the entries after that snapshot, if the cache still has
			// them.
			has = n.log.snapshot.Index
		}
		if has >= offset {
			limit = min(limit, has)
		}
	})
	n.snapshots.laggards = laggards
	return limit
}
