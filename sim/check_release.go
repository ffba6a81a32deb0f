package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/wire"
	"github.com/lockstepdb/lockstep/internal/peering"
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

var (
	probeSwitchAfterUpgrade = newProbe("switch after an upgrade",
		"a leader proposed a format version that some node had lacked")
	probeReleaseRefused = newProbe("older release refused after the switch",
		"a node that can't apply the log was added, and its peers refused it")
	probeLateDowngrade = newRareProbe("node downgraded just before the switch",
		"a leader proposed the switch on a report that was out of date")
)

// entryVersion returns the format version that a node needs to apply an entry, and whether the
// entry switches to that version.
func entryVersion(e *raftpb.Entry) (version uint64, switches bool) {
	if !holdsCommands(e) {
		return 1, false
	}
	b, _ := kv.DecodeBatch(e.GetData()) // recordCommit reports an entry that does not decode
	for i := range b.Commands {
		switches = switches || b.Commands[i].Kind == kv.Upgrade
	}
	return uint64(b.Version), switches
}

// checkEntriesReadable verifies that a process gets only entries that its release can decode, and
// checks the switches that it proposes as leader.
func (p *process) checkEntriesReadable(entries []*raftpb.Entry) {
	if p.w.plan.Releases.Older == 0 || !p.runsOlderRelease() && p.role.State != cluster.Leader {
		return
	}
	for _, e := range entries {
		version, switches := entryVersion(e)
		if version > p.release.version {
			p.w.fail("release", "n%d knows format version %d, and its log gets entry %d of version %d",
				p.number, p.release.version, e.GetIndex(), version)
		}
		if switches && p.role.State == cluster.Leader && e.GetTerm() == p.role.Term {
			p.checkSwitch(e.GetIndex(), version)
		}
	}
}

// checkSwitch verifies that every node that is a member at that index of the leader's log supports
// the version to which the entry switches.
func (p *process) checkSwitch(index, version uint64) {
	w := p.w
	if version <= p.machine.Version() {
		return
	}
	w.releases.proposed = max(w.releases.proposed, version)
	if version > uint64(w.plan.Releases.Older) {
		w.probe(probeSwitchAfterUpgrade)
	}
	var members []uint64
	for _, m := range p.members.Members {
		members = append(members, m.ID)
	}
	for i := p.node.Marks().Applied + 1; i < index; i++ {
		var change raftpb.ConfChangeV2
		if e := w.checks.view(p).at(i); e != nil && e.entry.GetType() == raftpb.EntryConfChangeV2 &&
			proto.Unmarshal(e.entry.GetData(), &change) == nil &&
			change.GetChanges()[0].GetType() == raftpb.ConfChangeAddLearnerNode {
			members = append(members, change.GetChanges()[0].GetNodeId())
		}
	}
	for _, node := range members {
		member, _ := p.members.Find(node)
		switch q := w.process(node); {
		case q.release.version >= version:
		case q.release.downgraded && p.node.Applies(node) != q.release.version:
			// The leader has no report of the downgrade yet. kv.BatchVersion documents this case.
			w.probe(probeLateDowngrade)
			q.after(0, onLateDowngrade, nil)
		case w.plan.Replacement != "" && member.ID != 0 && !q.hasDirectoryOf(&member):
		case w.replacements.requested[cluster.NodeNumber(node)], q.hasTwin:
			// The switch for a replacement does not wait for a member that is taken for lost.
			q.after(0, onLateDowngrade, nil)
		default:
			w.fail("release", "n%d proposes the switch to format version %d, and the member n%d knows version %d",
				p.number, version, node, q.release.version)
		}
	}
}

// checkStateReadable verifies that a process can read a state that it has recovered or received.
func (p *process) checkStateReadable(m *kv.Machine) {
	if m.Version() > p.release.version {
		p.w.fail("release", "n%d knows format version %d, and gets a snapshot of version %d",
			p.number, p.release.version, m.Version())
	}
}

// checkCallReadable reports whether the process can decode a forwarded call. Otherwise it closes
// the connection, and with it all other calls. A peer may cause that only just after a downgrade.
func (p *process) checkCallReadable(from *process, c *peering.Call) bool {
	if c.Command == nil || c.Command.BatchVersion() <= p.release.version {
		return true
	}
	if !p.release.downgraded {
		p.w.fail("release", "n%d knows format version %d, and n%d forwards a command of version %d to it",
			p.number, p.release.version, from.number, c.Command.BatchVersion())
	}
	return false
}

// checkReplyReadable verifies that the reply to a request of version 1 has no optional parts if the
// forwarding process runs the first release, which closes the connection for them. A process that
// was downgraded too late is exempt, because the leader may have switched.
func (c *forwardConn) checkReplyReadable(id uint64, payload []byte) {
	p, h := c.from, c.requests[id]
	if p.release.version > 1 || p.isOutdated() || h == nil || h.admitted == nil {
		return
	}
	// A simulated older release also forwards requests that a real one does not know.
	q := h.admitted
	if q.command.BatchVersion() > 1 || (q.change != nil && q.change.Kind > cluster.Remove) {
		return
	}
	// Today's decoder would accept the parts, so this reads the fields of the first release.
	r := wire.Read(payload)
	_, _, _, _, _ = r.Number(), r.Byte(), r.Byte(), r.Number(), r.Number() // id to index
	_, _ = r.Byte(), r.Byte()                                              // status and flags
	for range 5 {
		r.Number() // the rest of the result
	}
	if r.End() != nil {
		c.to.w.fail("release", "n%d knows format version 1, and n%d sends it a reply with parts of a later version",
			p.number, c.to.number)
	}
}
