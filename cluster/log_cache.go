package cluster

import (
	"cmp"
	"fmt"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// logCache implements raft.Storage with the newest log entries, held in memory. An entry enters the
// cache when its append starts or, if it follows a received snapshot, once that snapshot is
// durable. The cache never reads the disk, so a Step never waits for I/O. On a leader it may also
// offer older entries, which the driver reads; see retainedLog.
//
// Invariant: entries[i] has index offset+1+i; offset is 0 or the index of an applied entry;
// offsetTerm is its term.
type logCache struct {
	hardState HardState         // as of the last durable append
	confState *raftpb.ConfState // membership at startup; raft reads it once

	offset, offsetTerm uint64
	entries            []*raftpb.Entry
	bytes              uint64 // total size of the entries' data
	// lastDurable is the index of the last entry on this node's disk.
	// The applied index may be higher.
	lastDurable uint64

	// retained describes the entries up to offset, and readAhead holds those that were read from
	// disk for each laggard.
	retained  retainedLog
	readAhead [][]*raftpb.Entry

	// snapshot is the newest snapshot whose file is durable on this node, or zero; see
	// canSendSnapshot.
	snapshot          SnapshotMark
	snapshotConfState *raftpb.ConfState
	// confIndex is the index of the last applied membership change, or of a later snapshot that was
	// loaded, which may contain one.
	confIndex uint64
	// snapshotWanted is set when raft found no usable snapshot to send, or the driver asked for a
	// newer one.
	snapshotWanted bool
}

// newLogCache returns a cache with the recovered entries. It returns an error if they have a gap,
// or end before the commit index.
func newLogCache(r *Recovered) (*logCache, error) {
	c := &logCache{hardState: r.HardState, confState: r.ConfState, snapshotConfState: r.ConfState}
	if c.confState == nil {
		c.confState = &raftpb.ConfState{}
	}
	entries := c.initOffset(r)
	for i, e := range entries {
		if e.GetIndex() != c.offset+1+uint64(i) {
			return nil, fmt.Errorf("cluster: recovered entry %d where %d was due after snapshot %d",
				e.GetIndex(), c.offset+1+uint64(i), c.offset)
		}
	}
	c.append(entries)
	c.lastDurable = c.lastCached()
	// A snapshot holds committed entries only, whatever commit index was written last.
	c.hardState.Commit = max(c.hardState.Commit, r.Snapshot.Index)
	if c.hardState.Commit > c.lastDurable {
		return nil, fmt.Errorf("cluster: recovered commit index %d is above the last entry %d",
			c.hardState.Commit, c.lastDurable)
	}
	return c, nil
}

// initOffset sets c.offset and c.offsetTerm, the index and term of the entry before the cache's
// first one, and returns the recovered entries to cache. Entries that the snapshot covers are kept
// for followers that lag slightly, provided that they lead up to the snapshot's index and term. The
// oldest of those is not returned: it provides c.offset and c.offsetTerm.
func (c *logCache) initOffset(r *Recovered) []*raftpb.Entry {
	c.offset, c.offsetTerm = r.Snapshot.Index, r.Snapshot.Term
	entries := r.Entries
	if len(entries) == 0 || entries[0].GetIndex() > r.Snapshot.Index {
		return entries
	}
	behind := r.Snapshot.Index - entries[0].GetIndex()
	if behind < uint64(len(entries)) && entries[behind].GetIndex() == r.Snapshot.Index &&
		entries[behind].GetTerm() == r.Snapshot.Term {
		c.offset, c.offsetTerm = entries[0].GetIndex(), entries[0].GetTerm()
		return entries[1:]
	}
	for len(entries) > 0 && entries[0].GetIndex() <= r.Snapshot.Index {
		entries = entries[1:]
	}
	return entries
}

// lastCached returns the index of the last entry, whether or not it is durable.
func (c *logCache) lastCached() uint64 { return c.offset + uint64(len(c.entries)) }

// base returns the index before the first entry that is in memory or retained on disk.
func (c *logCache) base() uint64 {
	return min(cmp.Or(c.retained.base, c.offset), c.offset)
}

// append adds entries. They replace any cached entries from the first one's index on.
func (c *logCache) append(entries []*raftpb.Entry) {
	if len(entries) == 0 {
		return
	}
	first := entries[0].GetIndex()
	if first <= c.offset || first > c.lastCached()+1 {
		panic(fmt.Sprintf("cluster: append of entry %d to a tail that holds (%d, %d]", first, c.offset, c.lastCached()))
	}
	kept := first - c.offset - 1
	for _, e := range c.entries[kept:] {
		c.bytes -= uint64(len(e.GetData()))
	}
	c.entries = append(c.entries[:kept], entries...) // overwriting is safe: raft has only copies
	for _, e := range entries {
		c.bytes += uint64(len(e.GetData()))
	}
}

// resetTo empties the cache, so that it continues after a received snapshot.
func (c *logCache) resetTo(mark SnapshotMark, cs *raftpb.ConfState) {
	c.offset, c.offsetTerm, c.entries, c.bytes = mark.Index, mark.Term, nil, 0
	c.snapshot, c.snapshotConfState, c.confIndex = mark, cs, mark.Index
	c.lastDurable, c.retained, c.readAhead = mark.Index, retainedLog{}, nil
}

// exceeds reports whether the cache holds more than entriesMax entries or bytesMax bytes.
func (c *logCache) exceeds(entriesMax, bytesMax uint64) bool {
	return uint64(len(c.entries)) > entriesMax || c.bytes > bytesMax
}

// trim drops the oldest entries while the cache holds more than entriesMax entries or bytesMax
// bytes. It never drops an entry whose index is above limit.
func (c *logCache) trim(limit, entriesMax, bytesMax uint64) {
	n := 0
	for n < len(c.entries) && c.entries[n].GetIndex() <= limit &&
		(uint64(len(c.entries)-n) > entriesMax || c.bytes > bytesMax) {
		c.bytes -= uint64(len(c.entries[n].GetData()))
		n++
	}
	if n == 0 {
		return
	}
	c.retained.add(SnapshotMark{Index: c.offset, Term: c.offsetTerm}, c.entries[:n])
	c.offset, c.offsetTerm = c.entries[n-1].GetIndex(), c.entries[n-1].GetTerm()
	clear(c.entries[:n]) // let the garbage collector free the entries
	c.entries = c.entries[n:]
}

// InitialState implements raft.Storage.
func (c *logCache) InitialState() (*raftpb.HardState, *raftpb.ConfState, error) {
	hs := c.hardState
	if hs == (HardState{}) {
		return nil, c.confState, nil
	}
	return &raftpb.HardState{Term: new(hs.Term), Vote: new(hs.Vote), Commit: new(hs.Commit)}, c.confState, nil
}

// Entries implements raft.Storage. Raft may append to the slice but not change its entries. Of the
// retained entries it returns only those that were read ahead, which may be none.
func (c *logCache) Entries(lo, hi, maxSize uint64) ([]*raftpb.Entry, error) {
	if lo <= c.base() {
		return nil, raft.ErrCompacted
	}
	if hi > c.lastCached()+1 {
		return nil, raft.ErrUnavailable
	}
	entries := entriesFrom(c.entries, lo)
	for i := 0; i < len(c.readAhead) && entries == nil; i++ {
		entries = entriesFrom(c.readAhead[i], lo)
	}
	entries = entries[:min(uint64(len(entries)), hi-lo)]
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
func (c *logCache) Term(i uint64) (uint64, error) {
	switch {
	case i < c.base():
		return 0, raft.ErrCompacted
	case i < c.offset:
		return c.retained.runs[c.retained.find(i)].term, nil
	case i == c.offset:
		return c.offsetTerm, nil
	case i > c.lastCached():
		return 0, raft.ErrUnavailable
	}
	return c.entries[i-c.offset-1].GetTerm(), nil
}

// LastIndex implements raft.Storage.
func (c *logCache) LastIndex() (uint64, error) { return c.lastCached(), nil }

// FirstIndex implements raft.Storage.
func (c *logCache) FirstIndex() (uint64, error) { return c.base() + 1, nil }

// Snapshot implements raft.Storage. It returns only metadata; the driver streams the data from the
// file. If the newest snapshot can't be sent, a new one is requested.
func (c *logCache) Snapshot() (*raftpb.Snapshot, error) {
	if !c.canSendSnapshot() {
		c.snapshotWanted = true
		return nil, raft.ErrSnapshotTemporarilyUnavailable
	}
	return &raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{
		ConfState: c.snapshotConfState, Index: new(c.snapshot.Index), Term: new(c.snapshot.Term),
	}}, nil
}

// canSendSnapshot reports whether a follower could use the newest snapshot. That must have the last
// membership change, and the log must have the entries after it. Those may take only half of the
// bound on a backlog, because the transfer adds to them.
func (c *logCache) canSendSnapshot() bool {
	index := c.snapshot.Index
	if index == 0 || index < c.confIndex || index < c.base() {
		return false
	}
	return index >= c.offset || c.backlogFits(index, 2)
}
