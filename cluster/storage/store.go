package storage

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/lockstepdb/lockstep/internal/lib/tasks"
)

// The names of the files and subdirectories in a data directory.
const (
	lockName     = "LOCK"
	identityName = "IDENTITY"
	logDir       = "log"
	snapshotDir  = "snapshots"
)

// Options configures a Store. A zero field selects its default.
type Options struct {
	// SegmentBytes is the preallocated size of a segment, from 1 KiB to 2 GiB; default 64 MiB. With
	// small segments the log switches files more often, at four syncs each time.
	SegmentBytes int64
	// DiskReserveBytes is the free disk space below which CheckSpace reports low space; default 256
	// MiB. A negative value means no reserve.
	DiskReserveBytes int64
	// SnapshotsKept is how many snapshots are kept; default 2. With 1, recovery has no fallback for
	// a damaged snapshot.
	SnapshotsKept int
	// TailBytes bounds the log entries that Recover returns although the snapshot already covers
	// them. They serve lagging followers. It counts bytes on disk; default 64 MiB. The disk may
	// hold more such entries.
	TailBytes int64
	// Knobs lowers internal limits, for the simulator. It is zero in production.
	Knobs knobs.Set
	// Tasks lets Recover read the log's entries on several CPUs; default: one after the other.
	Tasks tasks.Runner
}

// WithDefaults returns o with zero fields replaced by their defaults.
func (o Options) WithDefaults() Options {
	o.SegmentBytes = cmp.Or(o.SegmentBytes, 64<<20)
	o.DiskReserveBytes = cmp.Or(o.DiskReserveBytes, 256<<20)
	o.SnapshotsKept = cmp.Or(o.SnapshotsKept, 2)
	o.TailBytes = cmp.Or(o.TailBytes, 64<<20)
	return o
}

// validated returns o with its defaults, and an error if a value is out of bounds.
func (o Options) validated() (Options, error) {
	o = o.WithDefaults()
	if o.SegmentBytes < segmentBytesMin || o.SegmentBytes > SegmentBytesMax {
		return o, fmt.Errorf("storage: segment bytes %d, must be %d to %d",
			o.SegmentBytes, segmentBytesMin, int64(SegmentBytesMax))
	}
	if o.SnapshotsKept < 1 || o.TailBytes < 0 {
		return o, fmt.Errorf("storage: %d snapshots kept and %d tail bytes, must be at least 1 and 0",
			o.SnapshotsKept, o.TailBytes)
	}
	return o, nil
}

// Store is an open data directory: identity, log and snapshots. Recover, Append, Seal, Form and
// Close must be called from one goroutine at a time. Once Recover has returned, all other methods
// may run concurrently on other goroutines. Nothing may run concurrently with Close.
type Store struct {
	fs      vfs.FS
	dir     string
	options Options
	lock    io.Closer
	owner   fileOwner

	identityMu sync.Mutex // guards id
	id         Identity

	// failed is the error that stopped the store. It is set once and never cleared.
	failed atomic.Pointer[FailedError]
	closed atomic.Bool

	log segmentWriter
	end endWriter

	savedRecord []byte // what SaveRecord has last written

	publishMu sync.Mutex // serializes the renaming and removal of snapshot files
	compactMu sync.Mutex // serializes Compact and ReadEntries
	prepareMu sync.Mutex // serializes making and taking segment files; guards newestSeq
	newestSeq uint64     // sequence number of the newest segment

	mu sync.Mutex // guards the following fields
	// segments are the log's segments, oldest first. The last one is being written.
	segments []*segment
	spans    entrySpans        // locates the durable entries, for ReadEntries
	next     *preallocatedFile // the file of the next segment; nil if not prepared
	spares   []string          // paths of compacted segments for reuse, of SegmentBytes each
	// droppedIndex is the highest log index that Compact has dropped since the last sync, or 0.
	// Compact runs on another goroutine, so the next sync drops these entries from log.state.
	droppedIndex uint64
	space        spaceMonitor
	// durableState is the log's state at the last sync. It decides which snapshot files are usable
	// for recovery.
	durableState logState
	durableEnd   segmentLink            // the end of the log at the last sync
	snapshots    []snapshotFile         // complete files, ascending by index and term
	writing      []cluster.SnapshotMark // the snapshots whose files are being written
	held         []cluster.SnapshotMark // received snapshots that must not be removed; see Hold
	stats        Stats
}

// Inspect reads a directory's identity without changing or locking anything. The error wraps
// fs.ErrNotExist if there is no identity file.
func Inspect(fs vfs.FS, dir string) (Identity, error) { return readIdentity(fs, dir) }

// OpenDir opens the handles through which a node uses its data directory, which it creates if
// needed. Pass the result as the file system to the other functions.
func OpenDir(fsys vfs.FS, dir string) (*vfs.Dir, error) {
	return vfs.OpenDir(fsys, dir, logDir, snapshotDir)
}

