package cluster

import (
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// backupState holds the state of backups. A backup omits the history, so it can't be one of the node's
// snapshots: a node that restarted from it would have another floor than its peers.
type backupState struct {
	wanted     bool        // in this Step
	id         uint64      // of the EventBackup
	machine    *kv.Machine // that is frozen for one; nil: none is being written
	frozenLast bool        // the last freeze was for a backup
}

// startBackupOrSnapshot starts a backup or a snapshot. The machine is frozen for one at a time; if both are
// wanted they take turns, so that neither starves.
func (n *Node) startBackupOrSnapshot() {
	if !n.backups.frozenLast {
		n.startBackup()
	}
	if n.startSnapshot(); n.effects.Snapshot != nil {
		n.backups.frozenLast = false
	}
	n.startBackup()
	n.backups.wanted = false
}

// canFreeze says whether the machine is at an index, and free for a snapshot or a backup.
func (n *Node) canFreeze() bool {
	return n.snapshots.saving == nil && n.backups.machine == nil && !n.isInstalling() &&
		!n.machine.Frozen() && !n.applies.paused && n.failed == nil
}

func (n *Node) startBackup() {
	b := &n.backups
	if !b.wanted || !n.canFreeze() {
		return
	}
	// A restored cluster has members of its own.
	members := AppendMembership(nil, Membership{}, &raftpb.ConfState{})
	meta := kv.Meta{Index: n.machine.Applied(), Term: n.applies.term, Cluster: members}
	n.effects.Backup, n.effects.BackupID = n.machine.FreezeWithoutHistory(meta), b.id
	b.machine, b.frozenLast = n.machine, true
}

func (n *Node) onBackupWritten() {
	if n.backups.machine == n.machine && !n.isInstalling() { // otherwise it was released
		n.machine.Thaw()
	}
	n.backups.machine = nil
}
