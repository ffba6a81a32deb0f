package storage

import (
	"errors"
	"fmt"
	"io/fs"
	"path"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// preallocatedFile is a file that is ready to become a segment.
type preallocatedFile struct {
	file     vfs.File
	path     string // a temporary name, used until the segment's first sync
	bytes    int64
	recycled bool // the file holds frames of a compacted segment
}

// Prepare preallocates the file of the next segment, so that Append does not have to create it and
// wait for the disk when the current segment is full. If the file exists, Prepare keeps it. While
// disk space is tight, it also removes the spare segment files.
//
// Call Prepare after Recover and whenever Prepared is false. It may run concurrently with
// everything else. If it fails for lack of disk space or file descriptors, the store remains usable
// and Prepare can be retried. Any other error stops the store; see Err.
func (s *Store) Prepare() error {
	if err := s.checkUsable(); err != nil {
		return err
	}
	s.prepareMu.Lock()
	defer s.prepareMu.Unlock()
	err := s.prepare()
	if failed := (*FailedError)(nil); isResourceShortage(err) && errors.As(err, &failed) {
		return fmt.Errorf("storage: the next segment can't be prepared yet: %s of %s: %w",
			failed.Op, failed.File, failed.Err)
	}
	if err != nil {
		return s.fail(err)
	}
	return nil
}

// Prepared reports whether the next segment's file is ready. It is safe for concurrent use.
func (s *Store) Prepared() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.next != nil
}

func (s *Store) prepare() error {
	if !s.Prepared() {
		next, err := s.makeSegmentFile(s.options.SegmentBytes, s.options.SegmentBytes)
		if err == nil && !next.recycled {
			// Sync the new file's metadata now, so that the first append's fsync does not have to.
			if err = next.file.Sync(); err != nil {
				err = errors.Join(&FailedError{Op: "sync", File: next.path, Err: err}, next.file.Close())
				next = nil
			}
		}
		s.mu.Lock()
		s.next, s.space.full = next, isDiskFull(err)
		s.mu.Unlock()
		// This call only updates the measured free space. The driver's own calls of CheckSpace
		// report any error.
		_, _ = s.CheckSpace()
		if err != nil {
			return err
		}
		assertSynced(next.file)
	}
	for _, name := range s.takeSurplusSpares() {
		if err := s.fs.Remove(name); err != nil {
			return &FailedError{Op: "remove", File: name, Err: err}
		}
	}
	return nil
}

// takeSurplusSpares returns the paths of all spare segment files if disk space is tight, and
// forgets them. The caller removes the files.
func (s *Store) takeSurplusSpares() (names []string) {
	tight := s.Tight()
	s.mu.Lock()
	defer s.mu.Unlock()
	if tight {
		names, s.spares = s.spares, nil
	}
	return names
}

// takeSegmentFile returns a file of at least size bytes for segment seq. It uses the prepared file
// if there is one, and otherwise makes one.
func (s *Store) takeSegmentFile(seq uint64, size int64) (*preallocatedFile, error) {
	s.prepareMu.Lock()
	defer s.prepareMu.Unlock()
	s.mu.Lock()
	b := s.next
	s.next = nil
	s.mu.Unlock()
	if b == nil {
		var err error
		if b, err = s.makeSegmentFile(max(s.options.SegmentBytes, size), size); err != nil {
			return nil, err
		}
		_, _ = s.CheckSpace()
	}
	s.newestSeq = seq
	if b.bytes >= size {
		return b, nil
	}
	if err := b.file.Preallocate(size); err != nil {
		b.file.Close()
		return nil, &FailedError{Op: "preallocate", File: b.path, Err: err}
	}
	b.bytes = size
	return b, nil
}

// makeSegmentFile opens a spare file if there is one, and otherwise creates a file of the given
// size. On a nearly full disk the new file is smaller, but not below minBytes. The caller holds
// s.prepareMu.
func (s *Store) makeSegmentFile(bytes, minBytes int64) (*preallocatedFile, error) {
	if b, err := s.openSpare(); b != nil || err != nil {
		return b, err
	}
	name := path.Join(s.dir, logDir, segmentName(s.newestSeq+1)+tempSuffix)
	if err := s.fs.Remove(name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, &FailedError{Op: "remove", File: name, Err: err}
	}
	f, err := s.fs.Create(name)
	if err != nil {
		return nil, &FailedError{Op: "create", File: name, Err: err}
	}
	if bytes, err = preallocate(f, bytes, minBytes); err != nil {
		f.Close()
		_ = s.fs.Remove(name) // if this fails, the next attempt or start removes it
		return nil, &FailedError{Op: "preallocate", File: name, Err: err}
	}
	return &preallocatedFile{file: f, path: name, bytes: bytes}, nil
}

// openSpare opens a spare segment file, or returns nil if there is none. The caller holds
// s.prepareMu, so no other goroutine takes a spare meanwhile.
func (s *Store) openSpare() (*preallocatedFile, error) {
	s.mu.Lock()
	spares := s.spares
	s.mu.Unlock()
	if len(spares) == 0 {
		return nil, nil
	}
	name := spares[0]
	f, err := s.fs.OpenReadWrite(name)
	if err != nil {
		return nil, &FailedError{Op: "open", File: name, Err: err}
	}
	s.mu.Lock()
	s.spares = s.spares[1:]
	s.mu.Unlock()
	return &preallocatedFile{file: f, path: name, bytes: s.options.SegmentBytes, recycled: true}, nil
}

// preallocate reserves bytes for a new file and returns the reserved size. While the disk is too
// full it halves the size, down to minBytes.
func preallocate(f vfs.File, bytes, minBytes int64) (int64, error) {
	for {
		err := f.Preallocate(bytes)
		if !isDiskFull(err) || bytes <= minBytes {
			return bytes, err
		}
		if err := f.Truncate(0); err != nil { // free any partial allocation
			return 0, err
		}
		bytes = max(bytes/2, minBytes)
	}
}
