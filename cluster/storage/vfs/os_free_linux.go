package vfs

import (
	"os"
	"strconv"

	"golang.org/x/sys/unix"
)

// freeStepBytes is how much of a file is freed at once. A sync of the log waits for that, above all
// on a file system that discards the freed blocks.
const freeStepBytes = 8 << 20

// closeGradually closes f. If that frees a large file, because the file has no name left and is not
// open anywhere else, it frees the blocks in steps. It omits the steps if any of them fails.
func closeGradually(f *os.File) error {
	var st unix.Stat_t
	if unix.Fstat(int(f.Fd()), &st) != nil || st.Nlink > 0 || st.Size <= largeFileBytes {
		return f.Close()
	}
	last, err := os.OpenFile("/proc/self/fd/"+strconv.Itoa(int(f.Fd())), os.O_WRONLY, 0)
	if err != nil {
		return f.Close()
	}
	defer last.Close()
	closed := f.Close()
	// The kernel grants a write lease only if no other descriptor, of any process, has the file.
	if _, err := unix.FcntlInt(last.Fd(), unix.F_SETLEASE, unix.F_WRLCK); err != nil {
		return closed
	}
	_, err = unix.FcntlInt(last.Fd(), unix.F_SETLEASE, unix.F_UNLCK)
	for size := st.Size - freeStepBytes; size > 0 && err == nil; size -= freeStepBytes {
		err = last.Truncate(size)
	}
	return closed
}
