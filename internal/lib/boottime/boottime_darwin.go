//go:build !simnodes

package boottime

import "golang.org/x/sys/unix"

// Nanos returns nanoseconds since an arbitrary origin. It reads mach_continuous_time under its
// POSIX name; mach_absolute_time, which Go reads, stops while the machine sleeps.
func Nanos() (int64, error) {
	var t unix.Timespec
	err := unix.ClockGettime(unix.CLOCK_MONOTONIC_RAW, &t)
	return t.Nano(), err
}
