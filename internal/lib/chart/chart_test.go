package chart

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRound(t *testing.T) {
	for v, want := range map[float64]float64{
		.3: .5, 1: 1, 1.5: 2, 3: 5, 7: 10, 201: 500, 501: 1000, 1342: 2000, 5000: 5000,
	} {
		require.InDelta(t, want, Round(v), 1e-9)
	}
}

func TestPathsHaveGaps(t *testing.T) {
	gap := Point{Y: math.NaN()}
	require.Equal(t, "M1.0 2.0L3.0 4.0M5.0 6.0h0", Path([]Point{gap, {1, 2}, {3, 4}, gap, gap, {5, 6}}, "h0"))
	require.Empty(t, Path([]Point{gap}, "h0"))
}
