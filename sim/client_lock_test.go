package sim

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
)

// The checks detect a lease that expires while its client relies on it, and two holders of one
// lock.
func TestHoldersCheckTheirLeases(t *testing.T) {
	begin := func() (*World, *lockClient, *lockClient) {
		w := newWorld(draw(t, 1, "quiet"), Options{})
		a, b := newLockClient(w, 1), newLockClient(w, 2)
		w.lockClients = []*lockClient{a, b}
		for _, h := range w.lockClients {
			h.lock, h.lease, h.leasePolicy = "lock1", uint64(h.number), policy.Lease{}
			h.leasePolicy.Renewed(0, 0, 1_000_000_000)
		}
		return w, a, b
	}
	w, a, b := begin()
	a.checkAcquired(7)
	require.Nil(t, w.failure)
	b.checkAcquired(8)
	require.Equal(t,
		"lock: holder 2 gets lock1 with fence 8, and holder 1 relies on it with fence 7 for 0.938 s longer",
		w.failure.Error())

	w, a, b = begin()
	a.revoking, b.revoking = true, true
	w.checkNoEarlyExpiry()
	require.Nil(t, w.failure)
	a.revoking = false
	w.now = 900_000_000
	w.checkNoEarlyExpiry()
	require.Equal(t, "lease: lease 1 of holder 1 ends 0.037 s too early", w.failure.Error())

	w, a, _ = begin()
	w.now = 937_500_000 // one TTL less a sixteenth
	w.checkNoEarlyExpiry()
	a.checkAcquired(9)
	require.Nil(t, w.failure)
	require.Zero(t, a.fence, "it is too late for the lock")
}
