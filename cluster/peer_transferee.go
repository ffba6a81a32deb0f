package cluster

import (
	"cmp"
	"slices"

	"go.etcd.io/raft/v3/tracker"
)

// Whatever makes a leader give way, it chooses the next leader, which raft calls the transferee, in
// the same way: the rule says which voters are eligible, and bestTransferee ranks them. A leader
// that must go takes any flaw as its last choice. One that could stay rules out the serious ones.

// candidate is a voter to which this leader could transfer its leadership.
type candidate struct {
	id, match       uint64
	flaws           peerCondition // a subset of peerFlaws
	active          bool          // raft has heard from it since its last quorum check
	failedTransfers int
	delayNanos      int64 // with which it would lead; only a slow leader estimates that
}

// bestTransferee returns the best of the candidates, or one with the id 0 if there is none.
func bestTransferee(candidates []candidate) candidate {
	if len(candidates) == 0 {
		return candidate{}
	}
	inactive := func(c candidate) int {
		if c.active {
			return 0
		}
		return 1
	}
	return slices.MinFunc(candidates, func(a, b candidate) int {
		return cmp.Or(
			cmp.Compare(a.flaws, b.flaws),
			cmp.Compare(inactive(a), inactive(b)),
			cmp.Compare(a.failedTransfers, b.failedTransfers),
			cmp.Compare(a.delayNanos, b.delayNanos),
			cmp.Compare(b.match, a.match),
			cmp.Compare(a.id, b.id),
		)
	})
}

// candidates returns the other voters that are eligible. A voter that installs a snapshot never is,
// since it would ignore the transfer.
func (n *Node) candidates(eligible func(c candidate) bool) (all []candidate) {
	for _, id := range n.conf.GetVoters() {
		pr, _ := n.progressOf(id)
		c := candidate{id: id, match: pr.Match, flaws: n.peers.conditions(id) & peerFlaws, active: pr.RecentActive}
		if f := n.peers.peer(id).follower; f != nil {
			c.failedTransfers = f.failedTransfers
		}
		if pr.State != tracker.StateReplicate || pr.Match < n.peers.earlierCommit() {
			c.flaws |= peerBehind
		}
		if n.isSlow(id) {
			c.flaws |= peerSlow
		}
		if id != n.config.ID && !n.isPeerInstalling(id) && eligible(c) {
			all = append(all, c)
		}
	}
	return all
}
