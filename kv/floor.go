package kv

import "math"

// The floor is the oldest revision that can be read. It is part of the state: it rises by commands, and after each batch by limits that are state,
// too, so that all nodes answer alike. When memory is freed is each node's own matter.

// noHistory is the floor of a store of version 1: only the newest revision can be read.
const noHistory = math.MaxUint64

// stretch is a part of the history, up to a revision. The floor rises by whole ones, so that there are few, whatever the number of writes.
type stretch struct {
	revision    uint64
	bytes       uint64 // of what its writes replaced
	first, last uint64 // log time of its first and last batch, in milliseconds
}

// stretchesMin is into how many stretches a full history is divided at least, by bytes and by time.
const stretchesMin = 128

// Compacted is the oldest revision that can be read. Safe for concurrent use.
func (m *Machine) Compacted() uint64 { return m.compacted() }

// HistoryBytes is the size of the history as Limits.HistoryBytes counts it. Safe for concurrent use.
func (m *Machine) HistoryBytes() int64 { return m.published.historyBytes.Load() }

func (s *store) compacted() uint64 {
	if floor := s.floor.Load(); floor != noHistory {
		return floor
	}
	return s.revision.Load()
}

// floorBytesMax bounds what is kept of the floor's own revision: to delete many keys and then compact must free their memory.
const floorBytesMax = 8 << 20

// keepsFloor decides whether the writes of the floor's own revision stay, once all before them are forgotten. No read needs them, but etcd's clients
// watch from that revision. They are not part of the state, and snapshots don't have them.
func (s *store) keepsFloor() bool {
	floor := s.floor.Load()
	// Clients watch from the revision of their last read, so the newest one stays whatever its size.
	newest := floor == s.revision.Load() && floor > s.requestedFloor.Load()
	if !newest && s.retained > s.historyBytes+s.written+floorBytesMax {
		s.bareFloor.Store(floor)
	}
	return s.bareFloor.Load() < floor
}

// compact raises the floor to a revision that is committed. The first time it is the beginning of the history.
func (s *store) compact(revision uint64) {
	if s.floor.Load() == noHistory {
		s.written = 0
		s.bareFloor.Store(revision)
	} else if revision <= s.floor.Load() {
		return
	}
	s.floor.Store(revision)
	done := 0
	for done < len(s.stretches) && s.stretches[done].revision <= revision {
		s.historyBytes -= s.stretches[done].bytes
		done++
	}
	s.stretches = s.stretches[done:]
}

// raiseFloor notes what a batch wrote at a log time, and raises the floor until the history is within the limits. A history with a limit of zero is
// none.
func (s *store) raiseFloor(bytesMax, millisMax, now uint64) {
	revision := s.revision.Load()
	if bytesMax == 0 || millisMax == 0 {
		s.note(revision, now, 0, 0)
		s.compact(revision)
		return
	}
	s.note(revision, now, bytesMax/stretchesMin+1, millisMax/stretchesMin+1) // so that there are few even if time stands still
	floor := uint64(0)
	left := s.historyBytes
	for i := range s.stretches {
		oldest := &s.stretches[i]
		if left <= bytesMax && now-oldest.last <= millisMax {
			break
		}
		floor = oldest.revision
		left -= oldest.bytes
	}
	s.compact(floor)
}

// note adds what was written since the last call to the last stretch, unless that is long enough.
func (s *store) note(revision, now, bytesMax, millisMax uint64) {
	last := len(s.stretches) - 1
	if newest := s.floor.Load(); last < 0 && revision == newest || last >= 0 && revision == s.stretches[last].revision {
		s.written = 0 // or nothing that is above the floor
		return
	}
	if last < 0 || len(s.stretches) < stretchesMax && (s.stretches[last].bytes >= bytesMax || now-s.stretches[last].first >= millisMax) {
		s.stretches = append(s.stretches, stretch{first: now})
		last++
	}
	newest := &s.stretches[last]
	newest.revision, newest.last = revision, now
	newest.bytes += s.written
	s.historyBytes += s.written
	s.written = 0
}
