package serve

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/lockstepdb/lockstep/cluster/host"
)

// Garbage may grow to garbagePercent of what lives, and to garbageMin at least, before it is collected. Go's default, as much as what lives,
// makes a small store collect many times a second, and a large one take twice its data. Its data is cheap to collect around: the collector need
// not look into values.
const (
	garbageMin     = 32 << 20 // bytes
	garbagePercent = 40
)

const (
	gcTuneInterval = time.Second
	liveHeapMetric = "/gc/heap/live:bytes"
)

// TuneGC keeps the garbage within its bounds until ctx ends, and has Go collect more eagerly near the memory limit. What the environment
// says (GOGC, GOMEMLIMIT) is left alone.
func TuneGC(ctx context.Context, c host.Config) {
	if c, _, _ := c.WithinMemory(); c.MemoryLimit > 0 && os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(int64(c.MemoryLimit) / 10 * 9)
	}
	if os.Getenv("GOGC") != "" {
		return
	}
	tick := time.NewTicker(gcTuneInterval)
	defer tick.Stop()
	for set := 0; ; {
		live := []metrics.Sample{{Name: liveHeapMetric}}
		metrics.Read(live)
		// A change stops all goroutines for a moment: small ones are not worth it.
		if wanted := gcPercent(live[0].Value.Uint64()); wanted < set*9/10 || wanted > set*11/10 {
			debug.SetGCPercent(wanted)
			set = wanted
		}
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
		}
	}
}

// gcPercent is how much may be allocated before the next collection, in percent of what lives.
func gcPercent(live uint64) (percent int) {
	live = max(live, 1<<20)
	return int(max(garbageMin*100/live, garbagePercent))
}
