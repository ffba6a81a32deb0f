package kv

import (
	"math"
	"slices"
)

// Compaction raises the floor, which is the oldest readable revision. The floor is replicated
// state: it rises through Compact commands, and after each batch according to the replicated
// history limits, so all nodes give the same responses. Each node decides by itself when to free
// the memory below the floor; see store.trimHistory.

// noHistory is the compaction floor in state version 1, where only the newest revision is readable.
const noHistory = math.MaxUint64

// historySegment summarizes consecutive revisions of the history for automatic compaction. The
// compaction floor rises by complete segments, so the bookkeeping stays small however many writes
// there are.
type historySegment struct {
	// revision is the segment's last revision.
	revision                uint64
	bytes                   uint64 // size of the versions that its writes replaced
	firstMillis, lastMillis uint64 // log time of its first and its last batch
}

// segmentsMin sets the granularity of automatic compaction: a new historySegment starts once the
// last one has reached 1/segmentsMin of the history's size limit or age limit.
const segmentsMin = 128

// Compacted returns the compaction floor: the oldest readable revision. Safe for concurrent use.
func (m *Machine) Compacted() uint64 { return m.compacted() }

// HistoryBytes returns the size of the history that Limits.HistoryBytes bounds: for each
// uncompacted write, the key and value that it replaced plus ItemOverheadBytes. Safe for concurrent
// use.
func (m *Machine) HistoryBytes() int64 { return m.published.historyBytes.Load() }

// HistoryMillis returns the age, in log time, of the oldest write in the history. Safe for
// concurrent use.
func (m *Machine) HistoryMillis() uint64 { return uint64(m.published.historyMillis.Load()) }

func (m *Machine) historyMillis() uint64 {
	if len(m.segments) == 0 {
		return 0
	}
	return m.logMillis - m.segments[0].firstMillis
}

// HistoryBytesMax returns the size above which the history is compacted. With
// Limits.HistorySpareBytes it depends on how much memory the live data leaves unused. Safe for
// concurrent use.
func (m *Machine) HistoryBytesMax() uint64 {
	l := m.Limits()
	return l.historyBytesMax(uint64(m.DataBytes()))
}

// historyBytesMax returns the size limit of the history for a store with dataBytes of live data.
func (l *Limits) historyBytesMax(dataBytes uint64) uint64 {
	if l.HistorySpareBytes == 0 || l.HistoryBytes == 0 || l.MemoryBytes == 0 {
		return l.HistoryBytes
	}
	// A snapshot pins the history that existed when it began, and the live history may be replaced
	// completely before the snapshot is written. So the history gets half of the unused memory.
	spare := min(l.HistorySpareBytes, (l.MemoryBytes-min(l.MemoryBytes, dataBytes))/2)
	// Keep some history even if the data leaves no memory unused. HistoryBytes is capped at an
	// eighth of the memory, because it may have been chosen for a larger server.
	return max(spare, min(l.HistoryBytes, l.MemoryBytes/8))
}

func (s *store) compacted() uint64 {
	if floor := s.floor.Load(); floor != noHistory {
		return floor
	}
	return s.revision.Load()
}

// floorBytesMax bounds the memory kept for the writes made at exactly the compaction floor's
// revision, which only watchers need. Without it, deleting many keys and then compacting would not
// free their memory.
const floorBytesMax = 8 << 20

// retainFloorWrites reports whether to keep the writes made at exactly the compaction floor's
// revision, once all earlier ones are trimmed. No read needs them, but etcd's clients may watch
// from the compacted revision. These writes are not part of the state or of snapshots.
func (s *store) retainFloorWrites() bool {
	floor := s.floor.Load()
	// Clients watch from the revision of their last read. So the writes of the newest revision are
	// kept whatever their size, unless a client has compacted that revision.
	newest := floor == s.revision.Load() && floor > s.requestedFloor.Load()
	bytesMax := uint64(s.knobs.FloorBytes.Or(floorBytesMax))
	if !newest && s.retainedBytes > s.historyBytes+s.unsegmentedBytes+bytesMax {
		s.incompleteFloor.Store(floor)
	}
	return s.incompleteFloor.Load() < floor
}

// compact raises the compaction floor, the oldest readable revision, to a committed revision. It
// never lowers the floor. The first call turns on the MVCC history, which state version 1 lacks.
func (s *store) compact(revision uint64) {
	if s.floor.Load() == noHistory {
		s.unsegmentedBytes = 0
		s.incompleteFloor.Store(revision)
	} else if revision <= s.floor.Load() {
		return
	}
	s.floor.Store(revision)
	done := 0
	for done < len(s.segments) && s.segments[done].revision <= revision {
		s.historyBytes -= s.segments[done].bytes
		done++
	}
	s.segments = s.segments[done:]
}

