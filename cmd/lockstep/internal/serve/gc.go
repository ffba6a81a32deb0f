package serve

import (
	"context"
	"os"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/lockstepdb/lockstep/cluster/host"
)

// TuneGC makes the garbage collector run when garbage reaches garbagePercent of the live heap, but
// not before there is garbageMin of it. Go's default of 100% makes a small store collect many times
// a second, and makes a large store use twice the memory of its data. Collecting a large store more
// often is cheap, because values contain no pointers to scan.
const (
	garbageMin     = 32 << 20 // bytes
	garbagePercent = 40
)

// programBytes is how much of the binary is resident, which Go's runtime does not count.
const programBytes = 24 << 20

const (
	gcTuneInterval = time.Second
	liveHeapMetric = "/gc/heap/live:bytes"
)

// TuneGC keeps adjusting GOGC to the size of the live heap until ctx is canceled. It also sets Go's
// soft memory limit to 90% of the node's limit, less the program's own pages. It does not override
// the environment variables GOGC and GOMEMLIMIT.
func TuneGC(ctx context.Context, c host.Config) {
	if c, _, _ := c.WithinMemory(); c.MemoryLimit > 0 && os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(int64(c.MemoryLimit/10*9 - min(programBytes, c.MemoryLimit/10)))
	}
	if os.Getenv("GOGC") != "" {
		return
	}
	tick := time.NewTicker(gcTuneInterval)
	defer tick.Stop()
	for set := 0; ; {
		live := []metrics.Sample{{Name: liveHeapMetric}}
		metrics.Read(live)
		// SetGCPercent briefly stops the world, so changes of less than 10% are skipped.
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

// gcPercent returns the GOGC value for a live heap of the given size in bytes.
func gcPercent(live uint64) (percent int) {
	live = max(live, 1<<20)
	return int(max(garbageMin*100/live, garbagePercent))
}
