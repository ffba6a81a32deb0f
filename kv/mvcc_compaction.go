package kv

import (
	"math"
	"slices"
)

// The floor is the oldest revision that can be read. It is part of the state: it rises by commands, and after each batch by limits that are state,
// too, so that all nodes answer alike. When memory is freed is each node's own matter.

// noHistory is the floor of a store of version 1: only the newest revision can be read.
const noHistory = math.MaxUint64

// historySegment is a part of the history, up to a revision. The floor rises by whole ones, so that there are few, whatever the number of writes.
type historySegment struct {
	revision                uint64
	bytes                   uint64 // of what its writes replaced
	firstMillis, lastMillis uint64 // log time of its first and last batch, in milliseconds
}

// segmentsMin is into how many stretches a full history is divided at least, by bytes and by time.
const segmentsMin = 128

// Compacted is the oldest revision that can be read. Safe for concurrent use.
func (m *Machine) Compacted() uint64 { return m.compacted() }

// HistoryBytes is the size of the history as Limits.HistoryBytes counts it. Safe for concurrent use.
func (m *Machine) HistoryBytes() int64 { return m.published.historyBytes.Load() }

// HistoryMillis is the age, in log time, of the oldest write in the history. Safe for concurrent
// use.
func (m *Machine) HistoryMillis() uint64 { return uint64(m.published.historyMillis.Load()) }

func (m *Machine) historyMillis() uint64 {
	if len(m.segments) == 0 {
		return 0
	}
	return m.logMillis - m.segments[0].firstMillis
}

// HistoryBytesMax is the size at which the history ends now. Safe for concurrent use.
func (m *Machine) HistoryBytesMax() uint64 {
	l := m.Limits()
	return l.historyBytesMax(uint64(m.DataBytes()))
}

// historyBytesMax is the size at which the history ends next to so much data.
func (l *Limits) historyBytesMax(dataBytes uint64) uint64 {
	if l.HistorySpareBytes == 0 || l.HistoryBytes == 0 || l.MemoryBytes == 0 {
		return l.HistoryBytes
	}
	// A snapshot keeps the history that it began with until it is written, and by then all of it
	// may have been replaced. So the history gets half of what is unused.
	spare := min(l.HistorySpareBytes, (l.MemoryBytes-min(l.MemoryBytes, dataBytes))/2)
	// A full store keeps a history, too. The limit may have been chosen on a larger machine.
	return max(spare, min(l.HistoryBytes, l.MemoryBytes/8))
}

func (s *store) compacted() uint64 {
	if floor := s.floor.Load(); floor != noHistory {
		return floor
	}
	return s.revision.Load()
}

// floorBytesMax bounds what is kept of the floor's own revision: to delete many keys and then compact must free their memory.
const floorBytesMax = 8 << 20

// retainFloorWrites decides whether the writes of the floor's own revision stay, once all before them are forgotten. No read needs them, but etcd's clients
// watch from that revision. They are not part of the state, and snapshots don't have them.
func (s *store) retainFloorWrites() bool {
	floor := s.floor.Load()
	// Clients watch from the revision of their last read, so the newest stays whatever its size.
	newest := floor == s.revision.Load() && floor > s.requestedFloor.Load()
	if !newest && s.retainedBytes > s.historyBytes+s.unsegmentedBytes+floorBytesMax {
		s.incompleteFloor.Store(floor)
	}
	return s.incompleteFloor.Load() < floor
}

// compact raises the floor to a revision that is committed. The first time it is the beginning of the history.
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

// highestFloor is how far the floor rises without a Compact. From version 4 on that is below the
// newest revision, because etcd's clients read and then watch from the revision of the response.
func (m *Machine) highestFloor() uint64 {
	revision := m.revision.Load()
	if m.version >= 4 && revision > 0 {
		return revision - 1
	}
	return revision
}

// raiseFloor notes what a batch wrote at a log time, and raises the floor until the history is
// within the limits. A history with a limit of zero is none.
func (m *Machine) raiseFloor(bytesMax, millisMax, now uint64) {
	revision := m.revision.Load()
	if bytesMax == 0 || millisMax == 0 {
		m.extendSegments(revision, now, 0, 0)
		m.compact(revision)
		return
	}
	m.extendSegments(revision, now, bytesMax/segmentsMin+1, millisMax/segmentsMin+1) // so that there are few even if time stands still
	ageless := uint64(0)                                                             // bytes that don't end by age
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

// mergeSegments bounds the stretches of a history that does not end by age, where a write every
// few seconds adds one each time. It joins the two neighbors with the fewest bytes.
func (s *store) mergeSegments() {
	if len(s.segments) <= 2*segmentsMin {
		return
	}
	pair := func(i int) uint64 { return s.segments[i].bytes + s.segments[i+1].bytes }
	at := 0
	for i := range len(s.segments) - 2 { // not the last one, which is still growing
		if pair(i) < pair(at) {
			at = i
		}
	}
	s.segments[at+1].bytes, s.segments[at+1].firstMillis = pair(at), s.segments[at].firstMillis
	s.segments = slices.Delete(s.segments, at, at+1)
}

// extendSegments adds what was written since the last call to the last stretch, unless that is long enough.
func (s *store) extendSegments(revision, now, bytesMax, millisMax uint64) {
	last := len(s.segments) - 1
	if newest := s.floor.Load(); last < 0 && revision == newest || last >= 0 && revision == s.segments[last].revision {
		s.unsegmentedBytes = 0 // or nothing that is above the floor
		return
	}
	if last < 0 || len(s.segments) < segmentsMax && (s.segments[last].bytes >= bytesMax || now-s.segments[last].firstMillis >= millisMax) {
		s.segments = append(s.segments, historySegment{firstMillis: now})
		last++
	}
	newest := &s.segments[last]
	newest.revision, newest.lastMillis = revision, now
	newest.bytes += s.unsegmentedBytes
	s.historyBytes += s.unsegmentedBytes
	s.unsegmentedBytes = 0
}
