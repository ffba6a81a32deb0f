package cluster

import (
	"slices"

	"github.com/lockstepdb/lockstep/kv"
)

// A cluster upgrades to a newer batch version (kv.BatchVersion) lazily, so that a new release can
// be rolled back until a client uses a new feature. The first entry that needs the version begins
// with a kv.Upgrade command. The leader proposes such an entry only after every member, learners
// included, has reported in a handshake that it supports the version. The leader need not remember
// that it proposed an upgrade: until one is applied, every such entry begins with one, and all
// except the first are no-ops.

// memberVersion says which log entries a peer can apply.
type memberVersion struct {
	newest uint64 // of the command format (kv.BatchVersion)
	// predatesReplacement is true if the peer would exit at a change of members that belongs to a
	// replacement. Some builds do so although they support ReplacementVersion.
	predatesReplacement bool
}

// Applies returns the newest version of the command format (kv.BatchVersion) that a member
// supports, or 0 if the member has not reported it. For this node it returns Config.VersionMax.
func (n *Node) Applies(member uint64) uint64 {
	if member == n.config.ID {
		return n.config.VersionMax
	}
	return n.peers.peer(member).version.newest
}

// outdatedMembers returns the ids of the members that are not known to support the given version of
// the command format (kv.BatchVersion). It returns nil if the cluster has already upgraded to that
// version.
func (n *Node) outdatedMembers(version uint64) (members []uint64) {
	if version <= n.machine.Version() {
		return nil
	}
	for i := range n.members.Members {
		if id := n.members.Members[i].ID; n.Applies(id) < version {
			members = append(members, id)
		}
	}
	return members
}

// refuseUpgrades rechecks the queued commands that need a newer version of the command format than
// the cluster uses. It refuses those that some member does not support, which happens if a learner
// was added after they were queued. If such commands are queued while a membership change is
// pending, it refuses nothing and returns true: the queue must wait, because a new member has not
// reported its version yet.
func (n *Node) refuseUpgrades() (waits bool) {
	if n.machine.Version() == kv.BatchVersion || n.upgradeFor(n.proposals.queue) == nil {
		return false
	}
	if n.proposals.confChangeTerm == n.term {
		return true
	}
	var behind [][]uint64 // for each refused command
	answered := len(n.effects.Replies)
	n.dropQueued(ReasonMembersBehind, func(q *queuedProposal) bool {
		members := n.outdatedMembers(q.command.BatchVersion())
		if len(members) > 0 {
			behind = append(behind, members)
		}
		return len(members) > 0
	})
	for i, members := range behind {
		n.effects.Replies[answered+i].Behind = members
	}
	return false
}

// upgradeFor returns the Upgrade command that must precede the given commands in their log entry
// because they need a newer version of the replicated state, or nil.
func (n *Node) upgradeFor(queue []queuedProposal) *kv.Command {
	wanted := uint64(0)
	for i := range queue {
		wanted = max(wanted, queue[i].command.BatchVersion())
	}
	if wanted <= n.machine.Version() {
		return nil
	}
	return n.upgradeTo(wanted)
}

// upgradeTo returns the command that upgrades the replicated state to the given version. The
// command carries the configured limits. HistorySpareBytes among them is set to 0 unless the
// cluster is new, because nothing records whether an operator chose the limits of an existing
// state.
func (n *Node) upgradeTo(version uint64) *kv.Command {
	limits := n.config.Limits
	limits.MemoryBytes = n.smallestMemory()
	if n.machine.Version() > 1 || version > n.config.FoundingVersion {
		limits.HistorySpareBytes = 0
	}
	upgrade := &kv.Command{Kind: kv.Upgrade, Limits: &limits}
	if version > 2 {
		upgrade.Version = version
	}
	return upgrade
}

// isFounding reports whether a newly bootstrapped cluster has yet to upgrade its state to
// Config.FoundingVersion, and all its members support that version.
func (n *Node) isFounding() bool {
	version := n.config.FoundingVersion
	if n.machine.Version() >= version {
		return false
	}
	// A leader that has restarted since the cluster formed may not know the version of a founding
	// node that is down. As long as no key was written, it assumes Config.FoundersVersion for such
	// a node, so that the upgrade still comes before the first write. After a change of members,
	// the node may not be a founder.
	membersUnchanged := n.log.confIndex <= FoundingIndex
	known := n.config.FoundersVersion >= version && n.machine.Revision() == 0 && membersUnchanged
	return !slices.ContainsFunc(n.outdatedMembers(version), func(id uint64) bool {
		return !known || n.Applies(id) != 0
	})
}
