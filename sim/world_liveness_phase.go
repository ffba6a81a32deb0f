package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/trace"
)

// onSafetyPhaseEnd heals the faults and starts the liveness phase, in which the cluster must become
// quiescent.
func onSafetyPhaseEnd(w *World, _ *event) {
	w.healed = true
	w.emit(trace.Event{Kind: trace.Heal, What: "everything", Text: "the safety phase is over"})
	w.faults.healAll()
	for _, c := range w.clients {
		// Drop the operations that still wait for the client's pipeline. They could call removed
		// nodes and would then time out one after another.
		c.waiting = nil
	}
	for _, p := range w.processes {
		if !p.up {
			p.after(p.random.Between(0, 100_000_000), onStart, nil)
		}
	}
	w.after(0, onNudgeLeader, 0, 0, nil)
	last := w.now
	for i := range w.plan.Operations {
		last = max(last, int64(w.plan.Operations[i].At))
	}
	w.at(last+int64(w.plan.Liveness), onLivenessPhaseEnd, 0, 0, nil)
}

// onNudgeLeader sends a write to a leader whose disk hangs permanently. With reads alone the leader
// would never notice the hang and never resign.
func onNudgeLeader(w *World, ev *event) {
	if !slices.ContainsFunc(w.processes, func(p *process) bool { return p.permanentFault == plan.DiskHang }) {
		return
	}
	if l := w.leader(); l != nil && l.permanentFault == plan.DiskHang && !l.isWriting() {
		w.nudges++
		w.clients[0].begin(&call{
			plan: &plan.Operation{Client: 1, Do: plan.Delete, Key: "k1", Number: nudgeNumbers + w.nudges},
		})
	}
	w.reschedule(ev, w.electionTimeout())
}

// nudgeNumbers is the base of the operation numbers of the writes that onNudgeLeader sends. It is
// above the numbers of all other operations.
const nudgeNumbers = 1_000_000
