package storage

import (
	"errors"
	"io/fs"
	"path"
	"strconv"
	"strings"
)

// foundedPrefix begins the name of an empty file, such as FOUNDED-4, which records that the node
// founded its cluster empty, and with which version of the replicated state. It is no line of the
// identity because earlier releases refuse unknown lines, and must open the directory until the
// cluster has switched to that version.
const foundedPrefix = "FOUNDED-"

// SetFoundingVersion records durably which version the cluster that this node is about to found
// switches to. It may be called again after a crash.
func (s *Store) SetFoundingVersion(version uint64) error {
	name := path.Join(s.dir, foundedPrefix+strconv.FormatUint(version, 10))
	f, err := s.fs.Create(name)
	if err == nil {
		err = errors.Join(f.Sync(), f.Close())
	}
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return &FailedError{Op: "create", File: name, Err: err}
	}
	return syncDir(s.fs, s.dir)
}

// FoundingVersion is what SetFoundingVersion recorded; 0 if it was never called.
func (s *Store) FoundingVersion() (version uint64, err error) {
	names, err := s.fs.List(s.dir)
	if err != nil {
		return 0, &FailedError{Op: "list", File: s.dir, Err: err}
	}
	for _, name := range names {
		if number, found := strings.CutPrefix(name, foundedPrefix); found {
			v, _ := strconv.ParseUint(number, 10, 64) // 0 for a file that is not ours
			version = max(version, v)
		}
	}
	return version, nil
}
