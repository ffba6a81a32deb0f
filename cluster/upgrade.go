package cluster

import "github.com/lockstepdb/lockstep/kv"

// pendingUpgrade returns the command that switches the replicated state to kv.BatchVersion, or nil
// if the state has that version. A leader proposes it before any other command. Several leaders
// may do so, and all except the first are no-ops.
//
// Every cluster begins at version 1, even a new one. The switch is a log entry, and not a change at
// load time, because the same entry has different results in different versions. It waits for no
// member, because every build that passes the handshake applies kv.BatchVersion.
func (n *Node) pendingUpgrade() *kv.Command {
	if n.machine.Version() == kv.BatchVersion {
		return nil
	}
	limits := n.config.Limits
	limits.MemoryBytes = n.smallestMemory()
	if n.machine.Version() > 1 {
		limits.HistorySpareBytes = 0 // an operator may have chosen the limits of the history
	}
	return &kv.Command{Kind: kv.Upgrade, Version: kv.BatchVersion, Limits: &limits}
}
