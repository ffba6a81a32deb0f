package cluster

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// A received snapshot takes the place of the state in this order:
//
//	file durable, checked -> raft accepts -> mark durable -> old machine released -> new one built -> entries after it applied
//
// Until the mark is durable the old state may still be needed, since a crash would recover to it. From then on a crash recovers to the new one. In
// between the node acknowledges entries and votes, but it applies nothing, answers no read and does not campaign.

// isInstalling reports whether the machine of an accepted snapshot is being built. The old one is the driver's then.
func (n *Node) isInstalling() bool { return n.snapshots.install.Index != 0 }

// installSnapshot is called when a received snapshot's mark is durable.
func (n *Node) installSnapshot(p *pendingAppend) {
	members, conf, err := DecodeMembership(p.staged.Meta.Cluster)
	if err != nil {
		n.fail(fmt.Errorf("cluster: received snapshot %d: %w", p.staged.Meta.Index, err))
		return
	}
	n.dropApplies()
	mark := markOf(p.snapshot)
	n.members, n.conf = members, conf
	n.log.resetTo(mark, conf)
	n.applies.term, n.applies.ackedIndex = mark.Term, mark.Index
	n.snapshots.since = newSnapshotTrigger(mark.Index)
	n.leaderLease.invalidate()
	// Some of them may be among the entries that the snapshot stands for.
	n.settleAllUnknown(ReasonSnapshotSkipped)
	published := members.clone()
	n.effects.Members, n.effects.Compact = &published, mark.Index
	if p.staged.Machine != nil {
		n.swapMachine(p.staged.Machine)
	} else {
		n.snapshots.install, n.effects.Install = mark, mark
		n.timeoutNow = nil // whoever offered leadership will have given up by the time the machine is there
	}
	n.onRole(nil)
}

// onSnapshotInstalled takes the machine that was asked for. One that a newer snapshot has replaced meanwhile is dropped.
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

// noteInstaller learns from an answer to a heartbeat whether a follower installs a snapshot: then it is marked as a rejection, of which raft takes no
// notice. The follower acknowledges entries like any other, but it can't lead, and may soon take no more of them.
func (n *Node) noteInstaller(m *raftpb.Message) {
	if n.role.State != Leader || m.GetTerm() != n.term {
		return
	}
	s, peer := &n.snapshots, m.GetFrom()
	if i := slices.Index(s.installers, peer); i >= 0 && !m.GetReject() {
		s.installers = slices.Delete(s.installers, i, i+1)
	} else if i < 0 && m.GetReject() {
		s.installers = append(s.installers, peer)
	}
}

// isPeerInstalling reports whether a follower of this leader installs a snapshot.
func (n *Node) isPeerInstalling(peer uint64) bool {
	return slices.Contains(n.snapshots.installers, peer)
}
