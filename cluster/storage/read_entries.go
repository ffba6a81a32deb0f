package storage

import (
	"errors"
	"sort"

	"go.etcd.io/raft/v3/raftpb"
)

// ErrCompacted is the error of ReadEntries for an entry that the log does not have any more.
var ErrCompacted = errors.New("storage: the entry was compacted")

// ReadEntries returns consecutive entries from the index first on, and at most up to last. It stops
// once it has read bytesMax bytes, which it may exceed by about a frame. The entries must be
// durable and committed.
//
// It may run concurrently with everything else. Compact waits for it, so that no segment is
// recycled during a read. No error stops the store, since the node itself needs no old entry.
func (s *Store) ReadEntries(first, last uint64, bytesMax int64) (_ []*raftpb.Entry, err error) {
	if err := s.checkUsable(); err != nil {
		return nil, err
	}
	s.compactMu.Lock()
	defer s.compactMu.Unlock()
	s.mu.Lock()
	spans := s.spans.between(first, last, bytesMax)
	s.mu.Unlock()
	if len(spans) == 0 {
		return nil, ErrCompacted
	}
	l := entryLoader{fs: s.fs, from: first}
	l.buffer.readAhead = s.options.Knobs.LogReadBytes
	defer trackFiles(&l.fs).assertFinished(nil)
	if err := l.loadSpans(spans); err != nil {
		return nil, err
	}
	return l.entries, nil
}

// between returns a copy of the spans for ReadEntries, or nil if none has the entry first.
func (s entrySpans) between(first, last uint64, bytesMax int64) (spans entrySpans) {
	rest := s[sort.Search(len(s), func(i int) bool { return s[i].last >= first }):]
	if len(rest) == 0 || rest[0].first > first {
		return nil
	}
	for _, sp := range rest {
		sp.last = min(sp.last, last)
		spans = append(spans, sp)
		bytesMax -= sp.end - sp.from
		if bytesMax <= 0 || sp.last == last {
			break
		}
	}
	return spans
}
