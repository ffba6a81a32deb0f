//go:build linux || darwin

package vfs

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sort"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/inodes"
	"golang.org/x/sys/unix"
)

// fileMode and dirMode deny access to other users, because the log holds everything that clients
// wrote.
const (
	fileMode = 0o600
	dirMode  = 0o700
)

// zeroFillBytes is the size of each write when space can only be reserved by writing zeros.
const zeroFillBytes = 1 << 20

// ErrNoInodes is the syscall.ENOSPC of a file system that has free bytes, but no free inode.
var ErrNoInodes = inodes.ErrUsedUp

// OS returns the operating system's file system. It opens files with O_CLOEXEC, and retries for up
// to 5 seconds while no file descriptor is free. When its MkdirAll returns, the names of all
// directories in the path are durable.
func OS() FS { return osFS{} }

// osFS resolves names through handles, which are nil except in a Dir.
type osFS struct{ handles *handles }

// at is handles.at, with an error that names the operation and the file.
func (o osFS) at(op, name string, call func(dir int, rest string) error) error {
	if err := o.handles.at(name, call); err != nil {
		return &fs.PathError{Op: op, Path: name, Err: inodes.Explain(filepath.Dir(name), err)}
	}
	return nil
}

func (o osFS) stat(name string, flags int) (st unix.Stat_t, err error) {
	err = o.at("stat", name, func(dir int, rest string) error { return unix.Fstatat(dir, rest, &st, flags) })
	return st, err
}

func (o osFS) MkdirAll(dir string) error { return o.mkdirAll(dir, o.SyncDir) }

// mkdirAll creates dir and its parents. It also syncs the names of directories that already exist,
// because the process that created them may have crashed before syncing. The syncs come last, so
// that a process that is killed during a slow one leaves the entire path.
func (o osFS) mkdirAll(dir string, syncDir func(string) error) error {
	var dirs []string
	// OpenDir has made the directory of the handles.
	for ; dir != filepath.Dir(dir) && (o.handles == nil || dir != o.handles.root.Name()); dir = filepath.Dir(dir) {
		dirs = slices.Insert(dirs, 0, dir)
	}
	created := make([]bool, len(dirs))
	for i, dir := range dirs {
		err := o.at("mkdir", dir, func(dir int, rest string) error { return unix.Mkdirat(dir, rest, dirMode) })
		created[i] = err == nil
		if created[i] {
			continue
		}
		// Mkdir of an existing directory does not always fail with EEXIST, for example on a
		// read-only file system.
		st, statErr := o.stat(dir, 0)
		if statErr != nil {
			return err
		}
		if st.Mode&unix.S_IFMT != unix.S_IFDIR {
			return &fs.PathError{Op: "mkdir", Path: dir, Err: syscall.ENOTDIR}
		}
	}
	for i, dir := range dirs {
		// Ignore other errors for a directory that existed: if this process can't open or sync the
		// parent, an earlier run did not create it there.
		if err := syncDir(filepath.Dir(dir)); err != nil && (created[i] || errors.Is(err, syscall.EIO)) {
			return err
		}
	}
	return nil
}

func (o osFS) Create(name string) (File, error) {
	return o.openFile(name, os.O_RDWR|os.O_CREATE|os.O_EXCL)
}

func (o osFS) Open(name string) (File, error) { return o.openFile(name, os.O_RDONLY) }

func (o osFS) OpenReadWrite(name string) (File, error) { return o.openFile(name, os.O_RDWR) }

func (o osFS) Rename(from, to string) error {
	err := o.handles.at(from, func(fromDir int, from string) error {
		return o.handles.at(to, func(toDir int, to string) error { return unix.Renameat(fromDir, from, toDir, to) })
	})
	if err != nil {
		return &os.LinkError{Op: "rename", Old: from, New: to, Err: err}
	}
	return nil
}

// largeFileBytes is the size above which a removed file is freed in steps; see closeGradually.
const largeFileBytes = 16 << 20

func (o osFS) Remove(name string) error {
	st, err := o.stat(name, unix.AT_SYMLINK_NOFOLLOW)
	kind, flags := st.Mode&unix.S_IFMT, 0
	if kind == unix.S_IFDIR {
		flags = unix.AT_REMOVEDIR
	}
	remove := func() error {
		return o.at("remove", name, func(dir int, rest string) error { return unix.Unlinkat(dir, rest, flags) })
	}
	if err != nil || kind != unix.S_IFREG || st.Size <= largeFileBytes {
		return remove()
	}
	f, err := o.open(name, os.O_RDONLY)
	if err != nil {
		return remove()
	}
	if err = remove(); err == nil {
		// A crash must not bring back the name of a file that has lost its end.
		err = o.SyncDir(filepath.Dir(name))
	}
	if err != nil {
		return errors.Join(err, f.Close())
	}
	return closeGradually(f)
}

func (o osFS) List(dir string) ([]string, error) {
	d, err := o.open(dir, os.O_RDONLY)
	if err != nil {
		return nil, err
	}
	defer d.Close()
	names, err := d.Readdirnames(-1)
	if err != nil {
		return nil, err
	}
	sort.Strings(names)
	return names, nil
}

