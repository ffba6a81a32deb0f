package sim

import (
	"testing"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// defaultTimingsPlan is the first 16 s of smallPlan, with a node's default timings and a fast disk.
func defaultTimingsPlan(faults ...plan.Fault) *plan.Plan {
	p := smallPlan(1, 3, 0, faults...)
	p.Safety, p.Operations, p.Network.Ordered, p.Disk.SyncMax = 16*second, p.Operations[:319], true, 2e6
	p.Node.Tick, p.Node.TailEntries, p.Node.AvoidSlowNodes = 50e6, 1000, true
	return p
}

func TestLeadershipLeavesANodeThatIsSlowNowAndThen(t *testing.T) {
	for _, f := range []plan.Fault{
		{Do: plan.Retransmit, PPM: 50_000, Latency: second / 5},
		{Do: plan.DiskPause, Latency: second, Period: 5 * second},
	} {
		f.At, f.For, f.Node = 2*second, 14*second, plan.Leader
		_, r := runPlan(t, defaultTimingsPlan(f))
		require.Equal(t, 1, r.Probes["slow leader hands over"], f.Do)
		require.NotZero(t, r.Probes["slow node named"], f.Do)
		require.NotZero(t, r.Probes["slow node avoided"], f.Do)
	}
}

func TestASlowNodeWithoutAFaultFails(t *testing.T) {
	failure := failureAfter(t, defaultTimingsPlan(), func(w *World) {
		w.process(w.leader().number%3 + 1).disk.extraLatency = int64(second / 10)
	})
	require.Equal(t, "slowness", failure.Kind)
	require.Contains(t, failure.Message, "no slower than the others")
}
