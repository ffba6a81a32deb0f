package sim

import (
	"context"
	"fmt"

	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/lockstepdb/lockstep/sim/trace"
)

// onSafetyPhaseEnd heals the faults and starts the liveness phase, in which the cluster must become
// quiescent.
func onSafetyPhaseEnd(w *World, _ *event) {
	w.healed = true
	w.emit(trace.Event{Kind: trace.Heal, What: "everything", Text: "the safety phase is over"})
	w.faults.healAll()
	for _, c := range w.clients {
		// Queued operations are dropped. They would call removed nodes and wait out one deadline
		// after another.
		c.waiting = nil
	}
	for _, p := range w.processes {
		if !p.up {
			w.after(p.random.Between(0, 100_000_000), onStart, p.number, p.incarnation, nil)
		}
	}
	w.after(0, onNudgeLeader, 0, 0, nil)
	last := w.now
	for i := range w.plan.Operations {
		last = max(last, int64(w.plan.Operations[i].At))
	}
	w.at(last+int64(w.plan.Liveness), onLivenessPhaseEnd, 0, 0, nil)
}

// onLivenessPhaseEnd fails the run if the cluster has a quorum and is not quiescent. ev.a is the
// number of final requests that had been sent when the event was scheduled.
func onLivenessPhaseEnd(w *World, ev *event) {
	if asked := uint64(w.finalChecks.sent); asked > ev.a { // the final requests are making progress
		w.after(int64(w.plan.Liveness)+finalCheckTime, onLivenessPhaseEnd, asked, 0, nil)
		return
	}
	w.finished = true
	switch {
	case w.isQuiescent():
	case !w.canLose(nil):
		w.probe(probeNoQuorum)
	default:
		w.fail("liveness", "%s, %.1f s after all faults ended", w.pendingWork(), float64(w.plan.Liveness)/1e9)
	}
}

// isQuiescent reports whether every call has finished and all members have applied the same log.
func (w *World) isQuiescent() bool { return w.pendingWork() == "" }

// pendingWork describes what keeps the cluster from being quiescent, or returns "".
func (w *World) pendingWork() string {
	if w.arrived < len(w.plan.Operations) {
		return "not every operation has begun"
	}
	for _, c := range w.clients {
		if c.inFlight > 0 || len(c.waiting) > 0 {
			return "a client still waits for an answer"
		}
	}
	l := w.leader()
	if l == nil || l.permanentFault != "" {
		return "no leader"
	}
	s := l.node.Marks()
	if s.Applied != w.checks.model.Applied() {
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
		if !p.isMember(&m) {
			continue
		}
		if !p.up {
			return "a member is down"
		}
		if p.node.Marks().Applied != s.Applied {
			return "a member lags"
		}
		// the member may be about to depose the leader
		if p.role.Term != l.role.Term || p.role.Leader != l.number {
			return "a member does not follow the leader"
		}
	}
	for _, p := range w.processes {
		if p.up && p.openRequests() > 0 {
			return "a node still holds a request for which no client waits"
		}
	}
	if !w.checkLeasesExpire() {
		return "a lease has not ended yet"
	}
	for _, c := range w.watchers {
		if c.isBehind() {
			return fmt.Sprintf("watcher %d lacks changes from revision %d on", c.number, c.next)
		}
	}
	return ""
}

// finish runs the checks of the final state and of the history, and returns the run's result.
func (w *World) finish() Result {
	w.history.h.Sort()
	for _, c := range w.controllers {
		c.endCall()
		c.checkRefusals()
	}
	if w.failure == nil && w.healed && w.isQuiescent() {
		w.checks.checkFinalState()
	}
	if w.failure == nil {
		w.checkLinearizability()
	}
	return w.buildResult()
}

func (w *World) buildResult() Result {
	h := &w.history.h
	return Result{
		Failure: w.failure, TraceHash: w.eventLog.hash.Sum(), Events: w.events, Simulated: w.now, Operations: len(h.Operations),
		Outcomes: w.history.outcomes, Faults: w.faults.injected, Probes: w.reachedByName(), History: h, Steps: w.nodeSteps,
	}
}

// SearchSteps bounds the linearizability checker's search for an order of one key's operations.
// Revisions usually determine the order. Where they do not, a hundred times as many steps do not
// find it either, and cost more than the rest of the run.
const SearchSteps = 50_000

// checkLinearizability verifies that the clients' history is linearizable.
func (w *World) checkLinearizability() {
	v := linearizability.Check(context.Background(), &w.history.h, linearizability.Options{Workers: 1, Steps: SearchSteps, Guess: w.guessRevisions()})
	switch {
	case v.Verdict == verdict.Linearizable || v.Checked == 0:
	case v.Verdict == verdict.Undecided:
		// The log does not show which of several writes with unknown outcomes took effect, and the
		// search ran out of steps.
		w.probe(probeUndecided)
	case len(v.Contradictions) > 0:
		w.failLinearizability(&v.Contradictions[0])
	default:
		for _, k := range v.Keys {
			if k.Contradiction != nil {
				w.failLinearizability(k.Contradiction)
			}
		}
	}
}

// failLinearizability fails the run with a contradiction in its history.
func (w *World) failLinearizability(c *verdict.Contradiction) {
	if w.failure == nil {
		w.fail("linearizability", "%s", c.Sentence)
		w.failure.Contradiction = string(c.Kind)
	}
}
