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

// foundersPrefix begins the name of another empty file, such as FOUNDERS-4, with the newest version
// that all founders applied at that time.
const foundersPrefix = "FOUNDERS-"

// SetFoundingVersion records durably which version the cluster that this node is about to found
// switches to. It may be called again after a crash.
func (s *Store) SetFoundingVersion(version uint64) error { return s.setVersion(foundedPrefix, version) }

// SetFoundersVersion records durably the newest version that all founders apply.
func (s *Store) SetFoundersVersion(version uint64) error {
	return s.setVersion(foundersPrefix, version)
}

func (s *Store) setVersion(prefix string, version uint64) error {
	name := path.Join(s.dir, prefix+strconv.FormatUint(version, 10))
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
func (s *Store) FoundingVersion() (version uint64, err error) { return s.version(foundedPrefix) }

// FoundersVersion is what SetFoundersVersion recorded; 0 if it was never called.
func (s *Store) FoundersVersion() (version uint64, err error) { return s.version(foundersPrefix) }

func (s *Store) version(prefix string) (version uint64, err error) {
	names, err := s.fs.List(s.dir)
	if err != nil {
		return 0, &FailedError{Op: "list", File: s.dir, Err: err}
	}
	for _, name := range names {
		if number, found := strings.CutPrefix(name, prefix); found {
			v, _ := strconv.ParseUint(number, 10, 64) // 0 for a file that is not ours
			version = max(version, v)
		}
	}
	return version, nil
}
