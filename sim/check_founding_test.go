package sim

import (
	"testing"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// foundingPlan is a plan of 5 s in which three nodes found their cluster. The third is cut off for
// two seconds, while the others meet.
func foundingPlan(faults ...plan.Fault) *plan.Plan {
	p := smallPlan(1, 3, 0, append(faults, plan.Fault{For: 2 * second, Do: plan.Isolate, Node: "3"})...)
	p.Safety, p.Operations, p.Peers.Found = 5*second, p.Operations[:20], true
	return p
}

func TestADirectoryLostDuringTheFounding(t *testing.T) {
	wipe := func(at plan.Duration, node int) plan.Fault {
		return plan.Fault{At: at, Do: plan.Wipe, Node: plan.Number(node), Beyond: true}
	}
	_, r := runPlan(t, foundingPlan(wipe(second/2, 3)))
	require.Equal(t, 1, r.Probes["cluster founded by handshakes"], "no node had met the lost directory")

	_, r = runPlan(t, foundingPlan(wipe(second/2, 2)))
	require.Equal(t, 1, r.Probes["founding refused"])
	require.Zero(t, r.Probes["cluster founded by handshakes"])

	_, r = runPlan(t, foundingPlan(wipe(second/2, 2), wipe(second, 1), wipe(second, 2), wipe(second, 3)))
	require.Equal(t, 1, r.Probes["cluster founded by handshakes"], "an operator has cleared all directories")
}

func TestANewDirectoryMayNotTakePart(t *testing.T) {
	w := newWorld(smallPlan(1, 3, 0), Options{})
	w.bootstrap()
	p := w.process(2)
	p.newInstance()
	w.founding.checkTakesPart(p)
	require.ErrorContains(t, w.failure, "identity: n2 takes part with a new directory")
}

func TestAStrayMustBeRefusedForItsMistake(t *testing.T) {
	p := foundingPlan()
	p.Peers.Strays = []plan.Stray{{At: second, Node: 1, Wrong: plan.WrongFounders}}
	_, r := runPlan(t, p)
	require.Equal(t, 1, r.Probes["misconfigured process refused"])

	w := newWorld(p, Options{})
	w.bootstrap()
	w.process(1).start()
	w.process(1).join = true // the checker now expects another reason than the node gives
	onStrayDue(w, &event{})
	require.ErrorContains(t, w.failure, "handshake: n1 does not refuse")
}
