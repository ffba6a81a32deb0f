package sim

import (
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// releasePlan is a plan of 10 s for three nodes, in which the switch is asked for at 6 s.
func releasePlan(older []int, faults ...plan.Fault) *plan.Plan {
	p := smallPlan(1, 3, 0, faults...)
	p.Safety, p.Operations = 10*second, p.Operations[:20]
	p.Releases = plan.Releases{Older: 3, Nodes: older, Switches: []plan.Duration{6 * second}}
	return p
}

func TestTheSwitchWaitsForTheLastMember(t *testing.T) {
	w, r := runPlan(t, releasePlan([]int{2}))
	require.Equal(t, 1, r.Probes["switch refused for a member of an older release"])
	require.EqualValues(t, kv.BatchVersion, w.process(2).machine.Version(), "it is upgraded when the faults end")
}

func TestNoDowngradeAfterTheSwitch(t *testing.T) {
	_, r := runPlan(t, releasePlan(nil, plan.Fault{At: 8 * second, Do: plan.Downgrade, Node: plan.Follower}))
	require.Equal(t, 1, r.Probes["stopped gracefully"])
	require.Zero(t, r.Probes["node downgraded"])
}

// A follower that is cut off can't report its downgrade, so the leader switches on the old report.
func TestADowngradeThatTheLeaderMisses(t *testing.T) {
	_, r := runPlan(t, releasePlan(nil, plan.Fault{At: second, For: 8 * second, Do: plan.Isolate, Node: "3"},
		plan.Fault{At: 2 * second, Do: plan.Downgrade, Node: "3"}))
	require.Equal(t, 1, r.Probes["node downgraded just before the switch"])
	require.Equal(t, 1, r.Probes["node upgraded"])
}
