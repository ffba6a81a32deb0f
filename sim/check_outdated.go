package sim

import (
	"cmp"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// This file verifies that a node which has lost synced writes takes no part. There are two
// exceptions: the last second before a crash is cut off, or the entire directory goes back, and in
// both cases no peer that the node reaches has recorded more.

var (
	probeDamageHarmless = newProbe("node started despite a damaged file",
		"a node lost nothing that it had synced")
	probeLostVote = newProbe("node started without its term or vote",
		"a directory went back to before an election")
	probeException = newProbe("outdated node took part",
		"no peer that the node reached had recorded more, so the guarantees ended")
)

// checkStartAfterLoss verifies that a node which has started despite the damage r has lost nothing,
// unless it can't know of the loss. It has started from the snapshot with that index, and epoch
// counts its starts.
func (p *process) checkStartAfterLoss(r *corruption, snapshot, epoch uint64) {
	w, now, before := p.w, &p.durable, r.before
	now.reset()
	p.readDurable()
	lost := now.lastLostEntry(before)
	if lost != nil && lost.index <= snapshot {
		lost = nil
	}
	lostVote := now.term < before.term || now.term == before.term && now.vote != before.vote
	switch {
	case r.name == logEndFile && r.cut:
		w.fail(rotCheck, "n%d started, though %v", p, r)
	case lost == nil && !lostVote && now.commit >= before.commit && now.snapshotIndex >= before.snapshotIndex &&
		epoch > p.epoch:
		w.probe(probeDamageHarmless)
		return
	case !r.excused:
		w.fail(rotCheck, "n%d started without writes that it had synced, though %v", p, r)
	case lostVote:
		w.probe(probeLostVote)
	case lost != nil:
		w.probe(probeStartWithLostWrite)
	}
	p.lostWrite, p.beforeLoss = lost, before
	p.mustStop = epoch <= p.epoch || !w.toleratesLostWrite(p, before)
	p.dataLost = p.mustStop
	v := w.checks.view(p)
	v.ackedIndex, v.promisedTerm, v.vote = 0, 0, 0
}

// promise is a lower bound of what a node has made durable: a term, its vote in that term or 0, and
// the index of an entry of that term or 0.
type promise struct {
	instance          cluster.Instance
	term, vote, index uint64
}

// promises holds what a node has heard in the reports of its peers, by process number.
type promises [plan.NodesMax + plan.SparesMax + 1]promise

// isBrokenBy reports whether p's directory has less than it has promised.
func (m promise) isBrokenBy(p *process) bool {
	d := &p.durable
	return m.instance == p.instance && (d.term < m.term ||
		d.term == m.term && (m.vote != 0 && d.vote != m.vote || max(d.first+uint64(len(d.entries)), 1) <= m.index))
}

// checkReports follows the reports in a node's step, without decoding them. If Raft does not
// tolerate what the node has lost, it may ask for pre-votes, which changes nothing. If it does
// more, a peer must not have warned it, and the guarantees end. s is from before the step.
func (p *process) checkReports(s cluster.Marks, events []cluster.Event, e *cluster.Effects) {
	w := p.w
	for i := range events {
		m := events[i].Message
		if q := w.process(cmp.Or(m.GetFrom(), events[i].Peer)); q != nil {
			p.warned = p.warned || p.links[q.number-1].warns &&
				(m != nil || events[i].Kind == cluster.EventMemberReport)
			if _, member := p.members.Find(q.id); member && cluster.KindOf(m) == cluster.MsgProgress {
				p.heard[q.number] = w.reported[sentReport{m.GetFrom(), string(m.GetContext())}]
			}
		}
	}
	takesPart := e.Role != nil && e.Role.State == cluster.Leader
	for _, m := range e.Messages {
		if k := cluster.KindOf(m); k != cluster.MsgProgress {
			takesPart = takesPart || (k != cluster.MsgPreVote && !k.IsOwn() && !m.GetReject())
			continue
		}
		// The report may precede the step's other events, so it implies only the state before the
		// step. The checker's view is still that state.
		v := w.checks.view(p)
		sent := promise{instance: p.instance, term: v.promisedTerm, vote: v.vote}
		if h := v.at(min(v.commit, s.Last)); h != nil && h.id.term == sent.term && s.Term == sent.term {
			sent.index = min(v.commit, s.Last)
		}
		w.reported[sentReport{p.id, string(m.GetContext())}] = sent
	}
	switch {
	case !p.mustStop || !takesPart || w.contradictions.lost:
	case p.warned:
		w.fail(contradictionCheck, "n%d takes part, though a peer has recorded more of it than it has", p)
	default:
		w.probe(probeException)
		w.contradictions.endGuarantees()
	}
}

// sentReport identifies a report by its sender's id and its bytes.
type sentReport struct {
	from  uint64
	bytes string
}
