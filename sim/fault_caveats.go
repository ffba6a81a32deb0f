package sim

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// addCaveat reports that the plan's fault i has not happened as it is written.
func (f *faultInjector) addCaveat(i int, what string) {
	f.w.addCaveat(fmt.Sprintf("fault %d (%s) %s", i+1, f.w.plan.Faults[i].Do, what))
}

const doesNotStay = "was healed although it stays: the other nodes were no quorum, or its victim had such a fault"

// needsRunningNode lists the faults that do nothing to a node that is down.
var needsRunningNode = []plan.Kind{plan.Crash, plan.Stop, plan.Pause, plan.Busy}

// noteIfWeakened adds the caveats of fault i, which has just begun. The other parameters describe
// its victim and the cluster before that.
func (f *faultInjector) noteIfWeakened(i int, wasDown, hadLeader bool) {
	fault := &f.w.plan.Faults[i]
	if wasDown && slices.Contains(needsRunningNode, fault.Do) {
		f.addCaveat(i, "had no effect: its node was down")
	}
	if aimsAtLeader(fault) && !hadLeader {
		f.addCaveat(i, "found no leader, and hit a random node")
	}
	if fault.Node == plan.Follower && !hadLeader {
		f.addCaveat(i, "began while there was no leader, so its follower may have become the leader")
	}
	if fault.Stays && f.permanent[i] == nil {
		f.addCaveat(i, doesNotStay)
	}
	if !fault.Stays && f.w.now+int64(fault.For) > int64(f.w.plan.Safety) {
		f.addCaveat(i, "was cut short by the end of the phase with faults (safety)")
	}
}

func aimsAtLeader(f *plan.Fault) bool { return f.Node == plan.Leader || f.Node == plan.Deposed }

// noteUnattempted adds a caveat for each fault that has not begun when the faults end.
func (f *faultInjector) noteUnattempted() {
	for i, attempted := range f.attempted {
		switch fault := &f.w.plan.Faults[i]; {
		case attempted:
		case fault.At > f.w.plan.Safety:
			f.addCaveat(i, "was skipped: it is due after the phase with faults (safety)")
		case !fault.Do.IsUser():
			f.addCaveat(i, "was skipped: its event did not occur in time")
		}
	}
}
