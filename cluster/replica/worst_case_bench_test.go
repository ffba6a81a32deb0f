package replica_test

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// BenchmarkExpensiveCommands sends the most expensive legal commands of every kind to a node with
// a million keys. It reports the CPU time of the longest turn, which is how long a tick or a
// heartbeat would have waited, and the peak of the process's memory. Goals: 10 ms, and the node's
// memory limit of 800 MB. Run it by `make bench-steps`.
func BenchmarkExpensiveCommands(b *testing.B) {
	// The collector is set as a node sets it.
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(800e6 * 9 / 10))
	defer debug.SetGCPercent(debug.SetGCPercent(40))
	for _, kind := range expensive {
		b.Run(kind.name, func(b *testing.B) {
			runtime.LockOSThread()
			defer runtime.UnlockOSThread()
			var longest time.Duration
			var peak uint64
			for range b.N {
				b.StopTimer()
				l := newLoadedReplica(b, millionKeys)
				run := kind.prepare(l)
				debug.FreeOSMemory()
				l.around = func(turn func()) {
					began := threadTime(b)
					turn()
					longest, peak = max(longest, threadTime(b)-began), max(peak, memoryInUse())
				}
				b.StartTimer()
				run()
			}
			b.ReportMetric(longest.Seconds()*1000, "worst-step-ms")
			b.ReportMetric(float64(peak>>20), "peak-MiB")
		})
	}
}

// threadTime is the CPU time of this thread, including what it did for the garbage collector.
func threadTime(b *testing.B) time.Duration {
	var t unix.Timespec
	require.NoError(b, unix.ClockGettime(unix.CLOCK_THREAD_CPUTIME_ID, &t))
	return time.Duration(t.Nano())
}

// memoryInUse is what the runtime has from the operating system, as its memory limit counts it.
func memoryInUse() uint64 {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64() - samples[1].Value.Uint64()
}
