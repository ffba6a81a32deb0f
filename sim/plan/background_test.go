package plan

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestBackgroundFaults(t *testing.T) {
	p := &Plan{Nodes: 3, Network: Network{LatencyMin: 1, LatencyMax: 2, Ordered: true}}
	require.Empty(t, p.BackgroundFaults())
	p.Network = Network{LatencyMin: 1, LatencyMax: 2, LossPPM: 1000, DuplicatePPM: 1, ReorderPPM: 50_000}
	require.Equal(t,
		[]string{"network loss 0.1%", "network duplicate 0.0001%", "network reorder 5%", "unordered links"},
		p.BackgroundFaults())
}
