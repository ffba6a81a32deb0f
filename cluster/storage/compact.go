package storage

import (
	"fmt"
	"path"
)

// spareSegmentsMax is how many files of compacted segments are kept for reuse as new segments.
const spareSegmentsMax = 4

// Compact drops the segments whose entries are all at or below index. It drops the oldest first and
// makes each removal durable before the next, so that a crash never leaves a hole in the log. It
// panics if index is above the newest durable snapshot, since that would lose entries. It may run
// concurrently with Append, so that no write waits for it.
//
// Regardless of index, Compact keeps the entries between the previous snapshot and the newest one,
// so that recovery can fall back to the previous snapshot if the newest is damaged. While disk
// space is tight (see Tight), it drops those entries and the older snapshots too. Up to 4 dropped
// files are kept for reuse.
func (s *Store) Compact(index uint64) error {
	if err := s.checkUsable(); err != nil {
		return err
	}
	if !s.log.ready {
		panic("storage: Compact before Recover")
	}
	s.compactMu.Lock()
	defer s.compactMu.Unlock()
	_, _ = s.CheckSpace()
	tight := s.Tight()
	limit := s.logCompactionLimit(index, tight)
	for seg := s.oldestDroppable(limit); seg != nil; seg = s.oldestDroppable(limit) {
		if err := s.dropSegment(seg, tight); err != nil {
			return s.fail(err)
		}
		s.untrackSegment(seg)
	}
	if tight {
		if err := s.dropSnapshots(); err != nil {
			return s.fail(err)
		}
	}
	_, _ = s.CheckSpace()
	return nil
}

// logCompactionLimit returns the highest index, at most index, up to which Compact may drop
// entries. It keeps the entries after the previous snapshot as a fallback, unless tight is set
// (disk space is short) or only one snapshot is kept. It panics if index is above the newest
// durable snapshot.
func (s *Store) logCompactionLimit(index uint64, tight bool) uint64 {
	s.mu.Lock()
	defer s.mu.Unlock()
	newest, _ := s.newestSnapshot()
	if index > newest.mark.Index {
		panic(fmt.Sprintf("storage: compaction to %d, but the newest durable snapshot is %d", index, newest.mark.Index))
	}
	if kept := s.usableSnapshots(); !tight && len(kept) > 1 && s.options.SnapshotsKept > 1 {
		index = min(index, kept[len(kept)-2].mark.Index)
	}
	s.assertFallbackKept(index, tight)
	return index
}

// oldestDroppable returns the oldest segment if none of its entries has an index above limit, and
// nil otherwise. It also returns nil if that segment is being written, or if its successor still
// has a temporary name, so that recovery would find no segment without it.
func (s *Store) oldestDroppable(limit uint64) *segment {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.segments) == 1 || s.segments[1].hasTempName || s.segments[0].indexMax > limit {
		return nil
	}
	return s.segments[0]
}

// untrackSegment removes the oldest segment, whose file is gone, from the store's state.
func (s *Store) untrackSegment(seg *segment) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.segments = s.segments[1:]
	for len(s.spans) > 0 && s.spans[0].seg == seg {
		s.spans = s.spans[1:]
	}
	// Take the highest dropped log index from this segment, not from the next segment's checkpoint.
	// The last entry that the checkpoint names may have been discarded since, if the next segment
	// records a received snapshot.
	index := min(seg.indexMax, s.durableState.last.index)
	s.durableState.dropTo(index)
	s.droppedIndex = max(s.droppedIndex, index)
	s.assertDropped(seg)
}

// dropSegment durably removes a segment's file, or renames it to a spare for reuse as a later
// segment. If tight is set, disk space is short, and the file is always removed.
func (s *Store) dropSegment(seg *segment, tight bool) error {
	dir := path.Join(s.dir, logDir)
	s.mu.Lock()
	enough := len(s.spares) >= spareSegmentsMax
	s.mu.Unlock()
	if seg.bytes != s.options.SegmentBytes || tight || enough {
		if err := s.fs.Remove(seg.path); err != nil {
			return &FailedError{Op: "remove", File: seg.path, Err: err}
		}
		return syncDir(s.fs, dir)
	}
	// The rename must be durable before the file is overwritten with a new segment.
	spare := seg.path + tempSuffix
	if err := rename(s.fs, seg.path, spare); err != nil {
		return err
	}
	s.mu.Lock()
	s.spares = append(s.spares, spare)
	s.mu.Unlock()
	return nil
}
