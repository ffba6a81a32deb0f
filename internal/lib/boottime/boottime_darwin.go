package boottime

import "golang.org/x/sys/unix"

// Nanos is mach_continuous_time, under its POSIX name: mach_absolute_time, which Go reads, stands still while the machine sleeps. It has any origin.
func Nanos() (int64, error) {
	var t unix.Timespec
	err := unix.ClockGettime(unix.CLOCK_MONOTONIC_RAW, &t)
	return t.Nano(), err
}
