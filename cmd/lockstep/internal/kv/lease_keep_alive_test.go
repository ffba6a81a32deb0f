package kv

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/testutil/closed"
)

// In an outage `lease keep-alive` tries until both its timeout and the lease's time have passed.
func TestARenewalIsTriedWhileTheLeaseCanBeAlive(t *testing.T) {
	cl, err := client.New(client.Config{Addresses: []string{closed.Address(t)}, BackoffMax: 10 * time.Millisecond})
	require.NoError(t, err)
	defer cl.Close()
	const short, long = 50 * time.Millisecond, 400 * time.Millisecond
	for _, c := range []struct{ timeout, left time.Duration }{{short, long}, {long, short}} {
		began := time.Now()
		_, err := renewLease(t.Context(), cl, 1, c.timeout, began.Add(c.left))
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.Greater(t, time.Since(began), long-short)
	}
}
