package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// hangDisk blocks all disk operations of a process until undo.
func (p *process) hangDisk() (undo func()) {
	d := &p.disk
	if d.hangs++; d.hangs == 1 {
		d.hangCount++
		d.stalledSince = p.w.now
		p.w.after(0, onStallCheck, p.number, d.hangCount, nil)
	}
	return func() {
		if d.hangs--; d.hangs > 0 {
			return
		}
		waiting := d.waiting
		d.waiting = nil
		for i := range waiting {
			p.w.after(0, waiting[i].handler, waiting[i].a, waiting[i].b, waiting[i].arg)
		}
	}
}

// deferIfDiskHangs reports whether the disk hangs, and if so postpones ev until the hang ends. The
// event survives a restart of the process, so its handler must check the incarnation.
func (p *process) deferIfDiskHangs(ev *event) bool {
	if p.disk.hangs == 0 {
		return false
	}
	p.disk.waiting = append(p.disk.waiting, *ev)
	return true
}

// onStallCheck verifies, once a tick while a disk hangs, that this alone does not stop the cluster.
// If the other nodes are healthy and form a quorum, one of them must take writes within stallMax.
func onStallCheck(w *World, ev *event) {
	p := w.process(ev.a)
	d := &p.disk
	if d.hangs == 0 || d.hangCount != ev.b {
		return
	}
	catchesUp := d.catchUp.isCatchingUp(w, p)
	// A leader that has not tried to write cannot know of the hang yet.
	if w.acceptsWrites() || !w.isHealthyExcept(p) || catchesUp || w.leader() == p && !p.isWriting() {
		d.stalledSince = w.now
	}
	if most := w.stallMax(); w.now-d.stalledSince > most {
		w.fail("stall", "no node has taken a write for %.1f s, though only the disk of n%d hangs", float64(w.now-d.stalledSince)/1e9, p.number)
		return
	}
	w.after(int64(w.plan.Node.Tick), onStallCheck, ev.a, ev.b, nil)
}

// onNudgeLeader sends a write to a leader whose disk hangs permanently. With reads alone the leader
// would never notice the hang and never resign.
func onNudgeLeader(w *World, ev *event) {
	if !slices.ContainsFunc(w.processes, func(p *process) bool { return p.permanentFault == plan.DiskHang }) {
		return
	}
	if l := w.leader(); l != nil && l.permanentFault == plan.DiskHang && !l.isWriting() {
		w.nudges++
		w.clients[0].begin(&call{plan: &plan.Operation{Client: 1, Do: plan.Delete, Key: "k1", Number: nudgeNumbers + w.nudges}})
	}
	w.after(int64(w.plan.Node.Tick)*int64(w.plan.Node.ElectionTicks), onNudgeLeader, ev.a, ev.b, nil)
}

// nudgeNumbers is the base of those writes' operation numbers. It is above the numbers of all other
// operations.
const nudgeNumbers = 1_000_000

// stallElections is for how many election timeouts a cluster may take no writes. With a node's
// defaults that is 5 s.
const stallElections = 10

// stallMax returns the longest allowed stall in nanoseconds. It allows for a network and disks that
// are slow compared with the election timeout.
func (w *World) stallMax() int64 {
	n := &w.plan.Network
	slow := 2*int64(n.LatencyMax+w.plan.Disk.SyncMax) + int64(n.ReorderMax)
	return stallElections * (int64(w.plan.Node.Tick)*int64(w.plan.Node.ElectionTicks) + slow)
}

// acceptsWrites reports whether the newest leader takes writes: its disk responds, and it has
// committed an entry of its own term. It may still have many entries to apply.
func (w *World) acceptsWrites() bool {
	l := w.leader()
	return l != nil && l.disk.hangs == 0 && w.checks.committed[l.node.Marks().Commit].id.term == l.role.Term
}

// isHealthyExcept reports whether p's hanging disk is the only fault, apart from clock drift, and
// the cluster can do without p.
func (w *World) isHealthyExcept(p *process) bool {
	if w.now < w.network.replaysUntil {
		return false
	}
	for i := range w.faults.undo {
		switch w.plan.Faults[i].Do {
		case plan.Drift:
		case plan.DiskHang:
			if w.faults.victims[i] != p.number {
				return false
			}
		default:
			return false
		}
	}
	for i := range w.budget.latest.Members {
		m := &w.budget.latest.Members[i]
		if q := w.process(m.ID); q != p && (!q.up || q.shutdown != nil || !q.isMember(m)) {
			return false
		}
	}
	return w.canLose(p)
}
