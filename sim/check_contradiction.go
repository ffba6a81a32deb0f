package sim

import (
	"errors"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/sim/plan"
	"go.etcd.io/raft/v3/raftpb"
)

var (
	probeDiverged = newProbe("logs diverged",
		"after an outdated node had voted, two nodes reported that their committed logs differ")
	probeAlarmKept        = newProbe("contradiction kept over a restart", "a node started with a recorded contradiction")
	probeDivergedReplaced = newRareProbe("diverged node replaced", "an operator made a diverged node stop")
	probeFounderStopped   = newProbe("founder of an empty cluster stopped",
		"a member of the earlier cluster greeted a wiped founder")
)

// contradictionChecker verifies that no node reports a contradiction without a reason. Once the
// cluster has lost acknowledged writes through no fault of its own, it replaces all other checkers,
// which assume one committed log. It then verifies that the nodes notice the loss, and keep what is
// left. safetyChecker.committed remains the log from before the loss.
type contradictionChecker struct {
	w    *World
	lost bool // the other checkers are off
	// mistaken has the indexes at which raft may have taken a node's uncommitted entry for that of
	// a leader with another log.
	mistaken []uint64
}

// alarmNanos is how long nodes may take to notice a contradiction once the faults have ended.
const alarmNanos = 3_000_000_000

// endGuarantees is called when the cluster may lose acknowledged writes. It ends the run, unless
// the plan is made for that, or asks what the clients see.
func (c *contradictionChecker) endGuarantees() {
	w := c.w
	if w.checksOnlyClients() {
		w.checks.noteFork(0)
		return
	}
	w.addCaveat("the usual checks ended early, since the faults may have lost acknowledged writes")
	if w.finished = w.finished || !w.plan.Diverges; !w.finished && !c.lost {
		c.lost = true
		for _, p := range w.processes {
			p.fork = c.findFork(p)
		}
		w.atFunc(max(w.now, int64(w.plan.Safety))+alarmNanos, c.checkAlarms)
	}
}

// findFork returns the first index at which a node's log differs from the committed one, or 0. A
// deposed leader has such entries, which the outdated node may now help it to commit.
func (c *contradictionChecker) findFork(p *process) uint64 {
	for at := uint64(1); at <= c.w.checks.commitIndex(); at++ {
		if e := c.w.checks.view(p).at(at); e != nil && e.id != c.w.checks.committed[at].id {
			return at
		}
	}
	return 0
}

// conflict returns an index at which the committed logs of a node and of one of its members differ,
// or 0.
func (p *process) conflict(q *process) uint64 {
	if m, _ := p.members.Find(q.id); !p.up || !q.up || m.Instance != q.instance || min(p.fork, q.fork) != 0 {
		return 0
	}
	if at := p.fork + q.fork; at <= min(p.node.Marks().Commit, q.node.Marks().Commit) {
		return at
	}
	return 0
}

// checkStep follows a node's log, and verifies that nodes with different committed logs neither
// overwrite each other's entries nor count each other for a quorum. commit is the node's commit
// index before the step.
func (c *contradictionChecker) checkStep(p *process, commit uint64, events []cluster.Event, e *cluster.Effects) {
	w, before := c.w, p.fork
	for i := range events {
		if m := events[i].Message; m.GetType() == raftpb.MsgSnap {
			p.snapshotFork = w.process(m.GetFrom()).fork
		}
	}
	for _, a := range e.Appends {
		if a.Snapshot.Index != 0 {
			if p.fork = p.snapshotFork; p.fork > a.Snapshot.Index {
				p.fork = 0
			}
		}
		for _, entry := range a.Entries {
			if at := entry.GetIndex(); at <= w.checks.commitIndex() && (p.fork == 0 || at <= p.fork) {
				if p.fork = 0; entryIDOf(entry) != w.checks.committed[at].id {
					p.fork = at
				}
			}
		}
	}
	if at := before + p.fork; min(before, p.fork) == 0 && at != 0 && at <= commit {
		w.fail(contradictionCheck, "n%d gives up its committed entry %d for another log", p, aboutIndex(at))
	}
	// In a term that has had two leaders, raft takes an uncommitted entry for the other leader's,
	// and acknowledges it, also in response to a snapshot that ends with it. The nodes notice that
	// only from a report after the commit. Until then either may lead, and pass its entry on.
	for i := range events {
		if m := events[i].Message; m.GetType() == raftpb.MsgApp || m.GetType() == raftpb.MsgSnap {
			l := w.process(m.GetFrom())
			at := l.fork + p.fork
			isMistaken := min(l.fork, p.fork) == 0 && commit < at && at <= p.node.Marks().Last
			if isMistaken && !slices.Contains(c.mistaken, at) {
				c.mistaken = append(c.mistaken, at)
			}
		}
	}
	for _, m := range e.Messages {
		if cluster.KindOf(m) != cluster.MsgProgress && p.reports(m.GetTo()) {
			w.fail(contradictionCheck, "n%d sends a %v to n%d, which it knows as diverged",
				p, m.GetType(), aboutNode(m.GetTo()))
		}
	}
	for _, peer := range p.node.Status().Peers {
		// A deposed leader may still count what the peer had before it went back.
		acked := slices.ContainsFunc(events, func(e cluster.Event) bool {
			m := e.Message
			return m.GetType() == raftpb.MsgAppResp && m.GetFrom() == peer.ID && m.GetIndex() == peer.Match &&
				m.GetTerm() == p.role.Term && !m.GetReject()
		})
		q := w.process(peer.ID)
		if at := p.conflict(q); acked && at != 0 && at <= peer.Match && !slices.Contains(c.mistaken, at) {
			w.fail(contradictionCheck, "n%d counts n%d for entry %d, though their logs differ at entry %d",
				p, aboutNode(peer.ID), aboutIndex(peer.Match), aboutIndex(at))
		}
	}
}

