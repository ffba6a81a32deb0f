package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/sim/nodes/internal/workloads"
)

func TestSeedsDrawValidPlansAndEveryWorkload(t *testing.T) {
	drawn := map[string]bool{}
	for seed := range uint64(300) {
		p := drawPlan(seed)
		require.NoError(t, p.Validate(), "seed %d", seed)
		last := p.Faults[len(p.Faults)-1]
		require.LessOrEqual(t, last.At+last.For, p.Safety, "seed %d", seed)

		s := drawSetup(p, nil)
		for _, name := range s.workloads {
			drawn[name] = true
		}
		// Shrinking relies on this.
		without := drawSetup(p, s.workloads)
		require.Empty(t, without.workloads)
		without.workloads = s.workloads
		require.Equal(t, s, without)
	}
	require.Len(t, drawn, len(workloads.Names()))
}

// A saved plan has only the seed of its settings. These are the values of commit 164342e3.
func TestOlderPlansKeepTheirSettings(t *testing.T) {
	for seed, want := range map[uint64][]any{1: {true, "forward"}, 5: {false, "auto"}, 10: {false, "auto"}} {
		s := drawSetup(drawPlan(seed), nil)
		require.Equal(t, want, []any{s.tight, s.config.Server.Writes}, "seed %d", seed)
	}
}

// With a snapshot after every 25 entries, seed 313000851 wrote 10 GB, and ran out of CPU time.
func TestACrowdGetsNoFixedIntervalOfSnapshots(t *testing.T) {
	const seed = 313000851
	s := drawSetup(drawPlan(seed), nil)
	require.Contains(t, s.workloads, "crowd")
	require.EqualValues(t, 25, s.config.Raft.SnapshotEntries)

	s.drawConditions(seed)
	require.Zero(t, s.config.Raft.SnapshotEntries)
	require.EqualValues(t, 25, s.knobs.SnapshotEntries)
}
