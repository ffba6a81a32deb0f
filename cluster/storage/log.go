package storage

import (
	"fmt"
	"path"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"go.etcd.io/raft/v3/raftpb"
)

// writeBytesMax is the buffer size at which frames are written. A larger batch takes several
// writes.
const writeBytesMax = 4 << 20

// segmentWriter is the state of the goroutine that appends to the log.
type segmentWriter struct {
	current *segment // the segment being written; the last of Store.segments
	file    vfs.File // the file of current
	// tempPath is the file's path until its first sync, after which it is renamed to the segment's
	// path. From then on tempPath is empty.
	tempPath string
	state    logState // includes all frames in file and buf
	// markUnsynced is set if, since the last sync, a frame has recorded that a received snapshot
	// replaces all log entries. The entries of older segments stay valid until that frame is
	// durable.
	markUnsynced bool
	// unsynced locates the frames with entries since the last sync, or since such a frame.
	unsynced  []entrySpan
	buf       []byte // frames that are not written yet
	written   int64  // the file offset at which buf will be written
	durable   int64  // the file is on disk below this offset
	sealedEnd int64  // the value of end() when the log was last sealed; see Seal
	appended  uint64 // bytes of frames since Open
	ready     bool   // Recover has finished
}

// end returns the offset of the next frame.
func (l *segmentWriter) end() int64 { return l.written + int64(len(l.buf)) }

// Append writes the appends to the log in order, as a group commit: one write for all of them and,
// if any of them has Sync set, one fsync. After that fsync they and all earlier appends are
// durable. A batch above 4 MiB, or one that does not fit into the current segment, takes several
// writes. Append does not retain the entries. The result low is true if free disk space was low
// when CheckSpace last measured it.
//
// Any error is permanent: the store refuses all further writes with it, and the next Recover may or
// may not find the appends. Append panics on an append that would break the log's invariants (a
// gap, a change to a committed entry, a decreasing term), since no correct node produces one.
func (s *Store) Append(appends []cluster.Append) (low bool, err error) {
	if err := s.checkUsable(); err != nil {
		return false, err
	}
	if !s.log.ready {
		panic("storage: Append before Recover")
	}
	before, sync := s.log.appended, false
	for i := range appends {
		sync = sync || appends[i].Sync
		if err := s.bufferAppend(&appends[i]); err != nil {
			return false, s.fail(err)
		}
	}
	if err := s.flushAndSync(sync); err != nil {
		return false, s.fail(err)
	}
	for i := range appends {
		if appends[i].Snapshot.Index != 0 {
			s.releaseAllHolds(appends[i].Snapshot)
		}
	}
	low = s.countAppended(s.log.appended - before)
	s.assertInvariants(appends)
	return low, nil
}

// flushAndSync writes the buffered frames and, if sync is set, fsyncs the log.
func (s *Store) flushAndSync(sync bool) error {
	if err := s.flush(); err != nil {
		return err
	}
	// Drop a large buffer, so that a single large write does not hold its memory permanently.
	if cap(s.log.buf) > 2*s.options.Knobs.LogWriteBytes.Or(writeBytesMax) {
		s.log.buf = nil
	}
	if !sync {
		return nil
	}
	return s.fsyncLog()
}

// bufferAppend buffers the frames of one append.
func (s *Store) bufferAppend(a *cluster.Append) error {
	r := record{mark: a.Snapshot, hardState: a.HardState, entries: a.Entries, lost: a.Lost}
	if r.mark.Index == 0 && r.hardState.Term == 0 && len(r.entries) == 0 {
		return nil
	}
	if r.mark.Index != 0 {
		s.mustHaveSnapshot(r.mark)
	}
	// The common case is a single frame, of which a crash keeps all or nothing.
	target := int64(s.options.Knobs.FrameBytes.Or(framePayloadBytesTarget))
	if r.payloadBytes() <= target {
		return s.bufferRecord(r)
	}
	return s.splitRecord(r, target)
}

// splitRecord buffers r, the contents of a large append, as several frames of about target bytes.
// Each frame has the hard state, with its commit index capped at the frame's last entry, so that
// every prefix of the frames is a valid state for Raft.
func (s *Store) splitRecord(r record, target int64) error {
	for rest := r.entries; ; {
		n, size := 0, int64(0)
		for n < len(rest) && (n == 0 || size+entryBytes(rest[n]) <= target) {
			size += entryBytes(rest[n])
			n++
		}
		part := record{mark: r.mark, hardState: r.hardState, entries: rest[:n], lost: r.lost}
		if n < len(rest) {
			part.hardState.Commit = min(part.hardState.Commit, rest[n-1].GetIndex())
		}
		if err := s.bufferRecord(part); err != nil {
			return err
		}
		if rest = rest[n:]; len(rest) == 0 {
			return nil
		}
		r.mark = cluster.SnapshotMark{}
	}
}

