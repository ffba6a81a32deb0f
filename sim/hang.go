package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// hang has no disk operation return until undo.
func (p *process) hang() (undo func()) {
	d := &p.disk
	if d.hangs++; d.hangs == 1 {
		d.hung++
		d.stalled = p.w.now
		p.w.later(0, watchStall, p.number, d.hung, nil)
	}
	return func() {
		if d.hangs--; d.hangs > 0 {
			return
		}
		waiting := d.waiting
		d.waiting = nil
		for i := range waiting {
			p.w.later(0, waiting[i].does, waiting[i].a, waiting[i].b, waiting[i].it)
		}
	}
}

// hangs keeps a task that needs the disk until that answers again; false if it answers now. The task outlives the process: it says by itself
// whether it is void.
func (p *process) hangs(t *task) bool {
	if p.disk.hangs == 0 {
		return false
	}
	p.disk.waiting = append(p.disk.waiting, *t)
	return true
}

// watchStall is the task that checks, as long as a disk hangs, that this alone does not stop the cluster: where the others are well and form a
// quorum, one of them takes writes within stallMax.
func watchStall(w *World, t *task) {
	p := w.process(t.a)
	d := &p.disk
	if d.hangs == 0 || d.hung != t.b {
		return
	}
	catchesUp := d.behind.shrinks(w, p)
	if w.serves() || !w.wellBut(p) || catchesUp || w.leader() == p && !p.busy() { // nothing was written: it can't know yet
		d.stalled = w.now
	}
	if most := w.stallMax(); w.now-d.stalled > most {
		w.fail("stall", "no node has taken a write for %.1f s, though only the disk of n%d hangs", float64(w.now-d.stalled)/1e9, p.number)
		return
	}
	w.later(int64(w.plan.Node.Tick), watchStall, t.a, t.b, nil)
}

// nudge is the task that has a leader write something whose disk will never answer: by reads alone it can't know that, and would lead on.
func nudge(w *World, t *task) {
	if !slices.ContainsFunc(w.processes, func(p *process) bool { return p.away == plan.DiskHang }) {
		return
	}
	if l := w.leader(); l != nil && l.away == plan.DiskHang && !l.busy() {
		w.nudges++
		w.clients[0].begin(&call{plan: &plan.Operation{Client: 1, Do: plan.Delete, Key: "k1", Number: nudgeNumbers + w.nudges}})
	}
	w.later(int64(w.plan.Node.Tick)*int64(w.plan.Node.ElectionTicks), nudge, t.a, t.b, nil)
}

// nudgeNumbers is above the numbers of all other operations.
const nudgeNumbers = 1_000_000

// stallElections is how many election timeouts writes may rest because a disk hangs: 5 s at a node's own defaults.
const stallElections = 10

// stallMax is that time in nanoseconds, on a network that may be slower than elections like it.
func (w *World) stallMax() int64 {
	n := &w.plan.Network
	slow := 2*int64(n.LatencyMax+w.plan.Disk.SyncMax) + int64(n.ReorderMax)
	return stallElections * (int64(w.plan.Node.Tick)*int64(w.plan.Node.ElectionTicks) + slow)
}

// serves says whether somebody takes writes: the newest leader, if its disk answers and it has committed an entry of its own term, though it may have much
// to apply before that.
func (w *World) serves() bool {
	l := w.leader()
	return l != nil && l.disk.hangs == 0 && w.checks.committed[l.node.Marks().Commit].mark.term == l.role.Term
}

// wellBut says whether nothing is wrong except the disk of one process, and the others can do without that.
func (w *World) wellBut(p *process) bool {
	if w.now < w.network.echoes {
		return false
	}
	for i := range w.faults.undo {
		switch w.plan.Faults[i].Do {
		case plan.Drift:
		case plan.DiskHang:
			if w.faults.struck[i] != p.number {
				return false
			}
		default:
			return false
		}
	}
	for i := range w.budget.latest.Members {
		m := &w.budget.latest.Members[i]
		if q := w.process(m.ID); q != p && (!q.up || q.leaving != nil || !q.has(m)) {
			return false
		}
	}
	return w.affords(p)
}
