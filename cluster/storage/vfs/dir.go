//go:build linux || darwin

package vfs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"

	"golang.org/x/sys/unix"
)

// ErrMoved is wrapped in the error of Dir.Check.
var ErrMoved = errors.New("it was deleted or moved, or a volume was mounted or unmounted there")

// Dir is a file system that reaches the files in one directory through open handles instead of the
// directory's path. So it keeps using the same files if a volume is mounted over that path.
//
// It does not use os.Root, which refuses a symbolic link to another disk.
type Dir struct {
	FS
	handles *handles // nil unless FS is the operating system's
}

// OpenDir creates dir if needed, and opens it. Each of subdirs gets a handle of its own as soon as
// it exists. If fsys is not the result of OS, the Dir passes all calls on, and Check never fails.
func OpenDir(fsys FS, dir string, subdirs ...string) (*Dir, error) {
	if fsys != OS() {
		return &Dir{FS: fsys}, nil
	}
	dir = filepath.Clean(dir)
	if err := fsys.MkdirAll(dir); err != nil {
		return nil, err
	}
	root, err := osFS{}.open(dir, os.O_RDONLY|unix.O_DIRECTORY)
	if err != nil {
		return nil, err
	}
	h := &handles{root: root, subdirs: subdirs, opened: make([]*os.File, len(subdirs))}
	for i := range subdirs {
		_, _ = h.subdir(i) // its first use tries again, and reports the error
	}
	return &Dir{FS: osFS{h}, handles: h}, nil
}

// Check returns an error that wraps ErrMoved if the path of the directory or of a subdirectory no
// longer leads to the one that is open. An I/O error proves nothing, and is ignored.
func (d *Dir) Check() error {
	for _, f := range d.handles.all() {
		held, heldErr := f.Stat()
		found, err := os.Stat(f.Name())
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) ||
			err == nil && heldErr == nil && !os.SameFile(held, found) {
			return fmt.Errorf("%s is no longer the directory that was opened: %w", f.Name(), ErrMoved)
		}
	}
	return nil
}

// Close closes the handles. Files that were opened through them stay open.
func (d *Dir) Close() {
	for _, f := range d.handles.all() {
		_ = f.Close() // it was only read
	}
}

// handles are the open directories of a Dir. The name of each file is its path.
type handles struct {
	root    *os.File
	subdirs []string

	mu     sync.Mutex
	opened []*os.File // by index in subdirs; nil until it exists
}

func (h *handles) all() []*os.File {
	if h == nil {
		return nil
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.DeleteFunc(append([]*os.File{h.root}, h.opened...), func(f *os.File) bool { return f == nil })
}

func (h *handles) subdir(i int) (f *os.File, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.opened[i] == nil {
		h.opened[i], err = osFS{&handles{root: h.root}}.open(filepath.Join(h.root.Name(), h.subdirs[i]),
			os.O_RDONLY|unix.O_DIRECTORY)
	}
	return h.opened[i], err
}

// at calls a system call with the handle that leads to name, and the rest of name. For a name
// outside the directory, or if h is nil, that is the working directory and all of name.
func (h *handles) at(name string, call func(dir int, rest string) error) error {
	var rest string
	if h != nil {
		rest, _ = filepath.Rel(h.root.Name(), name) // empty if it is outside
	}
	if !filepath.IsLocal(rest) {
		return retryOnEINTR(func() error { return call(unix.AT_FDCWD, name) })
	}
	dir := h.root
	first, below, _ := strings.Cut(rest, "/")
	if i := slices.Index(h.subdirs, first); i >= 0 {
		if sub, err := h.subdir(i); err == nil {
			dir, rest = sub, filepath.Clean(below)
		} else if !errors.Is(err, fs.ErrNotExist) {
			return errors.Unwrap(err)
		}
	}
	// Control keeps a concurrent Close from releasing the descriptor's number.
	raw, err := dir.SyscallConn()
	if err == nil && raw.Control(func(fd uintptr) {
		err = retryOnEINTR(func() error { return call(int(fd), rest) })
	}) != nil {
		return fs.ErrClosed
	}
	return err
}
