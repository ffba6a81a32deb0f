package shrink_test

import (
	"os/exec"
	"slices"
	"testing"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/sim/bugs"
	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/shrink"
	"github.com/stretchr/testify/require"
)

// A bug that is planted in the log: it needs one append to show, of an election or of a write, and
// nothing else is left.
func TestAPlantedBugShrinks(t *testing.T) {
	short.Skip(t, "builds mutants")
	bug, err := bugs.Find([]string{"append-answered-early"})
	require.NoError(t, err)
	mutants, err := bugs.BuildBank(t.Context(), t.TempDir())
	require.NoError(t, err)
	planted, err := mutants.Activate(t.Context(), &bug[0])
	require.NoError(t, err)
	pool := fleet.NewPool(2, func() *exec.Cmd {
		c := exec.Command(planted.Binary, "sim")
		c.Env = slices.Concat(c.Environ(), planted.Env, []string{fleet.WorkerVariable + "=1"})
		return c
	}, 0)
	defer pool.Close()

	for seed := uint64(1); ; seed++ {
		require.Less(t, seed, uint64(50), "no seed fails")
		p, err := plan.Draw(seed, "standard")
		require.NoError(t, err)
		r, err := shrink.Shrink(t.Context(), p, pool.Stream, shrink.Options{Seeds: 5, Tries: 3000})
		if err == shrink.ErrPasses {
			continue
		}
		require.NoError(t, err)
		require.True(t, r.Minimal)
		require.Equal(t, "durability", r.Report.Failure.Kind)
		require.Empty(t, r.Plan.Faults)
		require.LessOrEqual(t, len(r.Plan.Operations), 1)
		require.LessOrEqual(t, r.Plan.Nodes+r.Plan.Spares, 4)
		for again, err := range pool.Stream(t.Context(), slices.Values([]fleet.Task{{Plan: r.Plan}})) {
			require.NoError(t, err)
			require.Equal(t, r.Report.TraceHash, again.TraceHash)
		}
		return
	}
}
