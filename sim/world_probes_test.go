package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

func TestProbesHaveNamesOfTheirOwn(t *testing.T) {
	seen := map[string]bool{}
	for _, p := range Probes() {
		require.NotEmpty(t, p.Name)
		require.NotEmpty(t, p.Title, p.Name)
		require.False(t, seen[p.Name], p.Name)
		seen[p.Name] = true
	}
}

// probeSeeds is how many standard seeds reach all probes, with a margin: the rarest is reached by
// about one seed in 150.
const probeSeeds = 1200

// A probe that the standard plans never reach means that some situation is not tested. Fewer runs
// reach most probes.
func TestEveryProbeIsReached(t *testing.T) {
	missing := []string{}
	for _, p := range Probes() {
		if !p.Seldom {
			missing = append(missing, p.Name)
		}
	}
	most := short.Pick[uint64](40, probeSeeds)
	for seed := uint64(1); seed <= most && len(missing) > 0; seed++ {
		reached := runSeeds(t, "standard", seed, seed, Options{})
		missing = slices.DeleteFunc(missing, func(name string) bool { return reached[name] > 0 })
	}
	if most < probeSeeds {
		require.LessOrEqual(t, len(missing), len(Probes())/2, "%d runs did not reach %q", most, missing)
		return
	}
	require.Empty(t, missing)
}
