package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// runUntilProbes runs the standard plans that match until they have reached all the probes.
func runUntilProbes(t *testing.T, matches func(*plan.Plan) bool, wanted ...probe) {
	t.Helper()
	missing := map[string]bool{}
	for _, p := range wanted {
		missing[probes[p].Name] = true
	}
	for seed, runs := uint64(1), 0; len(missing) > 0 && runs < 20; seed++ {
		require.Less(t, seed, uint64(20_000), "too few plans match")
		if p := draw(t, seed, "standard"); matches(p) {
			r := Run(p, Options{})
			require.Nil(t, r.Failure, "seed %d", seed)
			for name, count := range r.Probes {
				if count > 0 {
					delete(missing, name)
				}
			}
			runs++
		}
	}
	require.Empty(t, missing)
}

func TestLargePlansHoldThousandsOfKeys(t *testing.T) {
	runUntilProbes(t, func(p *plan.Plan) bool { return p.Bulk.Keys > 1000 }, probeThousandsOfKeys)
}

// In an idle plan, request keys and the history expire at production's limits.
func TestIdlePlansOutlastTheDefaultLimits(t *testing.T) {
	runUntilProbes(t, func(p *plan.Plan) bool {
		return p.Idle.Lease > 0 && p.Node.RequestKeyTime == 0 && p.Node.HistoryTime == 0 && p.Node.HistoryBytes == 0
	}, probeIdleLease, probeRequestKeyExpired, probeWatchCompacted)
}
