package cluster

import (
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// logCache implements raft.Storage with the newest durable log entries, held in memory. An entry
// enters the cache once its append is reported durable. The cache never reads the disk, so a Step
// never waits for I/O.
//
// Invariant: entries[i] has index offset+1+i; offset is 0 or the index of an applied entry;
// offsetTerm is its term.
type logCache struct {
	hardState HardState
	confState *raftpb.ConfState // at the applied index on startup; raft reads it once

	offset, offsetTerm uint64
	entries            []*raftpb.Entry
	bytes              uint64 // total size of the entries' data

	// snapshot is the newest snapshot whose file is durable on this node, or zero. If it is older
	// than offset, it cannot be sent to a follower.
	snapshot          SnapshotMark
	snapshotConfState *raftpb.ConfState
	confIndex         uint64 // index of the last applied membership change
	// snapshotWanted is set when raft found no usable snapshot to send, or the driver asked for a
	// newer one.
	snapshotWanted bool
}

func newLogCache(r *Recovered) (*logCache, error) {
	t := &logCache{hardState: r.HardState, confState: r.ConfState, snapshotConfState: r.ConfState}
	if t.confState == nil {
		t.confState = &raftpb.ConfState{}
	}
	entries := t.initOffset(r)
	for i, e := range entries {
		if e.GetIndex() != t.offset+1+uint64(i) {
			return nil, fmt.Errorf("cluster: recovered entry %d where %d was due after snapshot %d", e.GetIndex(), t.offset+1+uint64(i), t.offset)
		}
	}
	t.append(entries)
	// A snapshot holds committed entries only, whatever commit index was written last.
	t.hardState.Commit = max(t.hardState.Commit, r.Snapshot.Index)
	if t.hardState.Commit > t.last() {
		return nil, fmt.Errorf("cluster: recovered commit index %d is above the last entry %d", t.hardState.Commit, t.last())
	}
	return t, nil
}

// initOffset sets offset and offsetTerm, and returns the recovered entries that follow offset.
// Entries at or below the snapshot are kept for followers that lag slightly. The first of those
// becomes the offset, of which only the term is kept.
func (t *logCache) initOffset(r *Recovered) []*raftpb.Entry {
	t.offset, t.offsetTerm = r.Snapshot.Index, r.Snapshot.Term
	entries := r.Entries
	if len(entries) == 0 || entries[0].GetIndex() > r.Snapshot.Index {
		return entries
	}
	behind := r.Snapshot.Index - entries[0].GetIndex()
	if behind < uint64(len(entries)) && entries[behind].GetIndex() == r.Snapshot.Index && entries[behind].GetTerm() == r.Snapshot.Term {
		t.offset, t.offsetTerm = entries[0].GetIndex(), entries[0].GetTerm()
		return entries[1:]
	}
	for len(entries) > 0 && entries[0].GetIndex() <= r.Snapshot.Index {
		entries = entries[1:]
	}
	return entries
}

func (t *logCache) last() uint64 { return t.offset + uint64(len(t.entries)) }

// append adds durable entries. They replace any cached entries from the first one's index on.
func (t *logCache) append(entries []*raftpb.Entry) {
	if len(entries) == 0 {
		return
	}
	first := entries[0].GetIndex()
	if first <= t.offset || first > t.last()+1 {
		panic(fmt.Sprintf("cluster: append of entry %d to a tail that holds (%d, %d]", first, t.offset, t.last()))
	}
	kept := first - t.offset - 1
	for _, e := range t.entries[kept:] {
		t.bytes -= uint64(len(e.GetData()))
	}
	t.entries = append(t.entries[:kept], entries...) // in place: Entries gives raft copies
	for _, e := range entries {
		t.bytes += uint64(len(e.GetData()))
	}
}

// resetTo empties the cache, so that it continues after a received snapshot.
func (t *logCache) resetTo(mark SnapshotMark, cs *raftpb.ConfState) {
	t.offset, t.offsetTerm, t.entries, t.bytes = mark.Index, mark.Term, nil, 0
	t.snapshot, t.snapshotConfState, t.confIndex = mark, cs, mark.Index
}

// exceeds reports whether the cache holds more than entriesMax entries or bytesMax bytes.
func (t *logCache) exceeds(entriesMax, bytesMax uint64) bool {
	return uint64(len(t.entries)) > entriesMax || t.bytes > bytesMax
}

// trim drops the oldest entries while the cache exceeds entriesMax or bytesMax, but none above
// index limit.
func (t *logCache) trim(limit, entriesMax, bytesMax uint64) {
	n := 0
	for n < len(t.entries) && t.entries[n].GetIndex() <= limit &&
		(uint64(len(t.entries)-n) > entriesMax || t.bytes > bytesMax) {
		t.bytes -= uint64(len(t.entries[n].GetData()))
		n++
	}
	if n == 0 {
		return
	}
	t.offset, t.offsetTerm = t.entries[n-1].GetIndex(), t.entries[n-1].GetTerm()
	clear(t.entries[:n]) // the array may outlive these entries
	t.entries = t.entries[n:]
}

// InitialState implements raft.Storage.
func (t *logCache) InitialState() (*raftpb.HardState, *raftpb.ConfState, error) {
	hs := t.hardState
	if hs == (HardState{}) {
		return nil, t.confState, nil
	}
	return &raftpb.HardState{Term: new(hs.Term), Vote: new(hs.Vote), Commit: new(hs.Commit)}, t.confState, nil
}

// Entries implements raft.Storage. Raft may append to the slice but not change its entries.
func (t *logCache) Entries(lo, hi, maxSize uint64) ([]*raftpb.Entry, error) {
	if lo <= t.offset {
		return nil, raft.ErrCompacted
	}
	if hi > t.last()+1 {
		return nil, raft.ErrUnavailable
	}
	entries := t.entries[lo-t.offset-1 : hi-t.offset-1]
	size := uint64(0)
	for i, e := range entries {
		size += uint64(len(e.GetData())) + entryOverheadBytes
		if i > 0 && size > maxSize {
			entries = entries[:i]
			break
		}
	}
	// Return a copy, because trim clears slots of the array while raft may still hold the slice.
	return append([]*raftpb.Entry(nil), entries...), nil
}

// entryOverheadBytes is about what an entry takes in a message in addition to its data.
const entryOverheadBytes = 16

// Term implements raft.Storage.
func (t *logCache) Term(i uint64) (uint64, error) {
	switch {
	case i < t.offset:
		return 0, raft.ErrCompacted
	case i == t.offset:
		return t.offsetTerm, nil
	case i > t.last():
		return 0, raft.ErrUnavailable
	}
	return t.entries[i-t.offset-1].GetTerm(), nil
}

// LastIndex implements raft.Storage.
func (t *logCache) LastIndex() (uint64, error) { return t.last(), nil }

// FirstIndex implements raft.Storage.
func (t *logCache) FirstIndex() (uint64, error) { return t.offset + 1, nil }

// Snapshot implements raft.Storage. It returns only metadata; the driver streams the data from the
// file. A follower cannot use a snapshot that is older than the cache's first entry, or that lacks
// the last membership change. In those cases a new snapshot is requested.
func (t *logCache) Snapshot() (*raftpb.Snapshot, error) {
	if t.snapshot.Index == 0 || t.snapshot.Index < t.offset || t.snapshot.Index < t.confIndex {
		t.snapshotWanted = true
		return nil, raft.ErrSnapshotTemporarilyUnavailable
	}
	return &raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{
		ConfState: t.snapshotConfState, Index: new(t.snapshot.Index), Term: new(t.snapshot.Term),
	}}, nil
}
