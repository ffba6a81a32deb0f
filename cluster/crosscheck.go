package cluster

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster/internal/crosscheck"
)

// Raft assumes that a node remembers what it has acknowledged. This file checks that assumption
// with the evidence of package crosscheck. A peer's report in a handshake reaches the node before
// any message on that connection, so:
//
//   - A node that has less than a peer has recorded of it stops, as after lost entries, before it
//     has processed a message of that peer. Only the node itself compares, since what a peer knows
//     of its present state may be stale.
//   - Two nodes whose committed logs differ exchange no Raft message. Neither counts for the
//     other's quorum, or overwrites the other's log with a snapshot. Both keep running, since
//     either may have the only copy of a write, until an operator replaces one.

const (
	// reportNanos is the interval between a node's reports to each member. An idle node stops after
	// reportRepeats equal ones: a broken connection is followed by a handshake, which has a report.
	reportNanos   = 500_000_000
	reportRepeats = 3
	// reportSamples is how many of the newest samples such a report has. A handshake has all.
	reportSamples = 8
	// outdatedSilenceNanos is how long a member must have been silent before a process that calls
	// itself outdated is taken for that member, and not for a stray copy of it.
	outdatedSilenceNanos = 1_000_000_000
)

// evidence is a node's state for checking directories.
type evidence struct {
	sampler    crosscheck.Sampler
	peers      []peerEvidence // at most crosscheck.PeersMax
	reportedAt uint64         // in ticks
	reported   crosscheck.Progress
	repeats    int // how often that was sent
	// saved is the node's own progress in its recovered record, until the first Step has compared
	// it with the log.
	saved crosscheck.Progress
}

type peerEvidence struct {
	crosscheck.Peer
	heardAt uint64 // the tick of the peer's last message
	// knowsDirectory is set once a handshake of the peer has named this node's data directory.
	knowsDirectory bool
}

func (e *evidence) find(id uint64) *peerEvidence {
	for i := range e.peers {
		if e.peers[i].ID == id {
			return &e.peers[i]
		}
	}
	return nil
}

// peer returns the entry for id, which it adds if necessary. Beyond the bound it drops the oldest.
func (e *evidence) peer(id uint64) *peerEvidence {
	if e.find(id) == nil {
		kept := e.peers[max(0, len(e.peers)+1-crosscheck.PeersMax):]
		e.peers = append(kept, peerEvidence{ID: id})
	}
	return e.find(id)
}

func (e *evidence) hasDiverged(id uint64) bool {
	p := e.find(id)
	return p != nil && p.DivergedAt != 0
}

// recoverEvidence continues from a saved record, and samples the recovered log.
func (n *Node) recoverEvidence(r *crosscheck.Record) {
	e := &n.evidence
	for _, p := range r.Peers {
		e.peer(p.ID).Peer = p
	}
	e.saved = r.Own
	e.sampler.Adopt(r.Samples)
	e.sampler.Add(n.log.offset, n.log.offsetTerm, nil)
	for _, entry := range n.log.entries[:n.commit-n.log.offset] {
		e.sampler.Add(entry.GetIndex(), entry.GetTerm(), entry.GetData())
	}
}

// Record returns a copy of the node's evidence. The driver saves it about once a second, passes it
// to the next start in Recovered, and builds handshakes from it. Only the goroutine that calls Step
// may call Record.
func (n *Node) Record() *crosscheck.Record {
	r := &crosscheck.Record{Own: n.durableProgress(), Samples: n.evidence.sampler.Newest(crosscheck.SamplesMax)}
	for i := range n.evidence.peers {
		r.Peers = append(r.Peers, n.evidence.peers[i].Peer)
	}
	return r
}

// durableProgress returns what no crash can take from this node.
func (n *Node) durableProgress() crosscheck.Progress {
	hs := n.log.hardState
	p := crosscheck.Progress{Term: hs.Term, Vote: hs.Vote, Commit: hs.Commit}
	switch {
	case hs.Term != n.term: // the log cache may hold the entries of a later leader
		return p
	case n.role.State == Leader:
		p.Acked = n.log.lastDurable
	case n.acks.term == hs.Term:
		p.Acked = n.acks.index
	}
	p.AckedTerm, _ = n.log.Term(p.Acked) // 0 if it is compacted
	return p
}

