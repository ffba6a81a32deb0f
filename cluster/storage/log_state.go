package storage

import (
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
)

// logState is the state of the log after some frame, without the entries' data. The writer
// maintains it to encode checkpoints and to reject appends that break the log's invariants.
// Recovery recomputes it from the frames.
type logState struct {
	epoch uint64
	hard  cluster.HardState
	// mark is the index and term of the last snapshot that replaced all entries of the log, or
	// zero.
	mark cluster.SnapshotMark
	base position // the entry before the log's first entry
	last position // the last entry; equal to base if the log is empty
	// runs holds the terms of the entries after base. Its elements are never modified, so copies of
	// the state can share it.
	runs []termRun
	// lostEntries is set once setHardState has refused a commit index after the last entry.
	lostEntries bool
}

// termRun gives the term of the entries from index first up to the next run.
type termRun struct{ first, term uint64 }

func stateOf(c checkpoint) logState {
	return logState{epoch: c.epoch, hard: c.hard, mark: c.mark, base: c.last, last: c.last}
}

func (s *logState) checkpoint(prev segmentLink) checkpoint {
	return checkpoint{epoch: s.epoch, hard: s.hard, mark: s.mark, last: s.last, prev: prev}
}

// term returns the term of the entry at index, or false if it is not known.
func (s *logState) term(index uint64) (uint64, bool) {
	if index == s.base.index {
		return s.base.term, index == 0 || s.base.term != 0
	}
	if index < s.base.index || index > s.last.index {
		return 0, false
	}
	for i := len(s.runs) - 1; i >= 0; i-- {
		if s.runs[i].first <= index {
			return s.runs[i].term, true
		}
	}
	return 0, false
}

// continuesFrom reports whether the log continues from the snapshot m: the log has an entry with
// m's index and term, or begins right after that entry.
func (s *logState) continuesFrom(m cluster.SnapshotMark) bool {
	if m.Index < s.base.index || m.Index > s.last.index {
		return false
	}
	term, known := s.term(m.Index)
	// If the term of the entry before the log's first one (base) is unknown, the index suffices:
	// the earlier entries were compacted because of a snapshot at or above that index.
	return !known && m.Index == s.base.index || known && term == m.Term
}

// setMark discards all entries and restarts the log after the snapshot m. If m is below the commit
// index, it changes nothing and returns a description of that violation; otherwise it returns "".
func (s *logState) setMark(m cluster.SnapshotMark) (reason string) {
	if m.Index < s.hard.Commit {
		return fmt.Sprintf("snapshot mark %d is below commit %d", m.Index, s.hard.Commit)
	}
	s.mark = m
	s.base = position{m.Index, m.Term}
	s.last = s.base
	s.runs = nil
	return ""
}

// beginEntries checks that new entries may begin at index first, and drops the entries that they
// overwrite. It returns the invariant that they would break, or "".
func (s *logState) beginEntries(first uint64) (reason string) {
	switch {
	case first > s.last.index+1:
		return fmt.Sprintf("entries %d to %d are missing", s.last.index+1, first-1)
	case first <= s.mark.Index:
		return fmt.Sprintf("entry %d is not above the snapshot mark %d", first, s.mark.Index)
	case first <= s.hard.Commit:
		return fmt.Sprintf("entry %d replaces a committed one, commit is %d", first, s.hard.Commit)
	case first <= s.base.index:
		// The new entries overwrite all entries that the log has, and some earlier ones. That
		// happens only in a compacted log, where those earlier entries were in a dropped segment.
		s.base, s.runs = position{index: first - 1}, nil
	case first <= s.last.index:
		s.truncateRuns(first)
	}
	s.last = position{index: first - 1}
	s.last.term, _ = s.term(first - 1)
	return ""
}

// truncateRuns forgets the terms of the entries from index first on.
func (s *logState) truncateRuns(first uint64) {
	n := len(s.runs)
	for n > 0 && s.runs[n-1].first >= first {
		n--
	}
	// Clip the capacity too, so that appending the next run copies the slice.
	s.runs = s.runs[:n:n]
}

// appendEntry adds an entry with the given term after the last entry.
func (s *logState) appendEntry(term uint64) {
	s.last = position{s.last.index + 1, term}
	if n := len(s.runs); n > 0 && s.runs[n-1].term == term {
		return
	}
	s.runs = append(s.runs[:len(s.runs):len(s.runs)], termRun{s.last.index, term})
}

// setHardState replaces the hard state, or returns the invariant that h would break.
func (s *logState) setHardState(h cluster.HardState) (reason string) {
	old := s.hard
	switch {
	case h.Term < old.Term:
		return fmt.Sprintf("term goes back from %d to %d", old.Term, h.Term)
	case h.Term == old.Term && old.Vote != 0 && h.Vote != old.Vote:
		return fmt.Sprintf("vote in term %d changes from %d to %d", h.Term, old.Vote, h.Vote)
	case h.Commit < old.Commit:
		return fmt.Sprintf("commit goes back from %d to %d", old.Commit, h.Commit)
	case h.Commit > s.last.index:
		s.lostEntries = true
		return fmt.Sprintf("the log ends at entry %d, but the node had acknowledged all entries up to %d",
			s.last.index, h.Commit)
	}
	s.hard = h
	return ""
}

// dropTo forgets the entries up to index, after their segments were compacted.
func (s *logState) dropTo(index uint64) {
	if index <= s.base.index {
		return
	}
	term, _ := s.term(index)
	var runs []termRun
	for i, r := range s.runs {
		if i+1 == len(s.runs) || s.runs[i+1].first > index+1 {
			runs = append(runs, termRun{max(r.first, index+1), r.term})
		}
	}
	if index >= s.last.index {
		runs = nil
	}
	s.base, s.runs = position{index, term}, runs
}

// replay updates the state with the contents of an append frame that was read from the log. It
// returns the invariant that the frame breaks, or "".
func (s *logState) replay(d decodedRecord) (reason string) {
	if d.mark.Index != 0 {
		if reason = s.setMark(d.mark); reason != "" {
			return reason
		}
	}
	if d.count != 0 {
		if reason = s.beginEntries(d.first); reason != "" {
			return reason
		}
		d.eachEntry(func(e rawEntry) bool {
			s.appendEntry(e.term)
			return true
		})
	}
	if d.hard.Term != 0 {
		return s.setHardState(d.hard)
	}
	return ""
}
