package main

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTestsThatDrawAreFound(t *testing.T) {
	all, err := findSeededTests("../../..")
	require.NoError(t, err)
	tests := func(dir string) []string {
		i := slices.IndexFunc(all, func(d seededPackage) bool { return d.dir == "../../../"+dir })
		require.NotEqual(t, -1, i, dir)
		return all[i].tests
	}
	require.Contains(t, tests("sim/plan"), "TestDrawnPlansRoundTrip")
	require.Equal(t, []string{"TestCallsWhoseFramesMix"}, tests("cluster/server"), "nothing that only waits")
	require.Equal(t, []string{
		"TestEventsInAnyOrderLeaveNothingCounted",
		"TestTransfersAtTheMinimumRateComplete",
	}, tests("cluster/server/internal/admission"))
	args := seededTestArgs([]seededPackage{{"a", []string{"TestX", "TestB"}}, {"b", []string{"TestB"}}})
	require.Equal(t, []string{"-run", "^(TestB|TestX)$", "./a", "./b", "-rapid.nofailfile"}, args)
}
