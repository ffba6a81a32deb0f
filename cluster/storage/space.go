package storage

import (
	"errors"
	"fmt"
	"io"
	"math"
	"path"
	"syscall"
)

// space decides whether the disk has room for more data. It is the only place that does, so that there is one answer at a time.
type space struct {
	reserve int64 // below this much free disk, space is low; 0: no reserve
	// margin is how much more must be free before space is no longer low. It is at least a segment: the file that is prepared
	// next must not make it low again.
	margin int64
	full   bool // there was no room for the next segment's file when it was tried last
	low    bool
	free   int64 // as of the last look
}

func newSpace(o Options) space {
	reserve := max(0, o.DiskReserveBytes)
	return space{reserve: reserve, margin: max(o.SegmentBytes, reserve/10)}
}

// look takes in how much disk is free.
func (s *space) look(free int64) {
	s.free = free
	switch {
	case free < s.reserve || s.full:
		s.low = true
	case free >= s.reserve+s.margin:
		s.low = false
	}
}

// CheckSpace looks at free disk and says whether space is low: below the reserve, or too little for the next segment. It stays low until
// a segment more than the reserve is free. With an error the last answer stands. Safe for concurrent use. The store looks by itself
// when it makes or removes files; a driver calls CheckSpace about once a second, since others use the disk, too.
func (s *Store) CheckSpace() (low bool, err error) {
	free, err := s.fs.FreeBytes(s.dir)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.space.look(free)
	}
	return s.space.low, err
}

// Capacity is how much disk the store can use: what is free, and what its log and snapshots take.
// It is math.MaxInt64 if the free disk can't be read.
func (s *Store) Capacity() int64 {
	bytes, err := s.fs.FreeBytes(s.dir)
	if err != nil {
		return math.MaxInt64
	}
	for _, dir := range []string{path.Join(s.dir, logDir), path.Join(s.dir, snapshotDir)} {
		names, _ := s.fs.List(dir) // Recover reports what can't be read
		for _, name := range names {
			if f, err := s.fs.Open(path.Join(dir, name)); err == nil {
				size, _ := f.Size()
				bytes += size
				f.Close()
			}
		}
	}
	return bytes
}

// snapshotGainPart: while space is low, a snapshot has to free more than one part in snapshotGainPart of what it takes, so that a disk
// that stays low is not written to again and again.
const snapshotGainPart = 4

// Tight reports whether space is low or soon will be. The store then removes spare segments and
// what it keeps only in case the newest snapshot is damaged, so that overwriting keys does not use
// up the disk. Writes that outrun a snapshot can still reach the reserve. Safe for concurrent use.
func (s *Store) Tight() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	newest, _ := s.newestSnapshot()
	return s.tight(newest.bytes)
}

// tight says that a snapshot of size bytes must be taken soon, or it will only fit into the reserve. The lock is held.
func (s *Store) tight(size int64) bool {
	return s.space.low || s.space.free < s.space.reserve+2*s.space.margin+size
}

// SnapshotFreesSpace says whether space is tight, and a snapshot at index, of about size bytes, would help: it has room, see MakeRoom, and
// with a Compact after it more is freed than it takes. Before space is low, it must leave the reserve alone. Safe for concurrent use.
func (s *Store) SnapshotFreesSpace(index uint64, size int64) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	room := s.snapshotRoom() + s.lendable()
	if !s.space.low {
		room -= s.space.reserve
	}
	if newest, _ := s.newestSnapshot(); !s.tight(size) || index <= newest.mark.Index || size > room {
		return false
	}
	var freed int64
	for _, seg := range s.segments[:len(s.segments)-1] {
		if seg.indexMax > index {
			break
		}
		freed += seg.bytes
	}
	for _, f := range s.anchoredSnapshots() {
		freed += f.bytes
	}
	return freed >= size+max(s.o.SegmentBytes, size/snapshotGainPart)
}

// Space is what a Store says about free disk.
type Space struct {
	Low, Tight bool   // see CheckSpace and Tight
	Frees      bool   // a snapshot now would free some; see SnapshotFreesSpace
	Snapshot   uint64 // index of the newest one; 0: there is none
}

// Measure looks at free disk. applied and size are about the snapshot that could be taken now. With an error the last answer about free disk stands. Safe
// for concurrent use.
func (s *Store) Measure(applied uint64, size int64) (Space, error) {
	low, err := s.CheckSpace()
	return Space{Low: low, Tight: s.Tight(), Frees: s.SnapshotFreesSpace(applied, size), Snapshot: s.Stats().SnapshotIndex}, err
}

// ErrNoRoom is within what MakeRoom returns for a snapshot that does not fit.
var ErrNoRoom = errors.New("has no room")

// MakeRoom checks that a snapshot of about size bytes fits next to the log's next segment: one that does not would fill the disk only to
// be removed. While space is low, half of the prepared segment is given up if that is enough. Safe for concurrent use.
func (s *Store) MakeRoom(size int64) error {
	s.preparing.Lock()
	defer s.preparing.Unlock()
	if _, err := s.CheckSpace(); err != nil {
		return nil // it is not known: the disk will say
	}
	s.mu.Lock()
	next, room, lent := s.next, s.snapshotRoom(), s.lendable()
	s.mu.Unlock()
	switch {
	case size <= room:
		return nil
	case size > room+lent:
		return fmt.Errorf("storage: a snapshot of about %d bytes %w: next to the log, %d are free on the disk", size, ErrNoRoom, max(room, 0))
	}
	if err := next.file.Truncate(next.bytes - lent); err != nil {
		return s.fail(&FailedError{Op: "truncate", File: next.path, Err: err})
	}
	s.mu.Lock()
	next.bytes -= lent
	s.mu.Unlock()
	return nil
}

// snapshotRoom is what a snapshot may take of the free disk. The lock is held.
func (s *Store) snapshotRoom() int64 {
	free := s.space.free
	switch {
	case s.next != nil:
		return free
	case s.space.full:
		return free - free/4 // the next segments will be small ones
	}
	return free - s.o.SegmentBytes
}

// lendable is what the prepared segment can do without. The lock is held.
func (s *Store) lendable() int64 {
	if !s.space.low || s.next == nil || s.next.bytes < s.o.SegmentBytes {
		return 0
	}
	return s.next.bytes / 2
}

// noRoom says that an error is a full disk's.
func noRoom(err error) bool { return errors.Is(err, syscall.ENOSPC) || errors.Is(err, syscall.EDQUOT) }

// Unreadable says of an error in opening or reading a snapshot that the file is to be replaced. A want of file descriptors says nothing about the file.
func Unreadable(err error) bool {
	return err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, ErrClosed) && !scarce(err)
}

// scarce says that an error comes from a want of room or of file descriptors, which may pass.
func scarce(err error) bool {
	return noRoom(err) || errors.Is(err, syscall.EMFILE) || errors.Is(err, syscall.ENFILE)
}
