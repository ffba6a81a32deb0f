package storage

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// restoreMarker is an empty directory in logDir that exists from the start of a restore to its end.
// Every release refuses to found a cluster if logDir has an unknown name, but ignores one next to
// the identity file. As a directory, the marker is created with its parents, before any sync.
const restoreMarker = "RESTORE-UNFINISHED"

// UnfinishedRestoreError reports that a restore into a data directory has begun and not finished.
type UnfinishedRestoreError struct{ Dir string }

func (e *UnfinishedRestoreError) Error() string {
	return fmt.Sprintf("a restore has not finished: unless it is still running, repeat `lockstep restore`. "+
		"To abandon it instead, delete everything in %s and %s",
		path.Join(e.Dir, logDir), path.Join(e.Dir, snapshotDir))
}

// Unwrap returns fs.ErrExist, like every refusal of Create.
func (e *UnfinishedRestoreError) Unwrap() error { return fs.ErrExist }

// GuardRestore calls restore while the data directory dir is locked and durably marked, so that no
// node starts on it if the process dies. restore reads its input, and then passes the file system
// that it gets to Restore, which removes the mark. If restore fails before it has created a file,
// GuardRestore undoes its own changes, unless the error is an *UnfinishedRestoreError.
//
// A directory that holds a node's data is neither locked nor marked, and Restore refuses it.
func GuardRestore(fsys vfs.FS, dir string, restore func(vfs.FS) error) (err error) {
	if checkRestorable(fsys, dir) != nil {
		return restore(fsys)
	}
	marker := path.Join(dir, logDir, restoreMarker)
	added := slices.Concat(missingPaths(fsys, path.Join(dir, lockName)), missingPaths(fsys, marker))
	// Lock first if the directory exists, so that one that is in use stays unchanged.
	lock, err := Lock(fsys, dir)
	if errors.Is(err, fs.ErrNotExist) {
		if err := makeDir(fsys, marker); err != nil {
			return err
		}
		lock, err = Lock(fsys, dir)
	}
	if err != nil {
		return err
	}
	locked := &lockedFS{FS: fsys}
	if err = makeDir(fsys, marker); err == nil {
		err = restore(locked)
	}
	if err != nil && !locked.written && !errors.As(err, new(*UnfinishedRestoreError)) {
		slices.Sort(added)
		for _, name := range slices.Backward(added) {
			_ = removeDurably(fsys, name) // a directory stays if something else was put into it
		}
	}
	return errors.Join(err, lock.Close())
}

// lockedFS is the file system of a caller that already holds the data directory's lock.
type lockedFS struct {
	vfs.FS
	written bool // Create was called
}

func (*lockedFS) Lock(string) (io.Closer, error) { return io.NopCloser(nil), nil }

func (l *lockedFS) Create(name string) (vfs.File, error) {
	l.written = true
	return l.FS.Create(name)
}

// missingPaths returns name and those of its parents that are known not to exist.
func missingPaths(fsys vfs.FS, name string) (missing []string) {
	for ; name != path.Dir(name); name = path.Dir(name) {
		names, err := listNames(fsys, path.Dir(name))
		if err != nil || slices.Contains(names, path.Base(name)) {
			break
		}
		missing = append(missing, name)
	}
	return missing
}

// checkRestorable returns an error that wraps fs.ErrExist if a restore must leave dir alone.
func checkRestorable(fsys vfs.FS, dir string) error {
	id, err := readIdentity(fsys, dir)
	if errors.Is(err, fs.ErrNotExist) {
		_, err = listIncompleteCreate(fsys, dir, false, true)
		return err
	}
	// A founding node that comes back without its state creates an identity before it learns of the
	// loss. That directory has never run Raft.
	lost, lostErr := IsMarkedLost(fsys, dir)
	if err == nil && lostErr == nil && (!lost || id.Formed || id.Join) {
		return fs.ErrExist
	}
	return errors.Join(err, lostErr)
}

// CheckRestoreFinished returns an *UnfinishedRestoreError if GuardRestore has marked dir, and the
// restore has not completed it. It removes the mark from a directory that is complete.
func CheckRestoreFinished(fsys vfs.FS, dir string) error {
	names, err := listNames(fsys, path.Join(dir, logDir))
	if err != nil || !slices.Contains(names, restoreMarker) {
		return err
	}
	if err = checkRestorable(fsys, dir); err == nil {
		return &UnfinishedRestoreError{Dir: dir}
	}
	if !errors.Is(err, fs.ErrExist) {
		return err
	}
	if _, err := readIdentity(fsys, dir); err != nil {
		return nil // the files are not a restore's, and Create refuses them
	}
	// The restore may have died before it synced the identity's name.
	if err := syncDir(fsys, dir); err != nil {
		return err
	}
	return removeRestoreMarker(fsys, dir)
}

func removeRestoreMarker(fsys vfs.FS, dir string) error {
	err := removeDurably(fsys, path.Join(dir, logDir, restoreMarker))
	if errors.Is(err, fs.ErrNotExist) {
		return nil // a node that starts and the restore that ends may both remove it
	}
	return err
}
