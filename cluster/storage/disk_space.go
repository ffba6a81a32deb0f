package storage

import (
	"errors"
	"fmt"
	"io"
	"math"
	"path"
	"syscall"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// spaceMonitor decides whether free disk space is low, with hysteresis. It is the only place that
// decides this, so that all parts of the store agree.
type spaceMonitor struct {
	reserve int64 // space is low below this many free bytes; 0: no reserve
	// margin is how much more than reserve must be free for space to stop being low. It is at least
	// a segment, so that preparing the next segment does not make space low again.
	margin int64
	full   bool // the last attempt to prepare a segment hit a full disk
	low    bool
	free   int64 // free bytes at the last measurement
}

func newSpaceMonitor(o Options) spaceMonitor {
	reserve := max(0, o.DiskReserveBytes)
	return spaceMonitor{reserve: reserve, margin: max(o.SegmentBytes, reserve/10)}
}

// observe records a measurement of the free disk space in bytes, and updates s.low. Space becomes
// low below s.reserve or after a full disk, and stays low until s.margin more than s.reserve is
// free.
func (s *spaceMonitor) observe(free int64) {
	s.free = free
	switch {
	case free < s.reserve || s.full:
		s.low = true
	case free >= s.reserve+s.margin:
		s.low = false
	}
}

// CheckSpace measures the free disk space and reports whether it is low: below the reserve, or too
// small for the next segment. Space stays low until at least a segment more than the reserve is
// free. On an error CheckSpace returns the previous answer. It is safe for concurrent use.
//
// The store calls it whenever it creates or removes files. A driver should also call it about once
// a second, since other programs use the disk too.
func (s *Store) CheckSpace() (low bool, err error) {
	free, err := s.fs.FreeBytes(s.dir)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.space.observe(free)
	}
	return s.space.low, err
}

// Capacity returns how many bytes of disk the store can use: the free space plus the size of its
// log and snapshots. It returns math.MaxInt64 if the free space can't be read.
func (s *Store) Capacity() int64 {
	bytes, err := s.fs.FreeBytes(s.dir)
	if err != nil {
		return math.MaxInt64
	}
	return bytes + usedBytes(s.fs, s.dir)
}

// usedBytes returns the size of the readable files in a data directory's log and snapshots.
func usedBytes(fsys vfs.FS, dataDir string) (bytes int64) {
	defer trackFiles(&fsys).assertFinished(nil)
	for _, dir := range []string{path.Join(dataDir, logDir), path.Join(dataDir, snapshotDir)} {
		names, _ := fsys.List(dir) // Recover reports an unreadable directory
		for _, name := range names {
			if f, err := fsys.Open(path.Join(dir, name)); err == nil {
				size, _ := f.Size()
				bytes += size
				f.Close()
			}
		}
	}
	return bytes
}

// snapshotGainDivisor sets the minimum gain of a snapshot that is taken to free disk space: it must
// free its own size plus at least 1/snapshotGainDivisor of that size. Otherwise a disk that stays
// low on space would get one snapshot after another.
const snapshotGainDivisor = 4

// Tight reports whether free disk space is low or soon will be. The store then removes the spare
// segment files, and the older snapshots and log entries that it keeps only in case the newest
// snapshot is damaged, so that overwriting keys does not fill the disk. Free space can still fall
// below Options.DiskReserveBytes if the log grows faster than a snapshot is written. Tight is safe
// for concurrent use.
func (s *Store) Tight() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	newest, _ := s.newestSnapshot()
	return s.isTight(newest.bytes)
}

// isTight reports whether free disk space is low or soon will be: writing a snapshot of size bytes
// would leave less than the reserve (Options.DiskReserveBytes) plus twice s.space.margin. The
// caller holds s.mu.
func (s *Store) isTight(size int64) bool {
	return s.space.low || s.space.free < s.space.reserve+2*s.space.margin+size
}

