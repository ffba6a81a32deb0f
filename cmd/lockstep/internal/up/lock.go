package up

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"golang.org/x/sys/unix"
)

// The directory's lock is a POSIX record lock and not flock(2), because the kernel then reports the
// holder's process id. An id that was written to a file might have been reused by an unrelated
// process. A record lock is released as soon as the process closes any descriptor of the file, so
// the holder opens the file only once.

// lockDirectory locks dir until unlock is called or the process exits.
func lockDirectory(dir string) (unlock func(), err error) {
	f, err := os.OpenFile(filepath.Join(dir, lockFile), os.O_CREATE|os.O_RDWR, fileMode)
	if err != nil {
		return nil, exit.Wrap(exit.Failure, "choose another --dir", err)
	}
	whole := unix.Flock_t{Type: unix.F_WRLCK, Whence: io.SeekStart}
	if err := unix.FcntlFlock(f.Fd(), unix.F_SETLK, &whole); err != nil {
		f.Close()
		pid, _ := lockHolder(dir)
		return nil, inUseError(dir, pid)
	}
	return func() { f.Close() }, nil
}

// lockHolder returns the id of the process that has locked dir, or 0 if it is not locked.
func lockHolder(dir string) (pid int, err error) {
	f, err := os.OpenFile(filepath.Join(dir, lockFile), os.O_RDWR, 0)
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return 0, nil
	}
	if err != nil {
		return 0, exit.Wrap(exit.Failure, "choose another --dir", err)
	}
	defer f.Close()
	query := unix.Flock_t{Type: unix.F_WRLCK, Whence: io.SeekStart}
	if err := unix.FcntlFlock(f.Fd(), unix.F_GETLK, &query); err != nil {
		return 0, fmt.Errorf("ask who holds %s: %w", f.Name(), err)
	}
	if query.Type == unix.F_UNLCK {
		return 0, nil
	}
	return int(query.Pid), nil
}
