package cluster

import (
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"
)

// laggard is a follower that needs a snapshot, or was sent one and has not caught up since. The leader keeps the entries after that
// snapshot in memory for it, however short its tail is otherwise. If they were dropped while the snapshot is written, sent and installed,
// the follower would need the next one, and under a steady load it would never catch up.
type laggard struct {
	peer uint64
	seen uint64 // in ticks: when it was last active
}

// noteLaggard is called when a snapshot leaves for a peer.
func (n *Node) noteLaggard(peer uint64) {
	s := &n.snapshots
	if !slices.ContainsFunc(s.laggards, func(l laggard) bool { return l.peer == peer }) {
		s.laggards = append(s.laggards, laggard{peer: peer, seen: n.clock.ticks})
	}
}

// laggardTrimLimit returns the index after which the leader keeps entries for laggards, at most limit. A follower stops being a laggard when it has
// everything that is applied here, or has not answered for an election timeout.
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
		has := pr.Next - 1 // of one that was sent a snapshot: that one's index
		if pr.State == tracker.StateReplicate {
			has = pr.Match
		}
		l := laggard{peer: id}
		i := slices.IndexFunc(before, func(l laggard) bool { return l.peer == id })
		if i >= 0 {
			l = before[i]
		}
		if pr.RecentActive {
			l.seen = n.clock.ticks
		}
		caughtUp := has >= offset && (i < 0 || pr.State == tracker.StateReplicate && has >= n.applies.ackedIndex && !n.isPeerInstalling(id))
		if caughtUp || n.clock.ticks-l.seen > uint64(n.config.ElectionTicks) {
			return
		}
		laggards = append(laggards, l)
		if has < offset {
			has = n.log.snapshot.Index // raft sends it next, if the tail continues from it
		}
		if has >= offset {
			limit = min(limit, has)
		}
	})
	n.snapshots.laggards = laggards
	return limit
}