// Lock takes a data directory's lock without opening the directory, which may be damaged.
func Lock(fsys vfs.FS, dir string) (io.Closer, error) { return fsys.Lock(path.Join(dir, lockName)) }

// Create durably creates a data directory for id. It returns an error that wraps fs.ErrExist if the
// directory already has an identity file, or has a log or snapshots without one. After a crash
// during Create it can be called again.
func Create(fsys vfs.FS, dir string, id Identity) error {
	writeLog := func(fsys vfs.FS) error { return createGenesis(fsys, dir, id, genesis(id.Join)) }
	return create(fsys, dir, id, false, writeLog)
}

// create creates a data directory whose initial log and snapshot are written by writeLog. If
// restoring is set, it first deletes the files of an interrupted Restore.
func create(fsys vfs.FS, dir string, id Identity, restoring bool, writeLog func(vfs.FS) error) (err error) {
	defer trackFiles(&fsys).assertFinished(&err)
	if err := id.validate(); err != nil {
		return err
	}
	for _, d := range []string{path.Join(dir, logDir), path.Join(dir, snapshotDir)} {
		if err := makeDir(fsys, d); err != nil {
			return err
		}
	}
	lock, err := Lock(fsys, dir)
	if err != nil {
		return err
	}
	return errors.Join(createLocked(fsys, dir, id, restoring, writeLog), lock.Close())
}