// sendReports runs at each tick, and reports to all members once in reportNanos.
func (n *Node) sendReports() {
	e := &n.evidence
	if int64(n.clock.ticks-e.reportedAt)*n.config.TickNanos < reportNanos {
		return
	}
	e.reportedAt = n.clock.ticks
	e.peers = slices.DeleteFunc(e.peers, func(p peerEvidence) bool { return slices.Contains(n.members.Removed, p.ID) })
	r := crosscheck.Report{Own: n.durableProgress(), Samples: e.sampler.Newest(reportSamples)}
	assertReportDecodes(&r)
	if e.repeats++; r.Own != e.reported {
		e.reported, e.repeats = r.Own, 1
	}
	for i := range n.members.Members {
		if m := &n.members.Members[i]; m.ID != n.config.ID && (e.repeats <= reportRepeats || e.hasDiverged(m.ID)) {
			r.DivergedAt, r.Replace = e.peer(m.ID).DivergedAt, m.Lost && n.role.State == Leader
			n.sendOwn(MsgProgress, m.ID, r.Append)
		}
	}
}

// crosscheckMessage handles a peer's message if it is a report. It reports whether the message is
// another one that the node may process.
func (n *Node) crosscheckMessage(m *raftpb.Message) bool {
	p := n.evidence.find(m.GetFrom())
	if p != nil {
		p.Outdated, p.heardAt = false, n.clock.ticks
	}
	if KindOf(m) == MsgProgress {
		n.onReport(m.GetFrom(), crosscheck.DecodeReport(bodyOf(m)))
		return false
	}
	return p == nil || p.DivergedAt == 0
}

// onReport handles a peer's report, which is nil if it was malformed.
func (n *Node) onReport(from uint64, r *crosscheck.Report) {
	if r == nil {
		return
	}
	if r.Outdated {
		if member, found := n.members.FindNode(NodeNumber(from)); found && member.ID != n.config.ID {
			n.evidence.peer(member.ID).Outdated = true
		}
		return
	}
	p := n.evidence.peer(from)
	p.knowsDirectory = p.knowsDirectory || r.KnowsRecipient
	if _, member := n.members.Find(from); member { // the handshake has then checked its instance
		p.Progress, p.Outdated = p.Merge(r.Own), false
	}
	n.noteDivergence(from, r.DivergedAt)
	n.compareSamples(from, r.Samples)
	n.stopIfOutdated(from, r.Yours)
	if r.Replace && p.DivergedAt != 0 {
		// A quorum has committed the operator's choice, so this node makes way for its successor.
		n.fail(Contradiction{Kind: DivergedLogs, Peer: from, Index: p.DivergedAt})
	}
}

// stopIfOutdated stops the node if it has less than it had when it reported earlier, which the
// node witness has recorded.
func (n *Node) stopIfOutdated(witness uint64, earlier crosscheck.Progress) {
	last := n.lastAppended()
	now := crosscheck.Progress{Term: n.term, Vote: n.vote, Commit: n.commit, Acked: last}
	now.AckedTerm, _ = n.log.Term(earlier.Acked)
	if lost := now.Lacks(earlier); lost != "" && n.lostEntries == nil {
		acknowledged := max(earlier.Commit, earlier.Acked)
		n.stopForLostEntries(&LostEntriesError{
			Node: n.config.ID, Last: last, Acknowledged: acknowledged, witness: witness, lost: lost,
		}, max(acknowledged, last+1))
	}
}

