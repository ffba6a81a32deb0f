package model

import (
	"slices"
)

// historySegment is a range of consecutive revisions in the MVCC history. Automatic compaction
// drops entire segments.
type historySegment struct {
	// revision is the segment's last revision, and bytes its size.
	revision, bytes uint64
	first, last     uint64 // the log time of its first and last batch
}

// historyBytesMax returns the current limit on the size of the MVCC history, in bytes. With
// HistorySpareBytes set, the limit depends on how much of the memory budget the keys and values
// leave unused.
func (st *Store) historyBytesMax() uint64 {
	l := &st.Settings.Limits
	if l.HistorySpareBytes == 0 || l.MemoryBytes == 0 || l.HistoryBytes == 0 {
		return l.HistoryBytes
	}
	unused := int64(l.MemoryBytes) - st.dataBytes
	return max(min(l.HistorySpareBytes, uint64(max(0, unused))/2), min(l.HistoryBytes, l.MemoryBytes/8))
}

// mergeSegments joins the two adjacent revision ranges (segments) of the MVCC history with the
// fewest bytes, if there are more than most and HistorySpareBytes is set. The newest segment is
// never joined.
func (s *Settings) mergeSegments(most int) {
	if s.Limits.HistorySpareBytes == 0 || len(s.history) <= most {
		return
	}
	var pairs []uint64
	for i := 1; i < len(s.history)-1; i++ {
		pairs = append(pairs, s.history[i-1].bytes+s.history[i].bytes)
	}
	at := slices.Index(pairs, slices.Min(pairs))
	older, newer := s.history[at], s.history[at+1]
	s.history = slices.Replace(s.history, at, at+2, historySegment{newer.revision, pairs[at], older.first, newer.last})
}

// compact makes revision the oldest readable one, and drops the MVCC history up to it.
func (s *Settings) compact(revision uint64) {
	s.Floor = revision
	s.history = slices.DeleteFunc(s.history, func(part historySegment) bool { return part.revision <= revision })
}

// raiseFloor runs at the end of each log entry's batch of commands. It adds the batch's writes to
// the MVCC history, and raises s.Floor, the oldest readable revision, by compacting what exceeds
// the limits on size and age.
func (st *Store) raiseFloor() {
	s, state := &st.Settings, &st.Summaries[len(st.Summaries)-1]
	bytesMax, age := st.historyBytesMax(), s.Limits.HistoryMillis
	newest, parts := s.Floor, uint64(st.knobs.HistorySegments.Or(128))
	if n := len(s.history); n > 0 {
		newest = s.history[n-1].revision
	}
	switch {
	case s.Version < 2 || bytesMax == 0 || age == 0:
		s.compact(state.Revision)
	case state.Revision > newest:
		n := len(s.history)
		if n == 0 || s.history[n-1].bytes > bytesMax/parts || s.Millis-s.history[n-1].first > age/parts {
			s.history = append(s.history, historySegment{first: s.Millis})
			n++
		}
		last := &s.history[n-1]
		last.revision, last.last = state.Revision, s.Millis
		last.bytes += s.replaced
	}
	s.replaced = 0
	s.mergeSegments(2 * int(parts))
	for len(s.history) > 0 {
		oldest, bytes := s.history[0], uint64(0)
		for _, part := range s.history {
			bytes += part.bytes
		}
		expired := oldest.last+age < s.Millis
		if expired && oldest.bytes > s.Limits.HistoryBytes {
			s.Overdue = max(s.Overdue, min(oldest.revision, state.Revision-1))
		}
		if expired && s.Limits.HistorySpareBytes > 0 && bytes-oldest.bytes < s.Limits.HistoryBytes {
			expired, s.KeptPastAge = false, true
		}
		if bytes <= bytesMax && !expired {
			break
		}
		s.CutForMemory = s.CutForMemory || bytes > bytesMax && bytes <= s.Limits.HistorySpareBytes
		if s.Version >= 4 && oldest.revision == state.Revision {
			s.compact(state.Revision - 1)
			s.KeptNewest = true
			break
		}
		s.compact(oldest.revision)
	}
	state.floor = s.Floor
}
