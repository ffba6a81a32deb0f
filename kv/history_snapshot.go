package kv

import (
	"bytes"
	"encoding/binary"
	"math"
	"slices"
	"sort"

	"github.com/cespare/xxhash/v2"
)

// A snapshot of version 2 holds the history: first the keys as they were at the floor, then every write above it, from which a reader makes the
// newest state and what each write replaced.
//
//	history  floor u64 | for each stretch, the oldest first: revision u64 | bytes u64 | log time of its first batch u64, of its last one u64
//	writes   key length u32 | value length u32, the highest number for a delete | revision u64 | key | value
//	         lengths, revision and key lie within one chunk; a value may go on in the next ones
const (
	stretchBytes   = 4 * 8
	writeHeadBytes = 2*4 + 8
	// stretchesMax is the most that a history has. With limits that stay the same there are fewer: see stretchesMin.
	stretchesMax = 8 * stretchesMin

	deletedLength = math.MaxUint32
)

// pastCapture is what a snapshot needs of the history. The writes stay as they are until the snapshot ends.
type pastCapture struct {
	pastWrites
	floor     uint64
	stretches []stretch
}

// capturePast costs a copy of the stretches.
func (s *store) capturePast() pastCapture {
	c := s.readPast()
	c.stretches = slices.Clone(c.stretches)
	return c
}

// readPast is valid until the next write.
func (s *store) readPast() pastCapture {
	c := pastCapture{floor: s.floor.Load()}
	if c.floor == noHistory {
		return pastCapture{floor: s.revision.Load()} // nothing of the history is needed, and nothing is held
	}
	c.pastWrites, c.stretches = s.history.past(), s.stretches
	forgotten := sort.Search(int(c.end-c.begin), func(i int) bool { return c.at(c.begin+uint64(i)).now.Load().modRevision > c.floor })
	c.begin += uint64(forgotten)
	return c
}

// atFloor returns what counted at the floor instead of a version of the snapshot's revision.
func (c *pastCapture) atFloor(v *version) *version {
	for v != nil && v.modRevision > c.floor {
		v = c.before(v)
	}
	if v == nil || v.deleted() {
		return nil
	}
	return v
}

func (c *pastCapture) appendHistory(dst []byte) []byte {
	dst = binary.LittleEndian.AppendUint64(dst, c.floor)
	for _, s := range c.stretches {
		for _, number := range [...]uint64{s.revision, s.bytes, s.first, s.last} {
			dst = binary.LittleEndian.AppendUint64(dst, number)
		}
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

// restoreHistory reads the section of that name and begins the history at its floor. It returns why it is refused, "" if it is not.
func (s *store) restoreHistory(c *cursor, revision uint64) (why string) {
	if n := len(c.rest()) - 8; n < 0 || n%stretchBytes != 0 || n/stretchBytes > stretchesMax {
		return "history of another length"
	}
	floor := c.u64()
	before := floor
	for len(c.rest()) > 0 {
		part := stretch{revision: c.u64(), bytes: c.u64(), first: c.u64(), last: c.u64()}
		if part.revision <= before || part.first > part.last || part.bytes > math.MaxUint64/stretchesMax {
			return "impossible stretch of the history"
		}
		before = part.revision
		s.stretches = append(s.stretches, part)
		s.historyBytes += part.bytes
	}
	if before > revision {
		return "history that ends after the store's revision"
	}
	s.revision.Store(floor)
	s.floor.Store(floor)
	s.bareFloor.Store(floor)
	return ""
}

// writeAgain does a write of the history. It returns why it is refused, "" if it is not.
func (s *store) writeAgain(key, value []byte, write *head) (why string) {
	before, revision := s.latest(key), write.modRevision
	switch {
	case write.deleted && before == nil:
		return "delete of a key that is not there"
	case before != nil && before.modRevision >= revision:
		return "key that is written twice under one revision"
	}
	if s.pending != revision {
		s.commitPending()
		s.pending = revision
	}
	if write.deleted {
		s.remove(key, revision)
	} else {
		if before != nil && bytes.Equal(value, before.value()) {
			value = before.value() // shared again, or the restored store would be larger
		}
		at := s.find(key, xxhash.Sum64(key))
		s.putAt(&at, key, value, write.lease, revision)
	}
	return ""
}

// commitPending ends a revision of the history that is being restored.
func (s *store) commitPending() {
	if s.pending != 0 {
		s.commit(s.pending)
		s.pending, s.written = 0, 0 // it is counted by the stretches
	}
}

// pastDigests holds the digest of each write of a history, with what it replaced.
type pastDigests struct {
	begin uint64 // number of the first write
	bytes []byte // pastDigestBytes for each
}

const pastDigestBytes = 3 * 8

// sum is a digest of the history: every write above the floor with what it replaced.
func (p *pastDigests) sum(s *store) uint64 {
	past := s.readPast()
	p.follow(&past)
	var sum digest
	sum.start()
	sum.numbers(past.floor)
	for _, part := range past.stretches {
		sum.numbers(part.revision, part.bytes, part.first, part.last)
	}
	sum.hash.Write(p.bytes)
	return sum.hash.Sum64()
}

// follow drops what the history has forgotten, and adds what was written since.
func (p *pastDigests) follow(past *pastCapture) {
	known := p.begin + uint64(len(p.bytes)/pastDigestBytes)
	if known < past.begin || p.begin > past.begin {
		p.begin, p.bytes, known = past.begin, p.bytes[:0], past.begin
	}
	p.bytes = p.bytes[(past.begin-p.begin)*pastDigestBytes:]
	p.begin = past.begin
	var item digest
	for ; known < past.end; known++ {
		w := past.at(known)
		now, was := w.now.Load(), w.was.Load()
		replaced := uint64(0)
		if !was.deleted() { // a deletion may be forgotten by one node and not by another
			replaced = item.item(was)
		}
		for _, number := range [...]uint64{item.item(now), bit(now.deleted()), replaced} {
			p.bytes = binary.LittleEndian.AppendUint64(p.bytes, number)
		}
	}
}