// bufferRecord buffers one frame. If the frame does not fit into the current segment, it first
// begins a new segment.
func (s *Store) bufferRecord(r record) error {
	l := &s.log
	payload := r.payloadBytes()
	if payload > framePayloadBytesMax {
		panic(fmt.Sprintf("storage: append of %d bytes in one entry, at most %d fit", payload, framePayloadBytesMax))
	}
	size := frameHeaderBytes + align(payload) + sealBytes
	if l.end()+size > l.current.bytes {
		if err := s.rollSegment(size); err != nil {
			return err
		}
	}
	start := l.end()
	l.applyRecord(r)
	s.encodeRecord(r)
	invariant.Equal(l.end()-start, size-sealBytes, "a frame has the predicted size")
	if len(r.entries) > 0 {
		first, last := r.entries[0].GetIndex(), l.state.last.index
		l.unsynced = append(l.unsynced, entrySpan{seg: l.current, from: start, end: l.end(), first: first, last: last})
	}
	if len(l.buf) >= s.options.Knobs.LogWriteBytes.Or(writeBytesMax) {
		return s.flush()
	}
	return nil
}

// encodeRecord appends the frame of r to the buffer. The frame must fit into the segment.
func (s *Store) encodeRecord(r record) {
	l := &s.log
	before := len(l.buf)
	l.buf = appendRecord(l.buf, r, l.end(), l.current.seed, l.durable)
	l.appended += uint64(len(l.buf) - before)
}

// applyRecord updates the log's state with r. It panics if r breaks the log's invariants, because
// recovery would reject such a log. The hard state is not checked if r.lost is set: the purpose of
// such a record is to make recovery fail (see cluster.Append.Lost).
func (l *segmentWriter) applyRecord(r record) {
	must := func(reason string) {
		if reason != "" {
			panic("storage: append breaks the log: " + reason)
		}
	}
	seg := l.current
	if r.mark.Index != 0 {
		must(l.state.setMark(r.mark))
		seg.indexMax, l.markUnsynced = 0, true
		l.unsynced = l.unsynced[:0]
	}
	if len(r.entries) > 0 {
		must(l.state.beginEntries(r.entries[0].GetIndex()))
		l.applyEntries(r.entries)
		seg.indexMax = max(seg.indexMax, l.state.last.index)
	}
	if r.hardState.Term != 0 && !r.lost {
		must(l.state.setHardState(r.hardState))
	}
}

func (l *segmentWriter) applyEntries(entries []*raftpb.Entry) {
	for _, e := range entries {
		if e.GetIndex() != l.state.last.index+1 {
			panic(fmt.Sprintf("storage: entry %d follows entry %d in one append", e.GetIndex(), l.state.last.index))
		}
		l.state.appendEntry(e.GetTerm())
	}
}

// invalidateEntries notes that a snapshot from the leader has replaced all entries of the segments,
// so that compaction may drop them.
func invalidateEntries(segments []*segment) {
	for _, seg := range segments {
		seg.indexMax = 0
	}
}

// flush writes the buffer to the file with a single write.
func (s *Store) flush() error {
	l := &s.log
	if len(l.buf) == 0 {
		return nil
	}
	if _, err := l.file.WriteAt(l.buf, l.written); err != nil {
		return &FailedError{Op: "write", File: l.current.path, Err: err}
	}
	l.written += int64(len(l.buf))
	l.buf = l.buf[:0]
	l.current.end = l.written
	return nil
}

// fsyncLog makes all written frames durable with one fdatasync, unless they already are. This is
// the only fsync on the path of a write. After a segment's first sync, fsyncLog also renames the
// file to its final name.
func (s *Store) fsyncLog() error {
	l := &s.log
	if l.durable == l.written && l.tempPath == "" {
		return nil
	}
	if err := l.file.SyncData(); err != nil {
		return &FailedError{Op: "sync", File: l.current.path, Err: err}
	}
	if l.tempPath != "" {
		if err := rename(s.fs, l.tempPath, l.current.path); err != nil {
			return err
		}
		l.tempPath = ""
		s.mu.Lock()
		l.current.hasTempName = false
		s.mu.Unlock()
	}
	l.durable = l.written
	s.mu.Lock()
	defer s.mu.Unlock()
	if l.markUnsynced {
		invalidateEntries(s.segments[:len(s.segments)-1])
		s.spans.reset()
		l.markUnsynced = false
	}
	for _, span := range l.unsynced {
		s.spans.add(span, s.options.Knobs.LogSpanBytes.Or(spanBytesMax))
	}
	l.unsynced = l.unsynced[:0]
	if s.droppedIndex > 0 {
		l.state.dropTo(min(s.droppedIndex, l.state.last.index))
		s.droppedIndex = 0
	}
	invariant.Assert(l.state.base.index >= s.durableState.base.index,
		"the entries up to %d stay dropped (%d)", s.durableState.base.index, l.state.base.index)
	s.durableState = l.state
	s.durableEnd = segmentLink{l.current.seq, l.durable}
	s.stats.Syncs++
	return nil
}

