package boottime

import (
	"unsafe"

	"golang.org/x/sys/unix"
)

// Nanos is CLOCK_BOOTTIME: CLOCK_MONOTONIC, which Go reads, stands still while the machine is suspended. It has any origin.
func Nanos() (int64, error) {
	var t unix.Timespec
	// unix.ClockGettime would announce a call that may block, which wakes a thread of the runtime.
	if _, _, errno := unix.RawSyscall(unix.SYS_CLOCK_GETTIME, unix.CLOCK_BOOTTIME, uintptr(unsafe.Pointer(&t)), 0); errno != 0 {
		return 0, errno
	}
	return t.Nano(), nil
}