func (n *Node) compareSamples(peer uint64, theirs crosscheck.Samples) {
	n.noteDivergence(peer, n.evidence.sampler.Newest(crosscheck.SamplesMax).Conflict(theirs))
	// A leader has written all entries of its term, so its log has them even before it commits
	// them. Otherwise the term has had two leaders, whose entries raft can't distinguish.
	for _, s := range theirs {
		if n.role.State != Leader || s.Term != n.term || s.Index <= n.log.offset {
			continue
		}
		if e, err := n.log.Entries(s.Index, s.Index+1, 0); err != nil || !s.Matches(e[0].GetTerm(), e[0].GetData()) {
			n.noteDivergence(peer, s.Index)
		}
	}
}

// noteDivergence records that the peer's log differs from this node's at index, unless that is 0.
func (n *Node) noteDivergence(peer, index uint64) {
	if index != 0 && !n.evidence.hasDiverged(peer) {
		n.evidence.peer(peer).DivergedAt = index
	}
}

// attachSamples adds this leader's samples to a MsgSnap, whose context raft ignores.
func (n *Node) attachSamples(m *raftpb.Message) {
	m.Context = (&crosscheck.Report{Samples: n.evidence.sampler.Newest(crosscheck.SamplesMax)}).Append(nil)
}

// adoptSamples reports whether the snapshot of a MsgSnap continues this node's committed log. If
// so, the node takes over the leader's samples, since it will never see those entries.
func (n *Node) adoptSamples(m *raftpb.Message) bool {
	meta := m.GetSnapshot().GetMetadata()
	theirs := crosscheck.Samples{{Index: meta.GetIndex(), Term: meta.GetTerm()}}
	if r := crosscheck.DecodeReport(m.GetContext()); r != nil {
		theirs = r.Samples
	}
	if n.compareSamples(m.GetFrom(), theirs); n.evidence.hasDiverged(m.GetFrom()) {
		return false
	}
	// Raft ignores a snapshot whose last entry the log has, and the node applies its own entries.
	if term, _ := n.log.Term(meta.GetIndex()); term != meta.GetTerm() {
		n.evidence.sampler.Adopt(theirs)
	}
	return true
}

// attachTerm adds the term of a committed entry to its acknowledgement, in a field that raft
// ignores there. Raft answers an append below its commit index by acknowledging that index, without
// comparing any entry.
func (n *Node) attachTerm(m *raftpb.Message) {
	if !m.GetReject() && m.GetTerm() == n.term && m.GetIndex() <= n.commit && n.appends.snapshots == 0 {
		if term, _ := n.log.Term(m.GetIndex()); term != 0 {
			m.LogTerm = new(term)
		}
	}
}

// checkAcknowledgement reports whether an append response may be passed to raft. A leader's log has
// all committed entries and all that it has sent, so the acknowledgement of any other entry proves
// that the logs have diverged. Raft would count it as a copy of the leader's own entries.
func (n *Node) checkAcknowledgement(m *raftpb.Message) bool {
	if m.GetReject() || m.GetTerm() != n.term || n.role.State != Leader {
		return true
	}
	term, _ := n.log.Term(m.GetIndex())
	if m.GetIndex() > n.log.lastCached() || term != 0 && m.GetLogTerm() != 0 && m.GetLogTerm() != term {
		n.noteDivergence(m.GetFrom(), m.GetIndex())
		return false
	}
	return true
}

// withholdFromDiverged drops this Step's messages to diverged peers, except for reports. Such a
// peer may not have found the divergence yet, and would accept them.
func (n *Node) withholdFromDiverged() {
	n.effects.Messages = slices.DeleteFunc(n.effects.Messages, func(m *raftpb.Message) bool {
		return n.evidence.hasDiverged(m.GetTo()) && KindOf(m) != MsgProgress
	})
}

// contradictions returns Status.Contradictions.
func (n *Node) contradictions() (list []Contradiction) {
	for i := range n.evidence.peers {
		switch p := &n.evidence.peers[i]; {
		case p.DivergedAt != 0:
			list = append(list, Contradiction{Kind: DivergedLogs, Peer: p.ID, Index: p.DivergedAt})
		case p.Outdated && int64(n.clock.ticks-p.heardAt)*n.config.TickNanos > outdatedSilenceNanos:
			list = append(list, Contradiction{Kind: OutdatedPeer, Peer: p.ID})
		}
	}
	return list
}
