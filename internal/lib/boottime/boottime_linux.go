//go:build !simnodes

package boottime

import (
	"unsafe"

	"golang.org/x/sys/unix"
)

// Nanos returns nanoseconds since an arbitrary origin. It reads CLOCK_BOOTTIME; CLOCK_MONOTONIC,
// which Go reads, stops while the machine is suspended.
func Nanos() (int64, error) {
	var t unix.Timespec
	// This is a raw system call. unix.ClockGettime would notify the Go scheduler of a blocking
	// call, which wakes a runtime thread.
	if _, _, errno := unix.RawSyscall(unix.SYS_CLOCK_GETTIME, unix.CLOCK_BOOTTIME, uintptr(unsafe.Pointer(&t)),
		0); errno != 0 {
		return 0, errno
	}
	return t.Nano(), nil
}
