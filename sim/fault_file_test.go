package sim

import (
	"testing"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// lagPlan injects a fault into node 1 at 5 s. Node 2 has then been away for the last second, and
// node 3 goes away.
func lagPlan(seed uint64, do plan.Kind, part string, copied plan.Duration) *plan.Plan {
	p := smallPlan(seed, 3, 0,
		plan.Fault{At: copied, For: 5*second - copied, Do: do, Part: part, Node: "1"},
		plan.Fault{At: 4 * second, For: second, Do: plan.Isolate, Node: "2"},
		plan.Fault{At: 5 * second, For: 5 * second, Do: plan.Crash, Node: "3"})
	p.Safety, p.Operations, p.Replacement = 10*second, p.Operations[:120], plan.ManualReplacement
	return p
}

func TestEachDamageToAFileIsRefusedOrHarmless(t *testing.T) {
	for _, part := range plan.Damages() {
		probes := []string{"start refused for a damaged file", "successor promoted"}
		if part == plan.FileExtended {
			probes = []string{"node started despite a damaged file"}
		}
		requireProbes(t, func(seed uint64) *plan.Plan { return lagPlan(seed, plan.DamageFile, part, 2*second) },
			probes...)
	}
}

// The guarantees end only if the lagging node has recorded no more than the copy has.
func TestAnEarlierCopyTakesPartOnlyIfNoPeerKnows(t *testing.T) {
	_, r := runPlan(t, lagPlan(1, plan.Rewind, "", 2*second))
	require.Zero(t, r.Probes["outdated node took part"])
	require.NotZero(t, r.Probes["node without what it had acknowledged stopped"])
	require.NotZero(t, r.Probes["successor promoted"])
	requireProbes(t, func(seed uint64) *plan.Plan { return lagPlan(seed, plan.Rewind, "", 4*second) },
		"outdated node took part")
}
