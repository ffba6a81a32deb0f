package storage

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"path"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// IsDamage reports whether err, from Inspect, Create, Open or Recover, proves that the directory's
// files are damaged or incomplete. It reports false for an I/O error, a newer format, another
// node's files, and whenever IsLostEntries reports true.
func IsDamage(err error) bool {
	var corruption *CorruptionError
	var snapshot *SnapshotError
	return errors.As(err, &corruption) && !IsLostEntries(err) || errors.As(err, &snapshot)
}

// IsLostEntries reports whether Recover has refused the log because the node had recorded a
// *cluster.LostEntriesError in it. The files are intact, but older than what the node acknowledged.
func IsLostEntries(err error) bool {
	var corruption *CorruptionError
	return errors.As(err, &corruption) && corruption.lostEntries
}

// isNewerFormat reports whether a header, which has its version at offset 8 and ends with its
// checksum, is of a format after the supported one. A newer format may have another layout, so a
// wrong checksum proves nothing. But one that is right for the supported version proves damage.
func isNewerFormat(header []byte, supported uint32) bool {
	if le.Uint32(header[8:]) <= supported {
		return false
	}
	covered := slices.Clone(header[:len(header)-4])
	le.PutUint32(covered[8:], supported)
	return crc32.Checksum(covered, castagnoli) != le.Uint32(header[len(covered):])
}

// missingIdentityError reports a log from which a node has run, in a directory without an identity
// file. It is damage, and also the reason why Create refuses the directory.
type missingIdentityError struct{ *CorruptionError }

func (e missingIdentityError) Unwrap() []error { return []error{e.CorruptionError, fs.ErrExist} }

// checkMissingIdentity returns an error if a directory without an identity file must have had one,
// for the node of id. That excludes what an interrupted Create or Restore leaves.
func checkMissingIdentity(fsys vfs.FS, dir string, id Identity) error {
	r := &recovery{fs: fsys, dir: dir}
	switch err := r.listSegments(); {
	case IsDamage(err): // there is no segment
		return nil
	case err != nil:
		return err
	}
	_, interrupted, err := nextReplacedDir(fsys, dir)
	if err != nil {
		return err
	}
	newest := r.sequences[len(r.sequences)-1]
	if newest == 1 && !interrupted {
		return nil // every start begins a new segment
	}
	seg, err := peekSegment(fsys, dir, newest)
	switch {
	case err != nil && !IsDamage(err):
		return err
	case err == nil && (seg.owner.cluster != id.owner().cluster ||
		cluster.NodeNumber(seg.owner.node) != cluster.NodeNumber(id.Node)):
		return fmt.Errorf("%w: %w", seg.owner.check(seg.path, id.owner()), fs.ErrExist)
	}
	return missingIdentityError{&CorruptionError{
		File: path.Join(dir, identityName), Reason: "the file is missing, but the directory holds a log",
	}}
}

// CheckUnformed returns a *CorruptionError if a node has run in a directory whose identity says
// that its cluster has not formed yet. Such an identity is an earlier copy, and would pass for that
// of a node that has never voted.
func CheckUnformed(fsys vfs.FS, dir string) error {
	r := &recovery{fs: fsys, dir: dir}
	// Every start begins a new segment.
	switch err := r.listSegments(); {
	case IsDamage(err), err == nil && slices.Max(r.sequences) == 1:
		return nil
	case err != nil:
		return err
	}
	id, err := readIdentity(fsys, dir)
	if err != nil {
		return err
	}
	// Another node's log is no damage, and may be its only copy. Neither is a read that fails.
	r.owner = id.owner()
	if _, err := r.readHead(slices.Max(r.sequences)); err != nil {
		return err
	}
	return &CorruptionError{
		File: path.Join(dir, identityName), Reason: "it is from before the cluster formed, but the log is from after",
	}
}
