package kv

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"
	"sort"

	"github.com/cespare/xxhash/v2"
)

// From version 2 on, a snapshot includes the history. It holds the keys as of the compaction floor,
// followed by every write above the floor. The restorer replays those writes, which rebuilds both
// the newest state and the version that each write replaced.
//
//	history  floor u64 | for each segment, the oldest first:
//	         revision u64 | bytes u64 | log time of first batch u64 | log time of last batch u64
//	writes   key length u32 | value length u32 (all ones for a delete) | revision u64 |
//	         key | value
//	         only the value may continue in the following chunks
const (
	segmentBytes   = 4 * 8
	writeHeadBytes = 2*4 + 8
	// segmentsMax is the most segments (see historySegment) in a history. It is reached only if the
	// history limits change: otherwise a full history has far fewer.
	segmentsMax = 8 * segmentsMin

	deletedLength = math.MaxUint32
)

// historyCapture is the history at the start of a snapshot. Its writes stay in memory until the
// snapshot ends.
type historyCapture struct {
	historyWindow
	floor    uint64
	segments []historySegment
}

// captureHistory captures the MVCC history for a snapshot. It copies only the summaries
// (historySegment), and shares the writes.
func (s *store) captureHistory() historyCapture {
	c := s.currentHistory()
	c.segments = slices.Clone(c.segments)
	return c
}

// currentHistory returns the history above the compaction floor without copying. The result is
// valid until the next write.
func (s *store) currentHistory() historyCapture {
	c := historyCapture{floor: s.floor.Load()}
	if c.floor == noHistory {
		return historyCapture{floor: s.revision.Load()} // state version 1 has no history to pin
	}
	c.historyWindow, c.segments = s.history.window(), s.segments
	compacted := sort.Search(int(c.end-c.begin), func(i int) bool {
		return c.at(c.begin+uint64(i)).current.Load().modRevision > c.floor
	})
	c.begin += uint64(compacted)
	return c
}

// atFloor takes v, a key's version at the snapshot's revision, and returns that key's version at
// the compaction floor. It returns nil if the key did not exist then.
func (c *historyCapture) atFloor(v *version) *version {
	for v != nil && v.modRevision > c.floor {
		v = c.predecessor(v)
	}
	if v == nil || v.deleted() {
		return nil
	}
	return v
}

func (c *historyCapture) appendHistory(dst []byte) []byte {
	dst = binary.LittleEndian.AppendUint64(dst, c.floor)
	for _, s := range c.segments {
		dst = appendUint64s(dst, s.revision, s.bytes, s.firstMillis, s.lastMillis)
	}
	return dst
}

func appendWriteHead(dst []byte, v *version) []byte {
	length := uint32(v.valueBytes())
	if v.deleted() {
		length = deletedLength
	}
	dst = binary.LittleEndian.AppendUint32(dst, keyLength(v))
	dst = binary.LittleEndian.AppendUint32(dst, length)
	dst = binary.LittleEndian.AppendUint64(dst, v.modRevision)
	return append(appendLease(dst, v), v.key()...)
}

// restoreHistory reads a snapshot's history chunk, and sets the store's revision to the compaction
// floor in it, from where the writes are replayed. revision is the snapshot's revision, which the
// history must not exceed. It returns the reason if the chunk is invalid, and otherwise "".
func (s *store) restoreHistory(c *cursor, revision uint64) (why string) {
	if n := len(c.rest()) - 8; n < 0 || n%segmentBytes != 0 || n/segmentBytes > segmentsMax {
		return "history of another length"
	}
	floor := c.u64()
	before := floor
	for len(c.rest()) > 0 {
		part := historySegment{revision: c.u64(), bytes: c.u64(), firstMillis: c.u64(), lastMillis: c.u64()}
		if part.revision <= before || part.firstMillis > part.lastMillis || part.bytes > math.MaxUint64/segmentsMax {
			return "impossible stretch of the history"
		}
		before = part.revision
		s.segments = append(s.segments, part)
		s.historyBytes += part.bytes
	}
	if before > revision {
		return "history that ends after the store's revision"
	}
	s.revision.Store(floor)
	s.floor.Store(floor)
	s.incompleteFloor.Store(floor)
	return ""
}

// restoreWrite replays one write of a snapshot's history. It returns the reason if the write is
// invalid, and otherwise "".
func (s *store) restoreWrite(key, value []byte, write *versionHeader) (why string) {
	if s.restoringRevision != write.modRevision {
		s.commitRestored()
		s.restoringRevision = write.modRevision
	}
	at := s.find(key, xxhash.Sum64(key))
	before, revision := at.live(), write.modRevision
	switch {
	case write.deleted && before == nil:
		return "delete of a key that is not there"
	case before != nil && before.modRevision >= revision:
		return "key that is written twice under one revision"
	}
	if write.deleted {
		s.remove(key, revision)
	} else {
		if before != nil && bytes.Equal(value, before.value()) {
			// Share the previous value's memory, as the original store did. Otherwise the restored
			// store would be larger.
			value = before.value()
		}
		s.putAt(&at, key, value, write.lease, revision)
	}
	return ""
}

// commitRestored commits the revision whose writes restoreWrite has been replaying.
func (s *store) commitRestored() {
	if s.restoringRevision != 0 {
		s.commit(s.restoringRevision)
		// Reset unsegmentedBytes: the history segments read from the snapshot already count the
		// replayed writes.
		s.restoringRevision, s.unsegmentedBytes = 0, 0
	}
}

// historyDigests caches a hash of each write in the history and of the version that it replaced.
type historyDigests struct {
	begin uint64 // number of the first write
	bytes []byte // the hashes: writeDigestBytes for each write
}

const writeDigestBytes = 3 * 8

// sum returns a hash of the history: the compaction floor, the segments, and every write above the
// floor with the version that it replaced.
func (d *historyDigests) sum(s *store) uint64 {
	history := s.currentHistory()
	d.update(&history)
	var sum digest
	sum.start()
	sum.numbers(history.floor)
	for _, part := range history.segments {
		sum.numbers(part.revision, part.bytes, part.firstMillis, part.lastMillis)
	}
	sum.hash.Write(d.bytes)
	return sum.hash.Sum64()
}

// update drops the hashes of writes that have left the history, and adds those of new writes.
func (d *historyDigests) update(history *historyCapture) {
	known := d.begin + uint64(len(d.bytes)/writeDigestBytes)
	if known < history.begin || d.begin > history.begin {
		d.begin, d.bytes, known = history.begin, d.bytes[:0], history.begin
	}
	d.bytes = d.bytes[(history.begin-d.begin)*writeDigestBytes:]
	d.begin = history.begin
	var item digest
	for ; known < history.end; known++ {
		now, was := history.at(known).load(known)
		replaced := uint64(0)
		if !was.deleted() { // one node may have purged a tombstone that another still has
			replaced = item.item(was)
		}
		d.bytes = appendUint64s(d.bytes, item.item(now), bit(now.deleted()), replaced)
	}
}