// SnapshotFreesSpace reports whether disk space is low or soon will be, and a snapshot at the log
// index, of about size bytes, would help: it fits on the disk (see MakeRoom), and the Compact after
// it frees clearly more than size. While space is not yet low, the snapshot must fit without using
// Options.DiskReserveBytes. The method is safe for concurrent use.
func (s *Store) SnapshotFreesSpace(index uint64, size int64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	available := s.freeForSnapshot() + s.reclaimableBytes()
	if !s.space.low {
		available -= s.space.reserve
	}
	if newest, _ := s.newestSnapshot(); !s.isTight(size) || index <= newest.mark.Index || size > available {
		return false
	}
	var freed int64
	for _, seg := range s.segments[:len(s.segments)-1] {
		if seg.indexMax > index {
			break
		}
		freed += seg.bytes
	}
	for _, f := range s.usableSnapshots() {
		freed += f.bytes
	}
	return freed >= size+max(s.options.SegmentBytes, size/snapshotGainDivisor)
}

// Space is the result of Store.Measure.
type Space struct {
	Low, Tight bool   // Low: below the reserve; Tight: low, or soon will be
	Frees      bool   // a snapshot would free space; see SnapshotFreesSpace
	Snapshot   uint64 // index of the newest snapshot; 0 if there is none
}

// Measure measures the free disk space, and reports whether it is low and whether a snapshot taken
// now would free some. The argument applied is the log index of such a snapshot, and size its
// estimated bytes. On an error the result rests on the previous measurement. Measure is safe for
// concurrent use.
func (s *Store) Measure(applied uint64, size int64) (Space, error) {
	low, err := s.CheckSpace()
	return Space{
		Low: low, Tight: s.Tight(), Frees: s.SnapshotFreesSpace(applied, size), Snapshot: s.Stats().SnapshotIndex,
	}, err
}

// ErrNoRoom is wrapped in the error of MakeRoom for a snapshot that does not fit on the disk.
var ErrNoRoom = errors.New("has no room")

// MakeRoom returns an error that wraps ErrNoRoom if it finds that a snapshot of about size bytes
// does not fit on the disk together with the log's next segment. Such a snapshot would fill the
// disk and then be removed. While space is low, MakeRoom halves the preallocated file of the next
// segment if that frees enough. It is safe for concurrent use.
func (s *Store) MakeRoom(size int64) error {
	s.prepareMu.Lock()
	defer s.prepareMu.Unlock()
	if _, err := s.CheckSpace(); err != nil {
		return nil // the free space is unknown, so let the write try
	}
	s.mu.Lock()
	next, free, reclaimable := s.next, s.freeForSnapshot(), s.reclaimableBytes()
	s.mu.Unlock()
	switch {
	case size <= free:
		return nil
	case size > free+reclaimable:
		return fmt.Errorf("storage: a snapshot of about %d bytes %w: next to the log, %d are free on the disk",
			size, ErrNoRoom, max(free, 0))
	}
	if err := next.file.Truncate(next.bytes - reclaimable); err != nil {
		return s.fail(&FailedError{Op: "truncate", File: next.path, Err: err})
	}
	s.mu.Lock()
	next.bytes -= reclaimable
	s.mu.Unlock()
	return nil
}

// freeForSnapshot returns how many free bytes a snapshot may use, leaving space for the next
// segment. The caller holds s.mu.
func (s *Store) freeForSnapshot() int64 {
	free := s.space.free
	switch {
	case s.next != nil:
		return free
	case s.space.full:
		return free - free/4 // the disk is full, so new segments will be smaller
	}
	return free - s.options.SegmentBytes
}

// reclaimableBytes returns how many bytes MakeRoom may free for a snapshot by shrinking the
// preallocated file of the next segment: half of it if the file has its full size and disk space is
// low, and otherwise 0. The caller holds s.mu.
func (s *Store) reclaimableBytes() int64 {
	if !s.space.low || s.next == nil || s.next.bytes < s.options.SegmentBytes {
		return 0
	}
	return s.next.bytes / 2
}

// isDiskFull reports whether err means a full disk or an exceeded quota.
func isDiskFull(err error) bool {
	return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT)
}

// Unreadable reports whether an error from opening or reading a snapshot means that the file must
// be replaced. A lack of file descriptors, for example, does not.
func Unreadable(err error) bool {
	return err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, ErrClosed) && !isResourceShortage(err)
}

// isResourceShortage reports whether err means a lack of disk space or file descriptors, which may
// be temporary.
func isResourceShortage(err error) bool {
	return isDiskFull(err) || errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE)
}
