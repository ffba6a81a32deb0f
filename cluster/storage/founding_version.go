package storage

import (
	"errors"
	"io/fs"
	"path"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// foundedPrefix begins the name of an empty marker file, such as FOUNDED-4. The file records that
// the node bootstrapped an empty cluster, and with which version of the replicated state. The
// version is not a line of the identity file because earlier releases refuse unknown lines, and
// they must be able to open the directory until the cluster has switched to that version.
const foundedPrefix = "FOUNDED-"

// foundersPrefix begins the name of an empty marker file, such as FOUNDERS-4. The file records the
// newest version of the replicated state that all founding nodes supported when they bootstrapped
// the cluster.
const foundersPrefix = "FOUNDERS-"

// SetFoundingVersion durably records the version of the replicated state to which the cluster will
// switch once this node has founded it. It may be called again after a crash.
func (s *Store) SetFoundingVersion(version uint64) error {
	return s.writeVersionMarker(foundedPrefix, version)
}

// SetFoundersVersion durably records the newest version of the replicated state that all founding
// nodes support.
func (s *Store) SetFoundersVersion(version uint64) error {
	return s.writeVersionMarker(foundersPrefix, version)
}

func (s *Store) writeVersionMarker(prefix string, version uint64) error {
	return createMarker(s.fs, path.Join(s.dir, prefix+strconv.FormatUint(version, 10)))
}

// createMarker durably creates an empty file, unless it exists.
func createMarker(fsys vfs.FS, name string) (err error) {
	defer trackFiles(&fsys).assertFinished(&err)
	f, err := fsys.Create(name)
	if err == nil {
		err = errors.Join(f.Sync(), f.Close())
	}
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return &FailedError{Op: "create", File: name, Err: err}
	}
	return syncDir(fsys, path.Dir(name))
}

// FoundingVersion returns what SetFoundingVersion recorded, or 0 if it was never called.
func (s *Store) FoundingVersion() (version uint64, err error) {
	return s.readVersionMarker(foundedPrefix)
}

// FoundersVersion returns what SetFoundersVersion recorded, or 0 if it was never called.
func (s *Store) FoundersVersion() (version uint64, err error) {
	return s.readVersionMarker(foundersPrefix)
}

// readVersionMarker returns the highest version among the marker files with the prefix.
func (s *Store) readVersionMarker(prefix string) (version uint64, err error) {
	names, err := s.fs.List(s.dir)
	if err != nil {
		return 0, &FailedError{Op: "list", File: s.dir, Err: err}
	}
	for _, name := range names {
		if number, found := strings.CutPrefix(name, prefix); found {
			v, _ := strconv.ParseUint(number, 10, 64) // 0 for an unrelated file
			version = max(version, v)
		}
	}
	return version, nil
}
