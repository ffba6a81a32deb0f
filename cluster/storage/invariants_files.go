package storage

import (
	"errors"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"syscall"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// trackedFS records what is open and what a crash could undo, so that a missing sync fails without
// a crash. A Store has one, and so has each call that must leave nothing behind. They nest, so a
// call sees only its own files. Two kinds of changes need not be durable: those to temporary names,
// and the removal of an emptied set of old files.
type trackedFS struct {
	vfs.FS
	mu         sync.Mutex
	files      []*trackedFile // open or unsynced
	names      []*string      // created, renamed or removed since their directory's last sync
	syncedDirs []string       // in any other, an earlier process may have left unsynced names
	failure    string         // the last error that track has seen, unless it was expected
}

// trackedFile is a file or a lock. Its user may read its fields without trackedFS.mu.
type trackedFile struct {
	vfs.File
	closer         io.Closer
	fs             *trackedFS
	name           string
	open, unsynced bool
	written        int64 // bytes of all writes
}

// trackFiles wraps *fsys in a new trackedFS. It returns that, or nil if assertions are off.
func trackFiles(fsys *vfs.FS) (t *trackedFS) {
	if invariant.Enabled() {
		t = &trackedFS{FS: *fsys}
		*fsys = t
	}
	return t
}

// assertFinished is deferred by a call that closes all its files, and whose changes are durable
// unless it fails with *err. If err is nil, there is no such exception.
func (t *trackedFS) assertFinished(err *error) {
	if t == nil {
		return
	}
	if p := recover(); p != nil {
		panic(p) // a second failure would hide it
	}
	assertClosed(t, "")
	if err != nil && *err != nil {
		return
	}
	invariant.Assert(err == nil || t.failure == "", "a call that succeeds has seen no I/O error (%s)", t.failure)
	for _, f := range t.files {
		assertSynced(f)
	}
	for _, name := range t.names {
		assertNameDurable(t, *name)
	}
}

// assertClosedOnError is deferred by a call that returns an open file unless it fails.
func (t *trackedFS) assertClosedOnError(err *error) {
	if t != nil && *err != nil {
		assertClosed(t, "")
	}
}

func assertClosed(fsys vfs.FS, prefix string) {
	if t, ok := fsys.(*trackedFS); ok {
		t.mu.Lock()
		defer t.mu.Unlock()
		for _, f := range t.files {
			invariant.Assert(!f.open || !strings.HasPrefix(f.name, prefix), "%s is closed", f.name)
		}
	}
}

func assertSynced(file vfs.File) {
	if f, ok := file.(*trackedFile); ok {
		invariant.Assert(!f.unsynced, "%s is synced or removed", f.name)
	}
}

func assertWritten(file vfs.File, bytes int64) {
	if f, ok := file.(*trackedFile); ok {
		invariant.Assert(f.written == bytes, "%d bytes were written to %s (%d)", bytes, f.name, f.written)
	}
}

// assertNameDurable asserts that a crash can't change whether the name exists.
func assertNameDurable(fsys vfs.FS, name string) {
	if t, ok := fsys.(*trackedFS); ok {
		t.mu.Lock()
		defer t.mu.Unlock()
		changed := slices.ContainsFunc(t.names, func(n *string) bool { return *n == name })
		invariant.Assert(!changed && slices.Contains(t.syncedDirs, path.Dir(name)),
			"the directory of %s was synced after that name changed", name)
	}
}

// track applies the update for a call that has returned err, unless that has failed.
func (t *trackedFS) track(err error, update func()) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	expected := []error{io.EOF, fs.ErrNotExist, fs.ErrExist, syscall.EXDEV}
	if err == nil {
		update()
		t.files = slices.DeleteFunc(t.files, func(f *trackedFile) bool { return !f.open && !f.unsynced })
	} else if !slices.ContainsFunc(expected, func(e error) bool { return errors.Is(err, e) }) {
		t.failure = err.Error()
	}
	return err
}

func (t *trackedFS) trackName(name string) {
	if !isTemp(name) {
		t.names = append(t.names, &name)
	}
}

func (t *trackedFS) trackOpen(open func(string) (vfs.File, error), name string, creates bool) (vfs.File, error) {
	file, err := open(name)
	if err != nil {
		return nil, t.track(err, nil)
	}
	f := &trackedFile{File: file, closer: file, fs: t, name: name, open: true, unsynced: creates}
	return f, t.track(nil, func() {
		t.files = append(t.files, f)
		if creates {
			t.trackName(name)
		}
	})
}

func (t *trackedFS) Create(name string) (vfs.File, error) {
	return t.trackOpen(t.FS.Create, name, true)
}

func (t *trackedFS) Open(name string) (vfs.File, error) { return t.trackOpen(t.FS.Open, name, false) }

func (t *trackedFS) OpenReadWrite(name string) (vfs.File, error) {
	return t.trackOpen(t.FS.OpenReadWrite, name, false)
}

func (t *trackedFS) Lock(name string) (io.Closer, error) {
	lock, err := t.FS.Lock(name)
	f := &trackedFile{closer: lock, fs: t, name: name, open: true}
	return f, t.track(err, func() { t.files = append(t.files, f) })
}

func (t *trackedFS) Rename(from, to string) error {
	return t.track(t.FS.Rename(from, to), func() {
		for _, f := range t.files {
			if f.name == from {
				invariant.Assert(!f.unsynced, "%s is synced before it is renamed", from)
				f.name = to
			}
		}
		t.trackName(from)
		t.trackName(to)
	})
}

func (t *trackedFS) Remove(name string) error {
	err, base := t.FS.Remove(name), path.Base(name)
	isOwn := isOwnFile("", base) || isOwnFile(logDir, base) || isOwnFile(snapshotDir, base)
	_ = t.track(nil, func() {
		for _, f := range t.files {
			if f.name == name {
				f.unsynced = false // it is abandoned even if the removal has failed
			}
		}
		if err == nil && isOwn {
			t.trackName(name)
		}
	})
	return t.track(err, func() {})
}

func (t *trackedFS) SyncDir(dir string) error {
	t.mu.Lock()
	earlier := slices.Clone(t.names) // the sync may miss a concurrent change
	t.mu.Unlock()
	return t.track(t.FS.SyncDir(dir), func() {
		dir = path.Clean(dir)
		t.names = slices.DeleteFunc(t.names, func(n *string) bool {
			return path.Dir(*n) == dir && slices.Contains(earlier, n)
		})
		if !slices.Contains(t.syncedDirs, dir) {
			t.syncedDirs = append(t.syncedDirs, dir)
		}
	})
}

func (f *trackedFile) WriteAt(b []byte, off int64) (int, error) {
	n, err := f.File.WriteAt(b, off)
	_ = f.fs.track(nil, func() { f.unsynced, f.written = true, f.written+int64(n) })
	return n, f.fs.track(err, func() {})
}

func (f *trackedFile) ReadAt(b []byte, off int64) (int, error) {
	n, err := f.File.ReadAt(b, off)
	return n, f.fs.track(err, func() {})
}

func (f *trackedFile) Truncate(size int64) error {
	return f.fs.track(f.File.Truncate(size), func() { f.unsynced = true })
}

func (f *trackedFile) Sync() error { return f.fs.track(f.File.Sync(), func() { f.unsynced = false }) }

func (f *trackedFile) SyncData() error {
	invariant.Assert(f.unsynced, "%s is synced only after a change", f.name)
	return f.fs.track(f.File.SyncData(), func() { f.unsynced = false })
}

func (f *trackedFile) Close() error {
	_ = f.fs.track(nil, func() { f.open = false })
	return f.closer.Close()
}
