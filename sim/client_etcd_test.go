package sim

import (
	"bytes"
	"iter"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// Handlers run as coroutines: they must neither change a run nor outlive it.
func TestEtcdClientsAreDeterministic(t *testing.T) {
	before, conflicts := countCoroutines(), 0
	for seed := uint64(1); seed <= 3; seed++ {
		p := draw(t, seed, "etcd")
		p.Clients.Controllers, p.Etcd = 8, plan.Etcd{
			Reads: true, Writes: true, Txns: true, Leases: true, Locks: true, Admin: true, Pause: 500e6,
			StallPPM: 20_000, RefusalPPM: 20_000,
		}
		a, b := Run(p, Options{Until: 10e9}), Run(p, Options{Until: 10e9})
		require.Nil(t, a.Failure, "seed %d", seed)
		require.Equal(t, a.TraceHash, b.TraceHash, "seed %d", seed)
		conflicts += a.Probes["etcd: conflict"]
	}
	require.Positive(t, conflicts)
	require.Equal(t, before, countCoroutines())

	_, stop := iter.Pull(func(func(int) bool) {})
	defer stop()
	require.Equal(t, before+1, countCoroutines(), "one that is left would be seen")
}

// countCoroutines counts only coroutines, not other goroutines: the linearizability checker's
// workers may still be exiting when a run has returned.
func countCoroutines() int {
	stacks := make([]byte, 4<<20)
	return bytes.Count(stacks[:runtime.Stack(stacks, true)], []byte("created by iter.Pull"))
}