// highestFloor returns how far automatic compaction may raise the compaction floor. From state
// version 4 on it stays below the newest revision, because etcd's clients read and then watch from
// the revision of the response.
func (m *Machine) highestFloor() uint64 {
	revision := m.revision.Load()
	if m.version >= 4 && revision > 0 {
		return revision - 1
	}
	return revision
}

// autoCompact adds the writes of the batch that was applied at log time now to the history's
// segments. It then raises the compaction floor until the history has at most bytesMax bytes and is
// at most millisMax old, but not above highestFloor. With Limits.HistorySpareBytes, the newest
// Limits.HistoryBytes do not expire by age. If bytesMax or millisMax is zero, no history is kept.
func (m *Machine) autoCompact(bytesMax, millisMax, now uint64) {
	revision := m.revision.Load()
	if bytesMax == 0 || millisMax == 0 {
		m.extendSegments(revision, now, 0, 0)
		m.compact(revision)
		return
	}
	// The + 1 keeps a segment's size and age limits above 0, so that the segments stay few even if
	// log time stands still.
	segments := uint64(m.knobs.HistorySegments.Or(segmentsMin))
	m.extendSegments(revision, now, bytesMax/segments+1, millisMax/segments+1)
	ageless := uint64(0) // this many of the newest bytes never expire by age
	if m.limits.HistorySpareBytes > 0 {
		ageless = m.limits.HistoryBytes
		m.mergeSegments()
	}
	floor, left := uint64(0), m.historyBytes
	for i := range m.segments {
		oldest := &m.segments[i]
		expired := now-oldest.lastMillis > millisMax && left-oldest.bytes >= ageless
		if left <= bytesMax && !expired {
			break
		}
		floor = oldest.revision
		left -= oldest.bytes
	}
	m.compact(min(floor, m.highestFloor()))
}

// HistoryExpiry says what a leader must do so that the history shrinks to about
// Limits.HistoryBytes once its time has passed. Writer only.
//
// needsTime is true while a part of the history waits to expire, for which log time must advance.
// compact is a revision to compact, or 0. Automatic compaction keeps a segment of any size, such as
// that of a large delete, until Limits.HistoryBytes of newer history exist. That rule can't change,
// or old logs would replay differently.
func (m *Machine) HistoryExpiry() (needsTime bool, compact uint64) {
	l := &m.limits
	if l.HistorySpareBytes == 0 || len(m.segments) == 0 {
		return false, 0
	}
	oldest := &m.segments[0]
	oversized := oldest.bytes > l.HistoryBytes
	if m.logMillis-oldest.lastMillis <= l.HistoryMillis {
		return oversized || m.historyBytes-oldest.bytes >= l.HistoryBytes, 0
	}
	if floor := min(oldest.revision, m.highestFloor()); oversized && floor > m.compacted() {
		return false, floor
	}
	return false, 0
}

// mergeSegments merges the two adjacent history segments with the fewest bytes, if there are more
// than 2*segmentsMin. A history that does not expire by age needs this bound, since a write every
// few seconds would add a segment each time.
func (s *store) mergeSegments() {
	if len(s.segments) <= 2*s.knobs.HistorySegments.Or(segmentsMin) {
		return
	}
	pair := func(i int) uint64 { return s.segments[i].bytes + s.segments[i+1].bytes }
	at := 0
	for i := range len(s.segments) - 2 { // the last segment is still growing
		if pair(i) < pair(at) {
			at = i
		}
	}
	s.segments[at+1].bytes, s.segments[at+1].firstMillis = pair(at), s.segments[at].firstMillis
	s.segments = slices.Delete(s.segments, at, at+1)
}

// extendSegments adds the writes since its last call, up to revision, to the history's last
// segment. It first starts a new segment if the last one holds bytesMax bytes or is millisMax old
// at log time now, unless there are segmentsMax already.
func (s *store) extendSegments(revision, now, bytesMax, millisMax uint64) {
	last := len(s.segments) - 1
	if newest := s.floor.Load(); last < 0 && revision == newest || last >= 0 && revision == s.segments[last].revision {
		s.unsegmentedBytes = 0 // nothing new was written above the floor
		return
	}
	if last < 0 || len(s.segments) < segmentsMax &&
		(s.segments[last].bytes >= bytesMax || now-s.segments[last].firstMillis >= millisMax) {
		s.segments = append(s.segments, historySegment{firstMillis: now})
		last++
	}
	newest := &s.segments[last]
	newest.revision, newest.lastMillis = revision, now
	newest.bytes += s.unsegmentedBytes
	s.historyBytes += s.unsegmentedBytes
	s.unsegmentedBytes = 0
}
