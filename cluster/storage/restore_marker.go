package storage

import (
	"errors"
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
	return "a restore has not finished: unless it is still running, repeat `lockstep restore`. " +
		"To begin empty instead, move everything out of " + e.Dir
}

// Unwrap returns fs.ErrExist, like every refusal of Create.
func (e *UnfinishedRestoreError) Unwrap() error { return fs.ErrExist }

// GuardRestore calls restore while the data directory dir is locked and durably marked, so that no
// node starts on it if restore fails or the process dies. restore reads its input, and then passes
// the file system that it gets to Restore, which removes the mark.
//
// A directory that holds a node's data is neither locked nor marked, and Restore refuses it.
func GuardRestore(fsys vfs.FS, dir string, restore func(vfs.FS) error) error {
	if CheckRestorable(fsys, dir) != nil {
		return restore(fsys)
	}
	marker := path.Join(dir, logDir, restoreMarker)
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
	if err = makeDir(fsys, marker); err == nil {
		err = restore(lockedFS{fsys})
	}
	return errors.Join(err, lock.Close())
}

// lockedFS is the file system of a caller that already holds the data directory's lock.
type lockedFS struct{ vfs.FS }

func (lockedFS) Lock(string) (io.Closer, error) { return io.NopCloser(nil), nil }

// CheckRestorable returns an error if a restore must leave dir alone. A restore may use an empty
// directory, and that of a node which has begun to found a cluster and has never run Raft.
func CheckRestorable(fsys vfs.FS, dir string) error {
	id, err := readIdentity(fsys, dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		_, err = listIncompleteCreate(fsys, dir, false, true)
		return err
	case err != nil:
		return err
	case id.Formed || id.Join || id.Restored != "":
		return fs.ErrExist
	}
	return CheckUnformed(fsys, dir)
}

// CheckRestoreFinished returns an *UnfinishedRestoreError if GuardRestore has marked dir, and the
// restore has not completed it. It removes the mark from a directory that is complete.
func CheckRestoreFinished(fsys vfs.FS, dir string) error {
	names, err := listNames(fsys, path.Join(dir, logDir))
	if err != nil || !slices.Contains(names, restoreMarker) {
		return err
	}
	if err = CheckRestorable(fsys, dir); err == nil {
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
