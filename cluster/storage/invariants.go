package storage

import (
	"path"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// assertInvariants runs on the writer's goroutine, after Recover, Seal or these appends.
func (s *Store) assertInvariants(appends []cluster.Append) {
	if !invariant.Enabled() {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	l, seg := &s.log, s.log.current
	sealed, room := l.sealedEnd == l.end(), seg.bytes-l.end()
	assertWritten(l.file, l.end())
	invariant.Equal(segmentLink{seg.seq, seg.end}, segmentLink{s.newestSeq, l.end()}, "the newest segment ends the log")
	invariant.Assert(sealed || room >= sealBytes, "a seal fits into the segment's last %d bytes", room)
	invariant.Equal(seg.hasTempName, l.tempPath != "", "the segment is marked while it has a temporary name")
	invariant.Equal(s.stats.AppendedBytes, l.appended, "the figures count every frame")
	invariant.Assert(len(s.spares) <= spareSegmentsMax, "%d spare files are within the bound", len(s.spares))
	if sealed || slices.ContainsFunc(appends, func(a cluster.Append) bool { return a.Sync }) {
		assertSynced(l.file)
		assertNameDurable(s.fs, seg.path)
		invariant.Equal(s.durableState.checkpoint(s.durableEnd), l.state.checkpoint(segmentLink{seg.seq, seg.end}),
			"all of the log counts as durable")
		invariant.Assert(!l.markUnsynced, "snapshot mark %d counts as durable", l.state.mark.Index)
		invariant.Equal(max(l.state.base.index, s.droppedIndex), s.durableState.base.index,
			"the writer learns of every compaction")
	}
	s.assertRecoverable()
}

// assertRecoverable asserts that Recover would accept the durable log. The caller holds s.mu.
func (s *Store) assertRecoverable() {
	d := &s.durableState
	_, covered := s.newestSnapshot()
	invariant.Assert(covered || d.base.index == 0 || d.base == foundingPosition,
		"a snapshot covers the dropped entries up to %d", d.base.index)
	term, _ := d.term(d.last.index)
	invariant.Equal(term, d.last.term, "the last run has the last entry's term")
	if len(d.runs) > 0 {
		first, last := d.runs[0].first, d.runs[len(d.runs)-1].first
		invariant.Assert(first == d.base.index+1 && last <= d.last.index,
			"the runs at %d to %d cover the entries %d to %d", first, last, d.base.index+1, d.last.index)
	}
}

// assertFallbackKept asserts that a compaction up to limit leaves a second usable snapshot, if one
// is wanted. The caller holds s.mu.
func (s *Store) assertFallbackKept(limit uint64, tight bool) {
	if invariant.Enabled() && !tight {
		usable := s.usableSnapshots()
		want := min(2, len(usable), s.options.SnapshotsKept)
		left := slices.DeleteFunc(usable, func(f snapshotFile) bool { return f.mark.Index < limit })
		invariant.Assert(len(left) >= want, "a compaction to %d leaves %d snapshots (%d)", limit, want, len(left))
	}
}

// assertDropped states why the oldest segment was safe to drop. The caller holds s.mu.
func (s *Store) assertDropped(seg *segment) {
	if !invariant.Enabled() {
		return
	}
	assertNameDurable(s.fs, seg.path)
	next := s.segments[0].checkpoint
	invariant.Equal(next.prev, segmentLink{seg.seq, seg.end}, "the log now begins where the dropped segment ended")
	invariant.Assert(!s.segments[0].hasTempName, "recovery finds the successor of segment %d", seg.seq)
	if next.last != seg.checkpoint.last && next.mark == s.durableState.mark {
		invariant.Assert(next.last.index <= s.durableState.base.index,
			"entry %d counts as dropped, like all up to %d", next.last.index, s.durableState.base.index)
	}
	s.assertRecoverable()
}

// assertPruned states for each earlier snapshot file why it stays or goes. The caller holds s.mu.
func (s *Store) assertPruned(before []snapshotFile, added snapshotFile) {
	if !invariant.Enabled() {
		return
	}
	newest, _ := s.newestSnapshot()
	newerUsable := 0
	for i, f := range slices.Backward(before) {
		needed := newerUsable == 0 && i >= len(before)-unacceptedKept
		if s.durableState.continuesFrom(f.mark) {
			isFallback := newerUsable < s.options.SnapshotsKept && !s.isTight(newest.bytes)
			needed = newerUsable == 0 || isFallback
			newerUsable++
		}
		needed = needed || f == added || slices.Contains(s.held, f.mark)
		invariant.Assert(slices.Contains(s.snapshots, f) == needed,
			"snapshot %d is kept exactly if it is needed (%t)", f.mark.Index, needed)
	}
}

// assertDurable asserts that a crash can't undo what recovery has read or created, before the new
// segment relies on it.
func (r *recovery) assertDurable(s *Store) {
	if !invariant.Enabled() {
		return
	}
	assertNameDurable(s.fs, r.chain[len(r.chain)-1].path)
	for _, m := range r.snapshots {
		assertNameDurable(s.fs, s.snapshotPath(m))
	}
	invariant.Assert(s.end.end.seq != 0, "%s has an end record", s.dir)
}

func (s *Store) assertRecovered(r *recovery, entries uint64) {
	if !invariant.Enabled() {
		return
	}
	s.assertInvariants(nil)
	for _, seq := range r.sequences {
		assertNameDurable(s.fs, r.segmentPath(seq))
	}
	invariant.Equal(s.Stats().SnapshotIndex, r.snapshot.Index, "the recovered snapshot is the newest")
	last := r.state.base.index
	for _, span := range r.spans {
		invariant.Equal(span.first, last+1, "the spans have no gap and no overlap")
		last = span.last
		invariant.Assert(last <= span.seg.indexMax, "the segment of entry %d counts it", last)
	}
	invariant.Equal(last, r.state.last.index, "the spans end with the log")
	tail, first := int64(0), last+1-entries
	for _, span := range slices.Backward(r.spans) {
		if span.first <= r.snapshot.Index {
			tail += span.end - span.from
		}
		invariant.Assert((span.first >= first) == (tail <= s.options.TailBytes),
			"entry %d is loaded (from %d) exactly if %d bytes fit %d", span.first, first, tail, s.options.TailBytes)
	}
}

// assertReleased runs after Close. Readers and writers of snapshots may outlive the store.
func (s *Store) assertReleased() {
	if invariant.Enabled() {
		for _, name := range []string{lockName, endName, logDir} {
			assertClosed(s.fs, path.Join(s.dir, name))
		}
	}
}

// assertInvariants runs before each chunk, and when the writer is done.
func (w *SnapshotWriter) assertInvariants() {
	f, ok := w.file.(*trackedFile)
	if !ok {
		return
	}
	invariant.Equal(f.open, !w.done, "a snapshot's file is open until its writer is done")
	if w.done {
		assertSynced(f)
		return
	}
	assertWritten(f, snapshotHeaderBytes+int64(w.chunks*chunkHeaderBytes+w.dataBytes))
	unsynced, bound := w.off-w.synced, int64(w.s.options.Knobs.SnapshotSyncBytes.Or(snapshotSyncBytes))
	invariant.Equal(unsynced > 0, f.unsynced, "the writer counts unsynced bytes if there are any")
	invariant.Assert(w.chunks == 0 || unsynced < bound, "%d unsynced bytes are below %d", unsynced, bound)
}
