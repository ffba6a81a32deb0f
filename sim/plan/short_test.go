package plan

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAShortPlanGetsWhatItOmits(t *testing.T) {
	const fault = "faults:\n  - {at: 1m, for: 1s, do: crash, node: leader}\n"
	p, err := Decode([]byte("nodes: 5\nnode: {lease_reads: true}\n" + fault))
	require.NoError(t, err)
	require.Equal(t, 5, p.Nodes)
	require.True(t, p.Node.LeaseReads)
	require.Equal(t, 64*second, p.Safety)
	require.Len(t, p.Faults, 1)
	require.GreaterOrEqual(t, len(p.Operations), 64*operationsPerSecond)

	// The complete plan is saved with a run, and must repeat it.
	text, err := Encode(p)
	require.NoError(t, err)
	again, err := Decode(text)
	require.NoError(t, err)
	require.Equal(t, p, again)

	p, err = Decode([]byte("operations: []\n" + fault))
	require.NoError(t, err)
	require.Empty(t, p.Operations)
	_, err = Decode([]byte("safety: 1d\n" + fault))
	require.NoError(t, err)
	for _, wrong := range []string{"version: 2\n", "nodes: 0\n", "clients: {count: 0}\n", "profile: standard\n"} {
		_, err := Decode([]byte(wrong + fault))
		require.Error(t, err, wrong)
	}
	_, err = Decode([]byte("{}"))
	require.ErrorContains(t, err, "the file is empty")
	_, err = Decode([]byte("- {at: 1s, do: crash}"))
	require.ErrorContains(t, err, `put the line "faults:" before it`)
}
