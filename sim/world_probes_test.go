package sim

import (
	"testing"

	"github.com/stretchr/testify/require"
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

// probeSeeds is how many standard seeds reach all probes, with a margin: 150 were enough when this
// was measured.
const probeSeeds = 250

// A probe that the standard plans never reach means that some situation is not tested. Fewer runs
// reach most probes.
func TestEveryProbeIsReached(t *testing.T) {
	most := seedCount(probeSeeds)
	reached := runSeeds(t, "standard", 1, most, Options{})
	missing := []string{}
	for _, p := range Probes() {
		if reached[p.Name] == 0 && !p.Seldom {
			missing = append(missing, p.Name)
		}
	}
	if most < probeSeeds {
		require.LessOrEqual(t, len(missing), len(Probes())/2, "%d runs did not reach %q", most, missing)
		return
	}
	require.Empty(t, missing)
}
