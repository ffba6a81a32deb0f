package cluster

import (
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// backupState tracks the backup that is requested or being written. A backup omits the history, so
// it cannot serve as one of the node's snapshots: a node that restarted from it would have another
// compacted revision than its peers.
type backupState struct {
	wanted  bool        // an EventBackup arrived in this Step
	id      uint64      // id of the last EventBackup
	machine *kv.Machine // the machine that is frozen for a backup, or nil
	// frozenLast is true if the state machine was last frozen for a backup instead of a snapshot,
	// so that a snapshot has the next turn.
	frozenLast bool
}

// startBackupOrSnapshot starts a backup or a snapshot, if one is due. The state machine can be
// frozen for only one of them at a time. If both are due they alternate, so that neither starves. A
// request for a backup that cannot start now is dropped; the driver repeats it.
func (n *Node) startBackupOrSnapshot() {
	if !n.backups.frozenLast {
		n.startBackup()
	}
	n.maybeStartSnapshot()
	n.saveSnapshotIfDurable()
	n.startBackup()
	n.backups.wanted = false
}

// canFreeze reports whether the machine is between two entries, and not in use for a snapshot or a
// backup.
func (n *Node) canFreeze() bool {
	return n.snapshots.saving == nil && n.backups.machine == nil && !n.isInstalling() &&
		!n.machine.Frozen() && !n.applies.paused && n.failed == nil
}

// startBackup freezes the machine for a requested backup, if it can be frozen now.
func (n *Node) startBackup() {
	b := &n.backups
	if !b.wanted || !n.canFreeze() {
		return
	}
	// A backup has no members, because a restored cluster gets new ones.
	members := AppendMembership(nil, Membership{}, &raftpb.ConfState{})
	meta := kv.Meta{Index: n.machine.Applied(), Term: n.applies.term, Cluster: members}
	n.effects.Backup, n.effects.BackupID = n.machine.FreezeWithoutHistory(meta), b.id
	b.machine, b.frozenLast = n.machine, true
}

// onBackupWritten thaws the machine once the driver has finished reading the backup.
func (n *Node) onBackupWritten() {
	// If a received snapshot has replaced the frozen machine, the driver has released that machine,
	// and there is nothing to thaw.
	if n.backups.machine == n.machine && !n.isInstalling() {
		n.machine.Thaw()
	}
	n.backups.machine = nil
}
