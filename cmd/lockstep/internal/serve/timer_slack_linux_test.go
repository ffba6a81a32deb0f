package serve

import (
	"runtime"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

func TestTimerSlackShrinksWithMoreCPUs(t *testing.T) {
	for procs, want := range map[int]time.Duration{
		1: kernelTimerSlack, 2: time.Millisecond, 8: 250 * time.Microsecond, 64: kernelTimerSlack,
	} {
		require.Equal(t, want, timerSlack(kernelTimerSlack, procs), "GOMAXPROCS=%d", procs)
	}
	require.Equal(t, time.Microsecond, timerSlack(time.Microsecond, 2), "the operator's value")
}

func TestEveryThreadGetsTheTimerSlack(t *testing.T) {
	short.SkipRace(t, "does not work with cgo")
	reset := func() syscall.Errno {
		_, _, errno := syscall.AllThreadsSyscall(unix.SYS_PRCTL, unix.PR_SET_TIMERSLACK, uintptr(kernelTimerSlack), 0)
		return errno
	}
	if errno := reset(); errno != 0 {
		t.Skipf("this binary can't set the timer slack (it needs CGO_ENABLED=0): %v", errno)
	}
	defer reset()
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(2))
	TuneTimerSlack()
	const threads = 16 // existing and new ones
	var locked, done sync.WaitGroup
	locked.Add(threads)
	for range threads {
		done.Go(func() {
			runtime.LockOSThread()
			defer runtime.UnlockOSThread()
			locked.Done()
			locked.Wait()
			slack, err := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0)
			assert.NoError(t, err)
			assert.Equal(t, time.Millisecond, time.Duration(slack))
		})
	}
	done.Wait()
}
