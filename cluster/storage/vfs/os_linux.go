package vfs

import "golang.org/x/sys/unix"

// fdatasync syncs a file's data and the length needed to read it back, but not its timestamps.
func fdatasync(fd int) error {
	for {
		if err := unix.Fdatasync(fd); err != unix.EINTR {
			return err
		}
	}
}

func fsync(fd int) error {
	for {
		if err := unix.Fsync(fd); err != unix.EINTR {
			return err
		}
	}
}

// preallocate reserves blocks and sets the file's length. The blocks read as zeros.
func preallocate(fd int, from, to int64) error {
	return retryOnEINTR(func() error { return unix.Fallocate(fd, 0, from, to-from) })
}
