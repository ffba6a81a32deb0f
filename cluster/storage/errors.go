package storage

import (
	"errors"
	"fmt"
	"strings"
	"syscall"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// ErrClosed is returned when a Store is used after Close.
var ErrClosed = errors.New("storage: the store is closed")

// CorruptionError reports that durable data is damaged or missing. The store has changed nothing.
type CorruptionError struct {
	File    string // path
	Segment uint64 // sequence number; 0 if the file is not a segment
	Offset  int64  // position of the damage in the file
	Reason  string

	lostEntries bool // see IsLostEntries
}

func (e *CorruptionError) Error() string {
	if e.Segment == 0 {
		return fmt.Sprintf("storage: %s is damaged at offset %d: %s", e.File, e.Offset, e.Reason)
	}
	return fmt.Sprintf("storage: log segment %d (%s) is damaged at offset %d: %s",
		e.Segment, e.File, e.Offset, e.Reason)
}

// FormatError reports that a file was written by a newer version of this software.
type FormatError struct {
	File               string
	Version, Supported uint32
}

func (e *FormatError) Error() string {
	return fmt.Sprintf(
		"storage: %s has format %d, and this software reads formats up to %d: use the newer version that wrote it",
		e.File, e.Version, e.Supported)
}

// IdentityError reports that a file belongs to another cluster, node or instance than its
// directory.
type IdentityError struct {
	File        string
	Field       string // "cluster", "node" or "instance"
	Found, Want string
}

func (e *IdentityError) Error() string {
	return fmt.Sprintf("storage: %s belongs to another %s: %s instead of %s", e.File, e.Field, e.Found, e.Want)
}

// FailedError reports a failed file operation, such as a write, an fsync, or a write to a full
// disk. If the failure has stopped the store, every later change returns the same error, and the
// writes since the last successful sync are in doubt until the next Recover.
type FailedError struct {
	Op   string // write, sync, create, ...
	File string
	Err  error

	// fatal is set if the error has stopped a store. It is not set for errors from reading a backup
	// or creating a directory.
	fatal bool
}

func (e *FailedError) Error() string {
	if isDiskFull(e.Err) {
		return diskFullMessage(e.Op, e.File, e.Err)
	}
	if !e.fatal {
		return fmt.Sprintf("storage: %s of %s failed: %v", e.Op, e.File, e.Err)
	}
	return fmt.Sprintf("storage: %s of %s failed, the store takes no more writes: %v", e.Op, e.File, e.Err)
}

func (e *FailedError) Unwrap() error { return e.Err }

// diskFullMessage formats the error for a full disk, with advice. It suits both a running store and
// a directory that is being created.
func diskFullMessage(op, file string, err error) string {
	if errors.Is(err, vfs.ErrNoInodes) {
		return fmt.Sprintf("storage: the disk has no free inodes: %s of %s failed: "+
			"delete other programs' files, then try again", op, file)
	}
	if errno := syscall.Errno(0); errors.As(err, &errno) {
		err = errno // drop the path, which the message already has
	}
	return fmt.Sprintf("storage: the disk is full: %s of %s failed (%v): free some space, then try again",
		op, file, err)
}

// snapshotWriteError reports that one snapshot could not be written. The store remains usable.
type snapshotWriteError struct {
	op, file string
	err      error
}

func (e *snapshotWriteError) Error() string {
	if isDiskFull(e.err) {
		return diskFullMessage(e.op, e.file, e.err)
	}
	return fmt.Sprintf("storage: %s snapshot: %v", e.op, e.err)
}

func (e *snapshotWriteError) Unwrap() error { return e.err }

// SnapshotError reports that the log does not begin at entry 1 and no snapshot file covers the
// entries before its beginning.
type SnapshotError struct {
	Dir string
	// First and Last are the indexes of the log's first and last entry. In an empty log, First is
	// the index of the next entry.
	First, Last uint64
	// Mark is the index and term of the last snapshot that replaced all entries of the log. It is
	// zero if there was none, and only Compact has shortened the log.
	Mark     cluster.SnapshotMark
	Rejected []string // the skipped files, each with the reason
}

func (e *SnapshotError) Error() string {
	want := fmt.Sprintf("a complete snapshot with an index from %d to %d", e.First-1, e.Last)
	if e.Mark.Index != 0 && e.Mark.Index+1 == e.First {
		want = "the file " + snapshotName(e.Mark) + ", or " + want
	}
	found := "there is none"
	if len(e.Rejected) > 0 {
		found = strings.Join(e.Rejected, "; ")
	}
	return fmt.Sprintf("storage: the log in %s begins at entry %d, so entries 1 to %d are needed from %s: %s",
		e.Dir, e.First, e.First-1, want, found)
}

// ErrSnapshotBusy is wrapped in the error of CreateSnapshot if a snapshot with the same index and
// term is already being written or received.
var ErrSnapshotBusy = errors.New("a snapshot of that place is being written")