// reports reports whether a running node lists a peer as diverged.
func (p *process) reports(peer uint64) bool {
	return slices.ContainsFunc(p.node.Status().Contradictions, func(c cluster.Contradiction) bool {
		return c.Kind == cluster.DivergedLogs && c.Peer == peer
	})
}

// checkAlarms ends the run. All nodes whose committed logs differ must have reported each other.
func (c *contradictionChecker) checkAlarms() {
	w := c.w
	w.finished = true
	for _, p := range w.processes {
		if p.up && p.greeted {
			w.fail(contradictionCheck, "n%d serves an empty cluster, though an earlier member has greeted it", p)
		}
		for _, q := range w.processes {
			switch at := p.conflict(q); {
			case at == 0:
			case p.reports(q.id):
				w.probe(probeDiverged)
			default:
				w.fail(contradictionCheck, "n%d does not report that its entry %d differs from that of n%d",
					p, aboutIndex(at), q)
			}
		}
	}
}

// checkNoFalseAlarm returns the contradictions of a running node, and verifies that a fault
// explains each.
func (c *contradictionChecker) checkNoFalseAlarm(p *process) []cluster.Contradiction {
	alarms := append(p.node.Status().Contradictions, p.identity.Contradictions()...)
	for _, alarm := range alarms {
		if !c.lost && (alarm.Kind != cluster.OutdatedPeer || !slices.ContainsFunc(c.w.processes, func(q *process) bool {
			explained := q.stopped || q.outdated || q.hasTwin || len(q.earlier) > 0
			return q.configured == cluster.NodeNumber(alarm.Peer) && explained
		})) {
			c.w.fail(contradictionCheck, "n%d raises a false alarm: %v", p, alarm)
		}
	}
	return alarms
}

// checkStart verifies that a restart clears neither a stop nor a recorded contradiction.
func (c *contradictionChecker) checkStart(p *process) {
	if p.stopped {
		c.w.fail(contradictionCheck, "n%d runs again with the directory for which it has stopped", p)
	}
	for _, alarm := range p.alarms {
		if alarm.Kind != cluster.DivergedLogs {
			continue
		}
		if c.w.probe(probeAlarmKept); !p.reports(alarm.Peer) {
			c.w.fail(contradictionCheck, "n%d has forgotten in a restart that n%d has diverged",
				p, aboutNode(alarm.Peer))
		}
	}
}

// stopForContradiction reports whether a node's fatal error is an operator's choice between two
// diverged logs. If so, the process exits.
func (p *process) stopForContradiction(err error) bool {
	if _, ok := errors.AsType[cluster.Contradiction](err); !ok || !p.isReplacedByPlan() {
		return false
	}
	p.w.probe(probeDivergedReplaced)
	p.exitOrApply(err, false)
	return true
}

// checkReplacement verifies that only an operator gives up a node that its leader knows as
// diverged.
func (c *contradictionChecker) checkReplacement(p *process) {
	if l := c.w.leader(); c.lost && l != nil && l.reports(p.id) && !p.isReplacedByPlan() {
		c.w.fail(contradictionCheck, "n%d has diverged, and is replaced without an operator", p)
	}
}

// isReplacedByPlan reports whether an operator asks for the node's replacement.
func (p *process) isReplacedByPlan() bool {
	return p.w.healed || slices.ContainsFunc(p.w.plan.Operations, func(o plan.Operation) bool {
		return o.Do == plan.Replace && o.Node == int(p.configured)
	})
}

// checkFounderStop verifies that a founder that stops for an earlier cluster is not of that
// cluster.
func (c *contradictionChecker) checkFounderStop(p *process, err error) {
	if c.w.probe(probeFounderStopped); c.w.founding.isFounder(p) {
		c.w.fail(contradictionCheck, "n%d has the data of the first cluster, and stops: %v", p, err)
	}
	p.stopped = !isInjected(err)
}
