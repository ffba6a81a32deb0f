package serve

import (
	"context"
	"runtime/debug"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/stretchr/testify/require"
)

func TestGarbageIsBoundedByWhatLives(t *testing.T) {
	for live, want := range map[uint64]uint64{0: 32, 4 << 20: 32, 32 << 20: 32, 80 << 20: 32, 1000 << 20: 400} {
		garbage := max(live, 1<<20) * uint64(gcPercent(live)) / 100 >> 20
		require.InDelta(t, want, garbage, 1, "MiB of garbage beside %d MiB", live>>20)
	}
}

func TestTheCollectorIsPaced(t *testing.T) {
	t.Setenv("GOGC", "")
	t.Setenv("GOMEMLIMIT", "")
	percent, limit := debug.SetGCPercent(100), debug.SetMemoryLimit(-1)
	defer func() { debug.SetGCPercent(percent); debug.SetMemoryLimit(limit) }()
	once, cancel := context.WithCancel(context.Background())
	cancel()
	TuneGC(once, host.Default())
	require.Greater(t, debug.SetGCPercent(100), 100, "a small process may leave more garbage than it uses")
	require.Less(t, debug.SetMemoryLimit(limit), limit)

	t.Setenv("GOGC", "100")
	TuneGC(context.Background(), host.Default())
	require.Equal(t, 100, debug.SetGCPercent(100), "who sets GOGC decides")
}
