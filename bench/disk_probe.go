package bench

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	// diskProbeInterval is the time between two writes of the disk probe, each of diskProbeBytes.
	diskProbeInterval = 25 * time.Millisecond
	diskProbeBytes    = 4096
	// diskPauseMin is how long such a write must take to count as a pause of the disk.
	diskPauseMin = 50 * time.Millisecond
	// diskPauseSteps is the number of waits into which diskPauseMin is divided.
	diskPauseSteps = 5
)

// DiskPause records that a small synchronous write, next to the store's files, took over 50 ms. A
// stall of the store at that time is no evidence against the store, unless its own writes kept the
// disk busy. At counts from the start of the run.
type DiskPause struct{ At, For time.Duration }

// probeDisk overwrites a block of a file in dir until ctx is done, and returns the disk's pauses.
func probeDisk(ctx context.Context, dir string, began time.Time) (_ []DiskPause, err error) {
	f, err := os.OpenFile(filepath.Join(dir, "disk-probe"), os.O_CREATE|os.O_WRONLY|syscall.O_DSYNC, 0o600)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, f.Close(), os.Remove(f.Name())) }()
	block := make([]byte, diskProbeBytes)
	return findPauses(ctx, began, func() error {
		_, err := f.WriteAt(block, 0)
		return err
	})
}

// findPauses repeats write until ctx is done or it fails, and returns the slow writes.
//
// A write also appears slow if this process gets no CPU. So it must outlast several short waits,
// each of which ends at the back of the run queue. One long wait for a CPU is only one of them.
func findPauses(ctx context.Context, began time.Time, write func() error) (pauses []DiskPause, err error) {
	for err == nil && wait.For(ctx, diskProbeInterval) {
		at := time.Since(began)
		writing, written := context.WithCancel(context.Background())
		go func() {
			defer written()
			err = write()
		}()
		steps := 0
		for ; wait.For(writing, diskPauseMin/diskPauseSteps); steps++ {
			runtime.Gosched()
		}
		if steps >= diskPauseSteps {
			pauses = append(pauses, DiskPause{at, time.Since(began) - at})
		}
	}
	return pauses, err
}
