package main

import (
	"testing"

	"github.com/lockstepdb/lockstep/sim/bugs"
	"github.com/stretchr/testify/require"
)

// The parts cover all bugs, and no bug is in two of them.
func TestParts(t *testing.T) {
	selected := bugs.Bank()
	seen := map[string]int{}
	for _, which := range []string{"1/3", "2/3", "3/3"} {
		taken, err := selectPart(selected, which)
		require.NoError(t, err)
		for _, b := range taken {
			seen[b.Name]++
		}
	}
	require.Len(t, seen, len(selected))
	for name, times := range seen {
		require.Equal(t, 1, times, name)
	}
	today, err := selectPart(selected, "auto/3")
	require.NoError(t, err)
	require.NotEmpty(t, today)
	for _, wrong := range []string{"0/3", "4/3", "auto", "auto/0", "x/3", "2"} {
		_, err := selectPart(selected, wrong)
		require.Error(t, err, wrong)
	}
}
