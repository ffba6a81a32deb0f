package sim

import (
	"errors"
	"slices"

	"github.com/lockstepdb/lockstep/sim/plan"
)

var (
	probeOldDirectoryBack = newProbe("old directory returned in time",
		"a directory returned while its id was still a member")
	probeOldDirectoryLate = newProbe("old directory returned too late",
		"a directory returned after its id was removed")
	probeLateDirectory = newProbe("directory mounted under an applicant",
		"a volume appeared while its node waited for a replacement")
	probeTwinReplaces = newProbe("node replaced while it still ran",
		"a second process took the number of one that the leader could not reach")
)

// restoreOldDirectory exchanges a process's directory for an earlier one, and reports whether it
// did.
func (f *faultInjector) restoreOldDirectory(fault *plan.Fault, p *process) bool {
	w := f.w
	var choice []int
	for i := range p.earlier {
		if p.earlier[i].files != nil {
			choice = append(choice, i)
		}
	}
	current, isMember := w.budget.latest.Find(p.id)
	if len(choice) == 0 || p.swapped || p.retired || isMember && p.isMember(&current) && !w.canLose(p) {
		return false
	}
	at := choice[max(f.random().Below(len(choice)), f.random().Below(len(choice)))]
	old := p.earlier[at]
	p.earlier = slices.Delete(p.earlier, at, at+1)
	if fault.Part == plan.PartLate && p.applicant != nil {
		w.probe(probeLateDirectory)
	} else {
		p.powerOff()
	}
	p.wipe()
	p.disk.mount(old.files)
	p.directoryState, *w.checks.view(p), p.instance = old.directoryState, old.view, old.instance
	p.setID(old.id)
	p.cutPower() // reads the log again
	if _, ok := w.budget.latest.Find(old.id); ok {
		w.probe(probeOldDirectoryBack)
	} else {
		w.probe(probeOldDirectoryLate)
	}
	p.after(int64(fault.For), onStart, nil)
	return true
}

var errRetired = errors.New("stopped permanently, since another process has its number")

// startTwin runs an unused spare with the configuration of p, and at its address. undo stops one of
// the two permanently.
func (f *faultInjector) startTwin(fault *plan.Fault, p *process) (undo func()) {
	w, twin := f.w, f.w.process(uint64(fault.Peer.Node()))
	if twin == p || twin.configured != twin.number || w.budget.latest.HasUsed(twin.number) || !twin.isIntact() ||
		p.hasTwin || twin.hasTwin || p.swapped || !w.founding.isFounded() {
		return nil
	}
	twin.powerOff()
	twin.configured, twin.hasTwin, p.hasTwin = p.configured, true, true
	twin.wipe()
	twin.after(0, onStart, nil)
	moveAddress := func(to, from *process) {
		to.displaced, from.displaced = false, true
		if to.isAlive() {
			to.scheduleHandshakes()
		}
	}
	moveAddress(twin, p)
	stop := func() {}
	if fault.Period > 0 {
		stop = f.repeat(fault, func(random *plan.Stream) {
			if random.Below(2) == 0 {
				moveAddress(p, twin)
			} else {
				moveAddress(twin, p)
			}
		})
	}
	return func() {
		stop()
		// The operator keeps the process that has the number now, and otherwise either.
		stays, goes := twin, p
		m, _ := w.budget.latest.FindNode(p.configured)
		if p.isMember(&m) || !twin.isMember(&m) && p.random.Below(2) == 0 {
			stays, goes = p, twin
		}
		moveAddress(stays, goes)
		if goes.retired = true; goes.isAlive() {
			goes.exit(errRetired)
		}
	}
}
