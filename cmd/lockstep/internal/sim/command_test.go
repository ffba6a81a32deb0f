package sim

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A number of seeds replaces the minute, and both bound a run if both are given.
func TestWhatBoundsASimulation(t *testing.T) {
	for line, want := range map[string]settings{
		"":                     {For: defaultDuration},
		"--for=5s":             {For: 5 * time.Second},
		"--seeds=3":            {Seeds: 3},
		"--seeds=3 --for=5s":   {Seeds: 3, For: 5 * time.Second},
		"--seeds=3 --for=1m0s": {Seeds: 3, For: defaultDuration},
	} {
		c := NewCommand()
		require.NoError(t, c.ParseFlags(strings.Fields(line)))
		s := settings{Seeds: want.Seeds, For: defaultDuration, From: 1, Profile: "standard", Dir: "d"}
		if c.Flags().Changed("for") {
			s.For = want.For
		}
		require.NoError(t, completeSettings(c, &s), line)
		require.Equal(t, want.For, s.For, line)
		require.Equal(t, want.Seeds, s.Seeds, line)
		require.Positive(t, s.Workers)
	}
}