func createLocked(fsys vfs.FS, dir string, id Identity, restoring bool, writeLog func(vfs.FS) error) error {
	_, err := readIdentity(fsys, dir)
	if err == nil {
		return &fs.PathError{Op: "storage: create", Path: path.Join(dir, identityName), Err: fs.ErrExist}
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := checkMissingIdentity(fsys, dir, id); err != nil {
		return err
	}
	leftovers, err := listIncompleteCreate(fsys, dir, id.Join, restoring)
	if err != nil {
		return err
	}
	for _, name := range leftovers {
		if err := fsys.Remove(name); err != nil {
			return &FailedError{Op: "remove", File: name, Err: err}
		}
	}
	if err := writeLog(fsys); err != nil {
		return err
	}
	// Write the identity file last, so that a directory that has one is complete.
	return writeIdentity(fsys, dir, id)
}

// listIncompleteCreate returns the files that an interrupted Create has left in a directory without
// an identity, and for a restore also those of an interrupted Restore. It fails if the log or
// snapshot directory holds any other file, except for one that SetAside has left there.
func listIncompleteCreate(fsys vfs.FS, dir string, joining, restoring bool) (files []string, err error) {
	replaced, err := IsMarkedLost(fsys, dir)
	if err != nil {
		return nil, err
	}
	founding := !restoring && !joining && !replaced
	repeated := false // this restore follows one that has marked the directory
	for _, d := range []string{logDir, snapshotDir} {
		names, err := listNames(fsys, path.Join(dir, d))
		if err != nil {
			return nil, err
		}
		if at := slices.Index(names, restoreMarker); at >= 0 && restoring && d == logDir {
			names, repeated = slices.Delete(names, at, at+1), true
		}
		for _, name := range names {
			empty, err := isGenesis(fsys, dir, d, name)
			isRestoredFile := name == segmentName(1) || (d == snapshotDir && isOwnFile(d, name))
			switch {
			case err != nil:
				return nil, err
			case replaced && !isOwnFile(d, name):
				continue
			case founding && d == snapshotDir && isOwnTempFile(d, name):
				// Only a restore writes a snapshot first. Earlier releases set no marker.
				return nil, &UnfinishedRestoreError{Dir: dir}
			case empty, isOwnTempFile(d, name), repeated && isRestoredFile:
				files = append(files, path.Join(dir, d, name))
			default:
				const advice = "If a restore was interrupted, move the files out of log/ and snapshots/, " +
					"and repeat it. Otherwise put IDENTITY back, or use another directory"
				return nil, fmt.Errorf("storage: %s holds %s but no %s: %w. %s",
					dir, path.Join(d, name), identityName, fs.ErrExist, advice)
			}
		}
	}
	return files, nil
}

// Open locks a data directory, reads its identity, and checks its format version. It changes only
// the lock file. The identity that it has read is durable.
func Open(fsys vfs.FS, dir string, o Options) (_ *Store, err error) {
	defer trackFiles(&fsys).assertClosedOnError(&err)
	o, err = o.validated()
	if err != nil {
		return nil, err
	}
	// Check before locking, so that no lock file is created in an unrelated directory.
	if _, err := readIdentity(fsys, dir); err != nil {
		return nil, err
	}
	lock, err := Lock(fsys, dir)
	if err != nil {
		return nil, err
	}
	id, err := readIdentity(fsys, dir)
	if err == nil {
		// The last process may have exited between renaming the identity's file and syncing the
		// directory. Peers rely on what this node reports of it, so no power loss may undo it.
		err = syncDir(fsys, dir)
	}
	if err != nil {
		return nil, errors.Join(err, lock.Close())
	}
	if invariant.Enabled() {
		assertNameDurable(fsys, path.Join(dir, identityName))
	}
	return &Store{fs: fsys, dir: dir, id: id, owner: id.owner(), options: o, lock: lock, space: newSpaceMonitor(o)}, nil
}

// Identity returns the directory's identity. The caller must not modify its slices. It is safe for
// concurrent use.
func (s *Store) Identity() Identity {
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	return s.id
}

// Meet durably records the instance (the random id of the data directory) of a founding node. The
// first instance recorded for a node is final: for any other, Meet returns an *OtherInstanceError
// and changes nothing. It is safe for concurrent use, also with Recover and Append.
func (s *Store) Meet(node uint64, instance cluster.Instance) error {
	if err := s.checkUsable(); err != nil {
		return err
	}
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	id, err := s.id.withMet(node, instance)
	if err != nil || len(id.Met) == len(s.id.Met) {
		return err
	}
	return s.setIdentity(id)
}

// setIdentity durably replaces the identity. The caller holds s.identityMu.
func (s *Store) setIdentity(id Identity) error {
	if err := writeIdentity(s.fs, s.dir, id); err != nil {
		return s.fail(err)
	}
	s.id = id
	return nil
}

// Form durably records that the cluster has formed, and its initial membership, founding. That
// membership cannot be changed afterwards.
func (s *Store) Form(founding cluster.Membership) error {
	if err := s.checkUsable(); err != nil {
		return err
	}
	s.identityMu.Lock()
	defer s.identityMu.Unlock()
	id := s.id
	id.Formed, id.Founding = true, founding
	if err := id.validate(); err != nil {
		return err
	}
	if s.id.Formed {
		if string(encodeIdentity(s.id)) != string(encodeIdentity(id)) {
			return fmt.Errorf("storage: %s was formed with another membership", s.dir)
		}
		return nil
	}
	return s.setIdentity(id)
}

// Close closes the files and releases the lock. Appends that were not synced may be lost. A second
// call does nothing.
func (s *Store) Close() error {
	if s.closed.Swap(true) {
		return nil
	}
	defer s.assertReleased()
	var errs []error
	if s.log.file != nil {
		errs = append(errs, s.log.file.Close())
	}
	if s.end.file != nil {
		errs = append(errs, s.end.file.Close())
	}
	if s.next != nil {
		errs = append(errs, s.next.file.Close())
	}
	return errors.Join(append(errs, s.lock.Close())...)
}

// checkUsable returns an error if the store is closed or has failed.
func (s *Store) checkUsable() error {
	if s.closed.Load() {
		return ErrClosed
	}
	if f := s.failed.Load(); f != nil {
		return f
	}
	return nil
}

// Err returns the error that has permanently stopped the store, or nil. After an error the driver
// must stop the node, even if it has nothing to append. Err is safe for concurrent use.
func (s *Store) Err() error {
	if f := s.failed.Load(); f != nil {
		return f
	}
	return nil
}

// fail permanently stops the store. It returns the first error with which it was called.
func (s *Store) fail(err error) error {
	var f *FailedError
	if !errors.As(err, &f) {
		f = &FailedError{Op: "use", File: s.dir, Err: err}
	}
	stored := *f // a copy, since other goroutines may hold the error
	stored.fatal = true
	s.failed.CompareAndSwap(nil, &stored)
	return s.failed.Load()
}

// isOwnTempFile reports whether name is one of the store's temporary files. dir is logDir,
// snapshotDir, or empty for the data directory itself.
func isOwnTempFile(dir, name string) bool {
	stem, ok := strings.CutSuffix(name, tempSuffix)
	if !ok {
		return false
	}
	switch dir {
	case logDir:
		_, ok = parseSegmentName(stem)
	case snapshotDir:
		_, ok = parseSnapshotName(stem)
	default:
		ok = stem == identityName || stem == endName || stem == peersName
	}
	return ok
}

// Stats holds a Store's figures for metrics.
type Stats struct {
	Segments      int
	LogBytes      int64 // size of all segment files, including prepared and spare ones
	AppendedBytes uint64
	Syncs         uint64 // fsyncs of the log since Open
	SnapshotBytes int64  // size of the newest snapshot file
	SnapshotIndex uint64
	FreeBytes     int64 // at the last CheckSpace
}

// Stats returns the current figures, which are zero for a nil Store. It is safe for concurrent use.
func (s *Store) Stats() Stats {
	if s == nil {
		return Stats{}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.stats
	st.FreeBytes, st.Segments, st.LogBytes = s.space.free, len(s.segments), int64(len(s.spares))*s.options.SegmentBytes
	for _, seg := range s.segments {
		st.LogBytes += seg.bytes
	}
	if s.next != nil {
		st.LogBytes += s.next.bytes
	}
	if newest, ok := s.newestSnapshot(); ok {
		st.SnapshotIndex, st.SnapshotBytes = newest.mark.Index, newest.bytes
	}
	return st
}
