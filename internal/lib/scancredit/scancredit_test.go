package scancredit

import (
	"math/rand/v2"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/procfs"
	"github.com/stretchr/testify/require"
)

func read(name string) metrics.Value {
	sample := []metrics.Sample{{Name: name}}
	metrics.Read(sample)
	return sample[0].Value
}

// assistShare returns the share of a collection's CPU time that 256 goroutines spend in assists, if
// they allocate a little during it. It is the median of several collections.
func assistShare() float64 {
	var stop atomic.Bool
	var sink atomic.Pointer[[16]byte]
	var callers sync.WaitGroup
	for range 256 {
		callers.Go(func() {
			for !stop.Load() {
				sink.Store(new([16]byte))
				time.Sleep(2 * time.Millisecond)
			}
		})
	}
	defer callers.Wait()
	defer stop.Store(true)
	const assist, total = "/cpu/classes/gc/mark/assist:cpu-seconds", "/cpu/classes/gc/total:cpu-seconds"
	var shares []float64
	for range 5 {
		assistBefore, totalBefore := read(assist).Float64(), read(total).Float64()
		runtime.GC()
		shares = append(shares, (read(assist).Float64()-assistBefore)/(read(total).Float64()-totalBefore))
	}
	slices.Sort(shares)
	return shares[len(shares)/2]
}

// If this test fails with a new version of Go, measure whether the package is still needed.
func TestCreditPreventsAssistsAndTakesNoMemory(t *testing.T) {
	self, err := procfs.Self()
	if err != nil {
		t.Skip("the resident memory is unknown:", err)
	}
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	t.Cleanup(func() {
		for i := range reserved.Swap(0) {
			runtime.SetFinalizer(blocks[i].Swap(nil), nil)
		}
	})
	cells := make([]*[32]byte, 2<<20)
	for _, i := range rand.New(rand.NewPCG(1, 1)).Perm(len(cells)) {
		cells[i] = new([32]byte)
	}
	defer runtime.KeepAlive(cells)
	measure := func() (live, scanned uint64, resident int) {
		debug.FreeOSMemory()
		stat, err := self.Stat()
		require.NoError(t, err)
		return read("/gc/heap/live:bytes").Uint64(), read("/gc/scan/heap:bytes").Uint64(), stat.ResidentMemory()
	}
	without := assistShare()
	liveBefore, scannedBefore, residentBefore := measure()

	Reserve(8 << 30) // it reuses the pages of the permutation
	require.EqualValues(t, BytesMax, Bytes())
	live, scanned, resident := measure()
	require.InDelta(t, liveBefore+LiveBytes(), live, 1<<20)
	require.InDelta(t, scannedBefore+LiveBytes(), scanned, 1<<20, "each block is also scanned as a root")
	require.Less(t, resident, residentBefore+BytesMax/4)
	with := assistShare()
	t.Logf("assists: %.3f without credit, %.3f with it", without, with)
	require.Less(t, with, without/2)
}
