package up

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"golang.org/x/sys/unix"
)

// The lock is a POSIX record lock and not flock, because the kernel then tells who holds it: a pid that was written
// to a file could belong to a stranger by now. Such a lock is gone as soon as the process closes any descriptor of the
// file, so this process opens it once.

// lockDirectory takes the directory until unlock or the end of the process.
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

// lockHolder is the process that has locked the directory, 0 if none has.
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
