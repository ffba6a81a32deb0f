package serve

import (
	"runtime"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

const (
	// kernelTimerSlack is Linux's default. A process with another value was given it on purpose.
	kernelTimerSlack = 50 * time.Microsecond
	// timerSlackTotal is divided among the CPUs. While a thread of Go's scheduler sleeps between
	// two attempts to steal work, the scheduler starts no other, so all idle CPUs may stay idle.
	timerSlackTotal = 2 * time.Millisecond
)

// TuneTimerSlack lets the kernel end the timed sleeps of all threads a little late; see
// PR_SET_TIMERSLACK in prctl(2). It does not delay a thread that a packet, a completed sync or
// another thread wakes.
//
// Go's runtime polls with very short sleeps. Each sync of the log wakes its monitor thread, which
// then runs every 20 µs. Each hand-over between two goroutines wakes an idle thread, which sleeps
// for 3 µs, finds no work, and is woken again by the next hand-over. With more slack, one sleep
// covers many of these events.
//
// TuneTimerSlack does not override a slack that the parent process has set, such as systemd's
// TimerSlackNSec. It does nothing in a binary that was built with cgo, where Go cannot make a
// system call on all threads.
func TuneTimerSlack() {
	inherited, err := unix.PrctlRetInt(unix.PR_GET_TIMERSLACK, 0, 0, 0, 0)
	if err != nil {
		return
	}
	if slack := timerSlack(time.Duration(inherited), runtime.GOMAXPROCS(0)); slack != time.Duration(inherited) {
		// New threads inherit the value. An error is ignored: the slack only saves CPU time.
		_, _, _ = syscall.AllThreadsSyscall(unix.SYS_PRCTL, unix.PR_SET_TIMERSLACK, uintptr(slack), 0)
	}
}

// timerSlack returns the timer slack for a process with the given GOMAXPROCS. With GOMAXPROCS=1 it
// stays unchanged, because no goroutine can run during a sync until the monitor thread has woken.
func timerSlack(inherited time.Duration, procs int) time.Duration {
	if inherited != kernelTimerSlack || procs == 1 {
		return inherited
	}
	return max(timerSlackTotal/time.Duration(procs), inherited)
}
