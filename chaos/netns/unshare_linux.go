package netns

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// unshare moves the calling thread to a new network namespace.
func unshare() error { return os.NewSyscallError("unshare", unix.Unshare(unix.CLONE_NEWNET)) }

// restartClocks creates a time namespace in which the monotonic and boot clocks restart near 0. It
// applies to the processes that the calling thread starts.
func restartClocks() error {
	var monotonic, boot unix.Timespec
	if err := unix.ClockGettime(unix.CLOCK_MONOTONIC, &monotonic); err != nil {
		return os.NewSyscallError("clock_gettime", err)
	}
	if err := unix.ClockGettime(unix.CLOCK_BOOTTIME, &boot); err != nil {
		return os.NewSyscallError("clock_gettime", err)
	}
	if err := unix.Unshare(unix.CLONE_NEWTIME); err != nil {
		return fmt.Errorf("this kernel has no time namespaces: %w", err)
	}
	// The path uses the thread ID, because /proc/thread-self has no file timens_offsets.
	return os.WriteFile(fmt.Sprintf("/proc/%d/timens_offsets", unix.Gettid()),
		fmt.Appendf(nil, "monotonic %d 0\nboottime %d 0\n", -monotonic.Sec, -boot.Sec), 0)
}
