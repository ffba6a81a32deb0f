package sim

import (
	"context"
	"fmt"

	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/lockstepdb/lockstep/sim/trace"
)

// endSafety is the task that ends the faults: the cluster is healed and has to come to rest.
func endSafety(w *World, _ *task) {
	w.ended = true
	w.emit(trace.Event{Kind: trace.Heal, What: "everything", Text: "the safety phase is over"})
	w.faults.endAll()
	for _, c := range w.clients {
		c.waiting = nil // what did not find room until now would ask nodes that have left, one deadline after the other
	}
	for _, p := range w.processes {
		if !p.up {
			w.later(p.local.Between(0, 100_000_000), start, p.number, p.life, nil)
		}
	}
	w.later(0, nudge, 0, 0, nil)
	last := w.now
	for i := range w.plan.Operations {
		last = max(last, int64(w.plan.Operations[i].At))
	}
	w.at(last+int64(w.plan.Liveness), endLiveness, 0, 0, nil)
}

// endLiveness is the task at the end of the time in which all must come to rest.
func endLiveness(w *World, t *task) {
	if asked := uint64(w.finalChecks.asked); asked > t.a { // it has come to rest, and is being examined
		w.later(int64(w.plan.Liveness)+finalCheckTime, endLiveness, asked, 0, nil)
		return
	}
	w.over = true
	switch {
	case w.settled():
	case !w.affords(nil):
		w.probe(probeNoQuorum)
	default:
		w.fail("liveness", "%s, %.1f s after all faults ended", w.stuck(), float64(w.plan.Liveness)/1e9)
	}
}

// settled says that every call is finished and all members hold the same state.
func (w *World) settled() bool { return w.stuck() == "" }

// stuck says what is not at rest yet.
func (w *World) stuck() string {
	if w.arrived < len(w.plan.Operations) {
		return "not every operation has begun"
	}
	for _, c := range w.clients {
		if c.open > 0 || len(c.waiting) > 0 {
			return "a client still waits for an answer"
		}
	}
	l := w.leader()
	if l == nil || l.away != "" {
		return "no leader"
	}
	s := l.node.Marks()
	if s.Applied != w.checks.replay.applied() {
		return "the leader has not applied everything that was ever committed"
	}
	if s.Applied != s.Last {
		return "the leader's log holds entries that are not committed yet"
	}
	if l.refusesPuts {
		return "the leader still refuses puts for lack of disk"
	}
	for _, m := range l.members.Members {
		p := w.process(m.ID)
		if !p.has(&m) {
			continue
		}
		if !p.up {
			return "a member is down"
		}
		if p.node.Marks().Applied != s.Applied {
			return "a member lags"
		}
		if p.role.Term != l.role.Term || p.role.Leader != l.number { // it may be about to depose it
			return "a member does not follow the leader"
		}
	}
	for _, p := range w.processes {
		if p.up && p.holds() > 0 {
			return "a node still holds a request for which no client waits"
		}
	}
	if !w.leasesEnd() {
		return "a lease has not ended yet"
	}
	for _, c := range w.watchers {
		if c.lacks() {
			return fmt.Sprintf("watcher %d lacks changes from revision %d on", c.number, c.next)
		}
	}
	return ""
}

// result judges the history and sums up.
func (w *World) result() Result {
	w.history.h.Sort()
	for _, c := range w.controllers {
		c.hangUp()
		c.checkRefusals()
	}
	if w.failure == nil && w.ended && w.settled() {
		w.checks.ending()
	}
	if w.failure == nil {
		w.judge()
	}
	return w.sum()
}

// sum sums up.
func (w *World) sum() Result {
	h := &w.history.h
	return Result{
		Failure: w.failure, TraceHash: w.eventLog.hash.Sum(), Events: w.events, Simulated: w.now, Operations: len(h.Operations),
		Outcomes: w.history.outcomes, Faults: w.faults.injected, Probes: w.reachedByName(), History: h, Steps: w.nodeSteps,
	}
}

// SearchSteps bounds the search for an order of one key's operations. The revisions tell it as a rule; where they do not, a hundred times as
// many steps do not either, and cost more than the rest of the life.
const SearchSteps = 50_000

// judge checks that the history is linearizable.
func (w *World) judge() {
	v := linearizability.Check(context.Background(), &w.history.h, linearizability.Options{Workers: 1, Steps: SearchSteps, Guess: w.guess()})
	switch {
	case v.Verdict == verdict.Linearizable || v.Checked == 0:
	case v.Verdict == verdict.Undecided:
		// The log did not tell which of several lost writes it was, and the search did not find out.
		w.probe(probeUndecided)
	case len(v.Contradictions) > 0:
		w.contradicted(&v.Contradictions[0])
	default:
		for _, k := range v.Keys {
			if k.Contradiction != nil {
				w.contradicted(k.Contradiction)
			}
		}
	}
}

// contradicted fails the life by a contradiction in its history.
func (w *World) contradicted(c *verdict.Contradiction) {
	if w.failure == nil {
		w.fail("linearizability", "%s", c.Sentence)
		w.failure.Contradiction = string(c.Kind)
	}
}
