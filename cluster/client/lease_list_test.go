package client

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestLeaseStatesOfANodeThatListsOnlyIDs(t *testing.T) {
	c, ctx := connect(t, newFakeCluster(t, 1)), within(t, patience)
	want, got := map[uint64]time.Duration{}, map[uint64]time.Duration{}
	for i := range 5 {
		l, err := c.Grant(ctx, time.Duration(i+1)*time.Hour)
		require.NoError(t, err)
		want[l.ID()] = l.TTL()
	}
	var some uint64
	for l, err := range c.LeaseStates(ctx) {
		require.NoError(t, err)
		got[l.ID], some = l.TTL, l.ID
	}
	require.Equal(t, want, got)

	alive, err := c.readLeases(ctx, []uint64{some + 1, some}, nil)
	require.NoError(t, err, "a lease that has expired since it was listed is no error")
	require.Len(t, alive, 1)
}
