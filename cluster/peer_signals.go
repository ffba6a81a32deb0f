package cluster

import "go.etcd.io/raft/v3/raftpb"

// A follower signals its state to the leader in fields of its heartbeat responses that raft does
// not read there; docs/format/message.md lists them. The health reports are no substitute: they are
// optional, and tolerate a much slower disk.

// The flags in the field Vote.
const (
	// flagCanCommit says that the follower could help another leader to commit.
	flagCanCommit = 1 << iota
	// flagCannotForward says that the follower's forwarding link to this leader is down.
	flagCannotForward
	// flagDiskIdle says that the follower has waited less than a tick for its disk; see batchLimit.
	flagDiskIdle
	// flagPresent is always set. No node reads it, but the simulator's trace hashes cover it.
	flagPresent
	// flagDiskLow says that the follower's free disk space is below the reserve.
	flagDiskLow
)

// addSignals adds this follower's state to its heartbeat response. It can't help to commit while it
// installs a snapshot, is near its memory limit, has waited for its disk for an election timeout,
// or has links for appends to no quorum without the leader, as is always so with two voters. The
// host reports a link as down only while heartbeats pass, so a complete partition does not count.
//
// The links matter if the fault is the same at all nodes. With TLS, a link that a wrong MTU has
// broken can't connect again. So each resignation would cost a node's links, until no leader could
// commit its first entry, which reads need.
func (n *Node) addSignals(m *raftpb.Message) {
	leader, flags := m.GetTo(), uint64(flagPresent)
	reachesQuorum := isQuorum(n.conf.GetVoters(), func(id uint64) bool {
		return id != leader && !n.peers.peer(id).appendLinkDown
	})
	switch {
	case n.isInstalling():
		m.Reject = new(true)
	case n.nearMemoryLimit():
		m.RejectHint = new(uint64(1))
	case reachesQuorum && n.appendTicks() < uint64(n.config.ElectionTicks):
		flags |= flagCanCommit
	}
	if n.peers.peer(leader).forwardLinkDown {
		flags |= flagCannotForward
	}
	if n.appendTicks() <= 1 {
		flags |= flagDiskIdle
	}
	if n.diskLow {
		flags |= flagDiskLow
	}
	m.Vote = &flags
}

// decodeSignals returns the conditions that a heartbeat response signals.
func decodeSignals(m *raftpb.Message) peerCondition {
	c, flags := peerResponds, m.GetVote()
	set := func(condition peerCondition, holds bool) {
		if holds {
			c |= condition
		}
	}
	set(peerInstalling, m.GetReject())
	set(peerMemoryLow, m.GetRejectHint() != 0)
	set(peerCanCommit, flags&flagCanCommit != 0)
	set(peerCannotCommit, flags&flagCanCommit == 0)
	set(peerCannotServe, m.GetRejectHint() != 0 || flags&flagDiskLow != 0)
	set(peerCannotForward, flags&flagCannotForward != 0)
	set(peerDiskIdle, flags&flagDiskIdle != 0)
	return c
}
