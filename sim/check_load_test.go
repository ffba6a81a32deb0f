package sim

import (
	"os"
	"testing"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// The names of three regression plans with a load.
const (
	snapshotLoopPlan = "snapshot-loop-under-load"
	pausePlan        = "pause-during-snapshot-transfer"
	overloadPlan     = "overload-on-narrow-link"
)

func readRegression(t *testing.T, name string) *plan.Plan {
	b, err := os.ReadFile("testdata/regressions/" + name + ".yaml")
	require.NoError(t, err)
	p, err := plan.Decode(b)
	require.NoError(t, err)
	return p
}

func TestAFollowerCatchesUpUnderLoadWithOneSnapshot(t *testing.T) {
	for _, name := range []string{snapshotLoopPlan, pausePlan} {
		w, r := runPlan(t, readRegression(t, name))
		require.Equal(t, 1, w.probeCounts[probeSnapshotReceived], name)
		require.Equal(t, 1, w.probeCounts[probeCaughtUp], name)
		require.Greater(t, r.Outcomes["done"], 50, "the puts are in the history")
	}
}

func TestOverloadIsRefusedAndKeepsItsLease(t *testing.T) {
	for _, atFollower := range []bool{false, true} {
		p := readRegression(t, overloadPlan)
		p.Load.AtFollower, p.Clients.Forward = atFollower, true
		w, r := runPlan(t, p)
		require.Equal(t, 1, w.probeCounts[probeOverloadRefused])
		require.Zero(t, w.probeCounts[probeLeaseLost])
		require.Greater(t, r.Outcomes["refused"], 100)
	}
}

// Each check must fail a run whose plan demands more than the cluster can do.
func TestTheChecksOfALoadFail(t *testing.T) {
	add := func(f plan.Fault) func(*plan.Plan) {
		return func(p *plan.Plan) { p.Faults = append(p.Faults, f) }
	}
	for _, c := range []struct {
		plan, want string
		change     func(*plan.Plan)
	}{
		{snapshotLoopPlan, "catch-up: n3 still lags", func(p *plan.Plan) { p.Load.Every /= 3 }},
		{snapshotLoopPlan, "bounds: ", func(p *plan.Plan) { p.Load.LogBytes /= 8 }},
		{snapshotLoopPlan, "lost its leadership", add(plan.Fault{At: 4 * second, Do: plan.Stop, Node: plan.Leader})},
		{snapshotLoopPlan, "catch-up: n3 has received a second snapshot", func(p *plan.Plan) {
			p.Safety, p.Load.CatchUp = 40*second, 40*second
			add(plan.Fault{At: 15 * second, For: 15 * second, Do: plan.Crash, Node: "3"})(p)
		}},
		{overloadPlan, "though the quorum can carry the load", func(p *plan.Plan) { p.Load.Capacity = 0 }},
		{overloadPlan, "though it can outlast a wait", func(p *plan.Plan) {
			p.Load.Bystander, p.Load.Import = true, 1
		}},
		{overloadPlan, "a keep-alive has taken", func(p *plan.Plan) {
			p.Load.Bystander, p.Load.KeepAliveTime, p.Load.Wait = true, second/2, 60*second
		}},
		{overloadPlan, "though the overload ended", func(p *plan.Plan) {
			p.Load.For, p.Load.Import, p.Load.Wait = second, 64, 60*second
		}},
		{snapshotLoopPlan, "ended the watch of the bystander", func(p *plan.Plan) {
			p.Load.Bystander, p.Watches.BreakPPM = true, 1_000_000
		}},
		{overloadPlan, "puts have succeeded", func(p *plan.Plan) { p.Load.Capacity *= 2 }},
		{overloadPlan, "a lease of 2s is lost", func(p *plan.Plan) { p.Load.Lease = 2 * second }},
		{overloadPlan, "puts have an unknown outcome", func(p *plan.Plan) {
			p.Load.Capacity, p.Load.Every = 1, second/5
			add(plan.Fault{For: p.Safety, Do: plan.Cancel, PPM: 500_000})(p)
		}},
	} {
		p := readRegression(t, c.plan)
		c.change(p)
		require.NoError(t, p.Validate())
		r := Run(p, Options{})
		require.NotNil(t, r.Failure, c.want)
		require.ErrorContains(t, r.Failure, c.want)
	}
}