// rollSegment ends the current segment and begins the next one, with space for at least size bytes
// of frames.
func (s *Store) rollSegment(size int64) error {
	l := &s.log
	// The old segment must be durable before the new segment's checkpoint records where the old one
	// ends.
	if err := s.flush(); err != nil {
		return err
	}
	if err := s.fsyncLog(); err != nil {
		return err
	}
	old := l.current
	return s.beginSegment(old.seq+1, segmentLink{old.seq, old.end}, size)
}

// beginSegment switches to a new segment with sequence number seq and space for at least size bytes
// of frames. prev names the previous segment and its end. The header and checkpoint are written
// together with the first frames, and the file gets its final name once they are durable, so a
// crash leaves the segment intact or absent.
//
// A new segment costs one more sync than an ordinary append: that of the directory. Prepare has
// already preallocated the file, once for SegmentBytes of log. The blocks of a recycled file were
// written before, so syncing them changes no metadata either.
func (s *Store) beginSegment(seq uint64, prev segmentLink, size int64) error {
	l := &s.log
	b, err := s.takeSegmentFile(seq, segmentFirstFrame+size)
	if err != nil {
		return err
	}
	seg := &segment{
		path: path.Join(s.dir, logDir, segmentName(seq)), bytes: b.bytes, end: segmentFirstFrame, hasTempName: true,
	}
	if b.recycled {
		seg.flags = segmentRecycled
	}
	seg.segmentHeader.owner, seg.seq, seg.hasEndRecord = s.owner, seq, true
	seg.checkpoint = l.state.checkpoint(prev)
	seg.first = seg.checkpoint.last.index + 1
	l.buf, seg.seed = appendSegmentHead(l.buf[:0], seg.segmentHeader, seg.checkpoint)
	if l.file != nil {
		// The old file is completely synced, so an error from Close cannot mean lost data.
		assertSynced(l.file)
		l.file.Close()
	}
	l.current, l.file, l.tempPath = seg, b.file, b.path
	l.written, l.durable, l.sealedEnd = 0, segmentFirstFrame, segmentFirstFrame
	s.mu.Lock()
	s.segments = append(s.segments, seg)
	s.mu.Unlock()
	return nil
}

// genesis returns the checkpoint for the first segment of a new data directory: epoch 0 and no
// entries. A founding node's log begins at cluster.FoundingIndex. If join is set, the node joins a
// running cluster, and its log is empty until it receives a snapshot.
func genesis(join bool) checkpoint {
	if join {
		return checkpoint{}
	}
	return checkpoint{
		hard: cluster.HardState{Term: cluster.FoundingTerm, Commit: cluster.FoundingIndex},
		last: foundingPosition,
	}
}

// foundingPosition is the position at which every founding node's log begins. No entry or snapshot
// is stored for it.
var foundingPosition = position{cluster.FoundingIndex, cluster.FoundingTerm}

// createGenesis writes the first segment of a new data directory, with only a header and the
// checkpoint c. The first Recover supersedes it. The segment exists so that a lost log is never
// mistaken for a new one.
func createGenesis(fsys vfs.FS, dir string, id Identity, c checkpoint) error {
	name := path.Join(dir, logDir, segmentName(1))
	temp := name + tempSuffix
	f, err := fsys.Create(temp)
	if err != nil {
		return &FailedError{Op: "create", File: temp, Err: err}
	}
	head, _ := appendSegmentHead(nil, segmentHeader{owner: id.owner(), seq: 1}, c)
	_, err = f.WriteAt(head, 0)
	return syncAndRename(fsys, f, err, temp, name)
}

// isGenesis reports whether the file name in subdirectory d is the first segment of an empty log,
// exactly as createGenesis writes it, for any cluster and node. It returns an error if the file
// can't be read.
func isGenesis(fsys vfs.FS, dir, d, name string) (bool, error) {
	if d != logDir || name != segmentName(1) {
		return false, nil
	}
	seg, err := peekSegment(fsys, dir, 1)
	if IsDamage(err) {
		return false, nil
	}
	return err == nil && (seg.checkpoint == genesis(true) || seg.checkpoint == genesis(false)) &&
		seg.bytes == segmentFirstFrame, err
}

// countAppended adds n to Stats.AppendedBytes and reports whether disk space is low.
func (s *Store) countAppended(n uint64) (low bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stats.AppendedBytes += n
	return s.space.low
}
