package vfs

import (
	"os"

	"golang.org/x/sys/unix"
)

// fdatasync and fsync both use F_FULLFSYNC, because darwin's own fsync returns once the data is in
// the drive's volatile cache. On a volume without F_FULLFSYNC they fail, which is better than
// falsely reporting durability.
func fdatasync(fd int) error { return fsync(fd) }

func fsync(fd int) error {
	for {
		if _, err := unix.FcntlInt(uintptr(fd), unix.F_FULLFSYNC, 0); err != unix.EINTR {
			return err
		}
	}
}

// preallocate reserves blocks after the end of the file, contiguous ones if possible, and sets the
// file's length.
func preallocate(fd int, from, to int64) error {
	space := unix.Fstore_t{Flags: unix.F_ALLOCATECONTIG, Posmode: unix.F_PEOFPOSMODE, Length: to - from}
	err := retryOnEINTR(func() error { return unix.FcntlFstore(uintptr(fd), unix.F_PREALLOCATE, &space) })
	if err != nil {
		space.Flags = unix.F_ALLOCATEALL
		err = retryOnEINTR(func() error { return unix.FcntlFstore(uintptr(fd), unix.F_PREALLOCATE, &space) })
	}
	if err != nil {
		return err
	}
	return retryOnEINTR(func() error { return unix.Ftruncate(fd, to) })
}

// closeGradually only closes f, since darwin can't report whether the file is open elsewhere.
func closeGradually(f *os.File) error { return f.Close() }
