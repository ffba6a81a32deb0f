package cluster

import (
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
)

// A received snapshot replaces the state in these steps:
//
//  1. Its file is made durable and verified.
//  2. Raft accepts it.
//  3. Its index and term (its mark) are made durable in the log.
//  4. The old state machine is released, and the new one is built.
//  5. The entries after the snapshot are applied.
//
// Until the mark is durable the old state is still needed, because a crash would recover to it.
// After that a crash recovers to the snapshot. During step 4 the node acknowledges entries and
// grants votes, but it applies nothing, serves no read and does not campaign.

// isInstalling reports whether the machine of an accepted snapshot is being built. The old machine
// then belongs to the driver.
func (n *Node) isInstalling() bool { return n.snapshots.install.Index != 0 }

// installSnapshot switches to a received snapshot, once the append p that records the snapshot's
// index and term in the log is durable.
func (n *Node) installSnapshot(p *pendingAppend) {
	members, conf, err := DecodeMembership(p.staged.Meta.Cluster)
	if err != nil {
		n.fail(fmt.Errorf("cluster: received snapshot %d: %w", p.staged.Meta.Index, err))
		return
	}
	n.dropApplies()
	if s := n.snapshots.saving; s != nil && s.waiting != nil {
		n.snapshots.saving = nil // the driver never got it, and is about to release its machine
	}
	mark := markOf(p.snapshot)
	n.members, n.conf = members, conf
	n.log.resetTo(mark, conf)
	n.applies.term, n.applies.ackedIndex = mark.Term, mark.Index
	n.snapshots.since = snapshotTrigger{}
	n.snapshots.catchingUp = true
	n.leaderLease.invalidate()
	// Pending proposals may be among the entries that the snapshot covers.
	n.settleAllUnknown(ReasonSnapshotSkipped)
	published := members.clone()
	n.effects.Members = &published
	if p.staged.Machine != nil {
		n.swapMachine(p.staged.Machine)
	} else {
		n.snapshots.install, n.effects.Install = mark, mark
		n.timeoutNow = nil // the leader will have given up its transfer before the machine is built
	}
	n.onRole(nil)
	n.assertMembers(mark.Index)
}

// onSnapshotInstalled adopts the machine that Effects.Install asked for. It ignores the machine if
// a newer snapshot was accepted meanwhile.
func (n *Node) onSnapshotInstalled(s *Staged) {
	if s == nil || s.Machine == nil || !n.isInstalling() || s.Machine.Applied() != n.snapshots.install.Index {
		return
	}
	n.swapMachine(s.Machine)
}

func (n *Node) swapMachine(m *kv.Machine) {
	n.snapshots.install, n.effects.Install = SnapshotMark{}, SnapshotMark{}
	n.machine, n.effects.Machine = m, m
	m.AnswerTxns(n.config.ID, n.config.Epoch)
}

// isPeerInstalling reports whether a follower of this leader is installing a snapshot. It then
// acknowledges entries like any other follower, but it cannot become leader, and may soon stop
// accepting entries.
func (n *Node) isPeerInstalling(peer uint64) bool { return n.peers.has(peer, peerInstalling) }
