package cluster

import (
	"slices"

	"github.com/lockstepdb/lockstep/kv"
)

// How a cluster begins to use a newer version of the log's commands (kv.BatchVersion), so that an upgrade can be reverted until a client needs
// what is new: the first entry that needs a version begins with the command that switches the state to it. The leader proposes such an entry only
// once every member, learners included, has said in a handshake that it applies that version. Nothing else is to be remembered: until the switch is
// applied each such entry begins with one, and all but the first change nothing.

// onMemberVersion notes which version of commands a peer applies.
func (n *Node) onMemberVersion(peer, version uint64) {
	if n.memberVersions == nil {
		n.memberVersions = map[uint64]uint64{}
	}
	n.memberVersions[peer] = version
}

// Applies is the newest version of the log's commands that a member has said to apply; 0: it has not said.
func (n *Node) Applies(member uint64) uint64 {
	if member == n.config.ID {
		return n.config.VersionMax
	}
	return n.memberVersions[member]
}

// outdatedMembers are the members for which a version is too new, or may be.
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

// refuseUpgrades looks again at what would switch the version. It may have been queued before a learner was added that does not apply it: then it is refused.
// It waits while a change of members is in the log and not applied, since the new member has not said yet what it applies.
func (n *Node) refuseUpgrades() (waits bool) {
	if n.machine.Version() == kv.BatchVersion || n.upgradeFor(n.proposals.queue) == nil {
		return false
	}
	if n.proposals.confChangeTerm == n.term {
		return true
	}
	var behind [][]uint64 // for each command that is refused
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

// upgradeFor returns the command that an entry with these ones must begin with; nil: none.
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

// upgradeTo returns the switch to a version. Only the founding of a cluster gives the history spare
// memory by itself: nothing records whether an operator chose the limits that a state has.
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

// isFounding says whether the switch to Config.FoundingVersion is still to come, and possible.
func (n *Node) isFounding() bool {
	version := n.config.FoundingVersion
	if n.machine.Version() >= version {
		return false
	}
	// A leader that has restarted since the cluster formed may not have heard from a founder that
	// is down. It relies on what the founders said then, so that the switch precedes every write.
	known := n.config.FoundersVersion >= version && n.machine.Revision() == 0
	return !slices.ContainsFunc(n.outdatedMembers(version), func(id uint64) bool {
		return !known || n.Applies(id) != 0
	})
}
