package cluster

import (
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

func TestABusyNodeMakesNoStepsOnlyForMaintenance(t *testing.T) {
	f := newFilledNode(t)
	f.config.ApplyBytesMax, f.config.MaintainSteps = 2<<20, 1
	f.config.TickNanos = 200 * nanosPerMilli
	for range 60 {
		f.steps(1, f.proposal(&kv.Command{Kind: kv.Put, Key: []byte("x")}))
	}
	require.True(t, f.maintenance.busy)
	f.steps(3, f.proposal(deleteOf('a')))
	require.Equal(t, Done, f.replies[f.id].Outcome)
	require.False(t, f.last.More)

	f.steps(45)
	require.True(t, f.last.More, "the node is idle again, and the delete has left work")
	f.finish()
	require.False(t, f.machine.Maintain(1))
}