func (o osFS) SyncDir(dir string) error {
	d, err := o.open(dir, os.O_RDONLY)
	if err != nil {
		return err
	}
	// os.File.Sync is fsync, and F_FULLFSYNC on darwin.
	return errors.Join(d.Sync(), d.Close())
}

func (o osFS) FreeBytes(dir string) (int64, error) {
	var st unix.Statfs_t
	if err := o.at("statfs", dir, func(handle int, rest string) error {
		if handle != unix.AT_FDCWD && rest == "." {
			return unix.Fstatfs(handle, &st)
		}
		return unix.Statfs(dir, &st)
	}); err != nil {
		return 0, err
	}
	return int64(st.Bavail) * int64(st.Bsize), nil
}

// Lock takes a flock, which the kernel releases however the process exits. The PID in the file only
// serves the error message of another process that tries to lock it.
func (o osFS) Lock(name string) (io.Closer, error) {
	f, err := o.open(name, os.O_RDWR|os.O_CREATE)
	if err != nil {
		return nil, err
	}
	err = retryOnEINTR(func() error { return unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB) })
	if errors.Is(err, unix.EWOULDBLOCK) {
		locked := &LockedError{Name: name, PID: readPID(f)}
		f.Close()
		return nil, locked
	}
	if err == nil {
		err = writePID(f)
	}
	if err != nil {
		f.Close()
		return nil, &fs.PathError{Op: "lock", Path: name, Err: err}
	}
	return f, nil
}

func readPID(f *os.File) int {
	b := make([]byte, 32)
	n, _ := f.ReadAt(b, 0)
	pid, _ := strconv.Atoi(strings.TrimSpace(string(b[:n])))
	return pid
}

func writePID(f *os.File) error {
	if err := f.Truncate(0); err != nil {
		return err
	}
	_, err := f.WriteAt([]byte(strconv.Itoa(os.Getpid())+"\n"), 0)
	if errors.Is(err, syscall.ENOSPC) {
		// A full disk must not prevent a node from starting. The lock works without the PID.
		return nil
	}
	return err
}

// osFile is an open file of the operating system. It caches the descriptor, so that a sync
// allocates nothing.
type osFile struct {
	*os.File
	fd        int
	unwritten unwrittenRange
}

func (o osFS) openFile(name string, flags int) (File, error) {
	f, err := o.open(name, flags)
	if err != nil {
		return nil, err
	}
	return &osFile{File: f, fd: int(f.Fd())}, nil
}

const (
	// descriptorWait is how long an open waits for a free file descriptor. Waiting is worthwhile
	// because connections release descriptors all the time, and failing to open the next log
	// segment stops the node.
	descriptorWait = 5 * time.Second
	descriptorPoll = 10 * time.Millisecond
)

// open opens a file, and retries for up to descriptorWait while no file descriptor is free.
func (o osFS) open(name string, flags int) (f *os.File, err error) {
	for began := time.Now(); ; time.Sleep(descriptorPoll) {
		err = o.at("open", name, func(dir int, rest string) error {
			fd, err := unix.Openat(dir, rest, flags|unix.O_CLOEXEC, fileMode)
			if err == nil {
				f = os.NewFile(uintptr(fd), name)
			}
			return err
		})
		if !errors.Is(err, syscall.EMFILE) && !errors.Is(err, syscall.ENFILE) || time.Since(began) > descriptorWait {
			return f, err
		}
	}
}

func (f *osFile) Close() error { return closeGradually(f.File) }

func (f *osFile) SyncData() error {
	err := fdatasync(f.fd)
	runtime.KeepAlive(f.File)
	return f.wrap("fdatasync", err)
}

func (f *osFile) Sync() error {
	err := fsync(f.fd)
	runtime.KeepAlive(f.File)
	return f.wrap("fsync", err)
}

func (f *osFile) Size() (int64, error) {
	st, err := f.Stat()
	if err != nil {
		return 0, err
	}
	return st.Size(), nil
}

func (f *osFile) Preallocate(size int64) error {
	old, err := f.Size()
	if err != nil || old >= size {
		return err
	}
	err = preallocate(f.fd, old, size)
	runtime.KeepAlive(f.File)
	if errors.Is(err, unix.EOPNOTSUPP) || errors.Is(err, unix.ENOTSUP) || errors.Is(err, unix.ENOSYS) ||
		errors.Is(err, unix.EINVAL) {
		return writeZeros(f, old, size)
	}
	if err == nil {
		f.unwritten = unwrittenRange{old, size}
	}
	return f.wrap("preallocate", err)
}

func (f *osFile) wrap(op string, err error) error {
	if err == nil {
		return nil
	}
	return &fs.PathError{Op: op, Path: f.Name(), Err: err}
}

// writeZeros reserves space on file systems that do not support preallocation.
func writeZeros(w io.WriterAt, from, to int64) error {
	zeros := make([]byte, min(zeroFillBytes, to-from))
	for from < to {
		n, err := w.WriteAt(zeros[:min(int64(len(zeros)), to-from)], from)
		if err != nil {
			return err
		}
		from += int64(n)
	}
	return nil
}

// retryOnEINTR repeats a system call while it is interrupted by a signal.
func retryOnEINTR(call func() error) error {
	for {
		if err := call(); err != unix.EINTR {
			return err
		}
	}
}
