package storage

import (
	"encoding/binary"
	"hash/crc32"

	"github.com/lockstepdb/lockstep/cluster"
	"go.etcd.io/raft/v3/raftpb"
)

// A frame is the smallest unit of a write to the log. Integers are little endian, and a frame
// starts at a multiple of 8.
//
//	 0        4        8        12   13    14     16              24
//	+--------+--------+--------+----+-----+------+---------------+-----------------+---------+
//	| header | payload| payload|kind|parts| zero | durable       | payload         | zeros   |
//	| CRC    | CRC    | bytes  |    |     |      | offset        |                 | to 8    |
//	+--------+--------+--------+----+-----+------+---------------+-----------------+---------+
//
// Both checksums are CRC-32C. The header CRC covers bytes 4 to 24. Its initial value is the
// segment's seed XOR the frame's offset, so a frame is valid only at its own offset in its own
// segment. The payload CRC covers the payload and the padding, and is itself covered by the header
// CRC.
//
// The durable offset states that all bytes of this segment below it were on disk before this frame
// was written. Damage below it is therefore corruption, not a torn write.
const (
	frameHeaderBytes = 24
	frameAlign       = 8
	// framePayloadBytesMax bounds the frame of a single huge entry, which cannot be split.
	framePayloadBytesMax = 1 << 30
	// framePayloadBytesTarget is the size above which an append is split into several frames.
	framePayloadBytesTarget = 1 << 20
)

// frameKind is the type of a frame.
type frameKind uint8

// The kinds of frames. Their numbers are stored on disk and must never change.
const (
	frameCheckpoint frameKind = 1 // the first frame of a segment, and no other
	frameAppend     frameKind = 2 // one cluster.Append, or a part of a large one
)

func (k frameKind) String() string {
	switch k {
	case frameCheckpoint:
		return "checkpoint"
	case frameAppend:
		return "append"
	}
	return "unknown"
}

// frameParts is the set of parts in the payload of an append frame. The parts appear in the order
// of the constants.
type frameParts uint8

const (
	partMark      frameParts = 1 << iota // a snapshot's index u64 and term u64
	partHardState                        // term u64, vote u64, commit u64
	// partEntries is the first index u64, count u32, zero u32, and then each entry: term u64, type
	// u32, bytes u32, data.
	partEntries
	partsKnown = partMark | partHardState | partEntries
)

const (
	markBytes          = 16
	hardStateBytes     = 24
	entriesHeaderBytes = 16
	entryHeaderBytes   = 16
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

var le = binary.LittleEndian

// frameHeader is the decoded header of a frame; see frameHeaderBytes for the layout.
type frameHeader struct {
	payloadCRC uint32
	length     uint32 // bytes of payload, without padding
	kind       frameKind
	parts      frameParts
	// durable is the offset below which the segment was on disk before this frame was written.
	durable int64
}

// bytes returns the length of the frame, including header and padding.
func (h frameHeader) bytes() int64 { return frameHeaderBytes + align(int64(h.length)) }

func align(n int64) int64 { return (n + frameAlign - 1) &^ (frameAlign - 1) }

// frameSeed returns the initial value of a header's CRC, which ties the frame to its segment and
// offset.
func frameSeed(segmentSeed uint32, offset int64) uint32 { return segmentSeed ^ uint32(offset) }

// finishFrame pads the payload at the end of buf and fills in the blank header at buf[start:].
// offset is the frame's offset in the segment, seed is the segment's CRC seed, and durable is the
// offset below which the segment is already on disk.
func finishFrame(
	buf []byte, start int, offset int64, seed uint32, kind frameKind, parts frameParts, durable int64,
) []byte {
	length := len(buf) - start - frameHeaderBytes
	for len(buf)%frameAlign != start%frameAlign {
		buf = append(buf, 0)
	}
	h := buf[start : start+frameHeaderBytes]
	le.PutUint32(h[4:], crc32.Checksum(buf[start+frameHeaderBytes:], castagnoli))
	le.PutUint32(h[8:], uint32(length))
	h[12], h[13], h[14], h[15] = byte(kind), byte(parts), 0, 0
	le.PutUint64(h[16:], uint64(durable))
	le.PutUint32(h[0:], crc32.Update(frameSeed(seed, offset), castagnoli, h[4:]))
	return buf
}

// reasonTooLong is the only reason for which decodeFrameHeader rejects a header whose checksum
// matches.
const reasonTooLong = "frame is longer than the rest of the segment"

// decodeFrameHeader decodes the header of the frame at offset. seed is the segment's CRC seed, and
// space is the number of bytes that the segment has from offset on. If the header is not valid,
// reason says why.
func decodeFrameHeader(b []byte, seed uint32, offset, space int64) (h frameHeader, reason string) {
	if space < frameHeaderBytes || len(b) < frameHeaderBytes {
		return h, "no room for a frame header"
	}
	h = frameHeader{
		payloadCRC: le.Uint32(b[4:]),
		length:     le.Uint32(b[8:]),
		kind:       frameKind(b[12]),
		parts:      frameParts(b[13]),
		durable:    int64(le.Uint64(b[16:])),
	}
	// The cheap checks come first, because recovery calls this at every multiple of 8 when it
	// searches the bytes after a torn frame.
	if h.kind == 0 && h.length == 0 && le.Uint32(b) == 0 {
		return h, "no frame"
	}
	if h.durable < 0 || h.durable > offset || b[14] != 0 || b[15] != 0 || h.length > framePayloadBytesMax {
		return h, "frame header is not valid"
	}
	if le.Uint32(b) != crc32.Update(frameSeed(seed, offset), castagnoli, b[4:frameHeaderBytes]) {
		return h, "checksum of the frame header does not match"
	}
	if h.bytes() > space {
		return h, reasonTooLong
	}
	return h, ""
}

// record is the content of an append frame. Its parts take effect in this order: mark (the index
// and term of a received snapshot, which replaces all entries), the entries, the hard state. After
// each record the log's state is valid for Raft.
type record struct {
	mark      cluster.SnapshotMark
	hardState cluster.HardState
	entries   []*raftpb.Entry
	lost      bool // the commit index is beyond the log; see cluster.Append.Lost
}

func (r record) payloadBytes() int64 {
	var n int64
	if r.mark.Index != 0 {
		n += markBytes
	}
	if r.hardState.Term != 0 {
		n += hardStateBytes
	}
	if len(r.entries) > 0 {
		n += entriesHeaderBytes
	}
	for _, e := range r.entries {
		n += entryBytes(e)
	}
	return n
}

func entryBytes(e *raftpb.Entry) int64 { return entryHeaderBytes + int64(len(e.GetData())) }

// appendRecord encodes r as an append frame at the end of buf. offset is the frame's offset in the
// segment, and seed is the segment's CRC seed. durable is the offset below which the segment is
// already on disk, which the frame's header records.
func appendRecord(buf []byte, r record, offset int64, seed uint32, durable int64) []byte {
	start := len(buf)
	buf = append(buf, blankHeader[:]...)
	var parts frameParts
	if r.mark.Index != 0 {
		parts |= partMark
		buf = appendUint64s(buf, r.mark.Index, r.mark.Term)
	}
	if r.hardState.Term != 0 {
		parts |= partHardState
		buf = appendUint64s(buf, r.hardState.Term, r.hardState.Vote, r.hardState.Commit)
	}
	if len(r.entries) > 0 {
		parts |= partEntries
		buf = appendEntries(buf, r.entries)
	}
	return finishFrame(buf, start, offset, seed, frameAppend, parts, durable)
}

var blankHeader [frameHeaderBytes]byte

func appendUint64s(buf []byte, a, b uint64, more ...uint64) []byte {
	buf = le.AppendUint64(le.AppendUint64(buf, a), b)
	for _, v := range more {
		buf = le.AppendUint64(buf, v)
	}
	return buf
}

func appendEntries(buf []byte, entries []*raftpb.Entry) []byte {
	buf = le.AppendUint64(buf, entries[0].GetIndex())
	buf = le.AppendUint32(buf, uint32(len(entries)))
	buf = le.AppendUint32(buf, 0)
	for _, e := range entries {
		buf = le.AppendUint64(buf, e.GetTerm())
		buf = le.AppendUint32(buf, uint32(e.GetType()))
		buf = le.AppendUint32(buf, uint32(len(e.GetData())))
		buf = append(buf, e.GetData()...)
	}
	return buf
}

// decodedRecord is a record that was read from a frame. Its entries are still encoded, and alias
// the frame's payload.
type decodedRecord struct {
	mark  cluster.SnapshotMark
	hard  cluster.HardState
	first uint64 // index of the first entry
	count uint64
	raw   []byte // the encoded entries
}

// decodeRecord decodes and validates b, the entire payload of an append frame, so that eachEntry
// cannot fail. parts comes from the frame's header. If the payload is not valid, reason says why.
// The encoding is canonical: a payload that decodes encodes to the same bytes.
func decodeRecord(parts frameParts, b []byte) (d decodedRecord, reason string) {
	if parts == 0 || parts&^partsKnown != 0 {
		return d, "append frame with unknown parts"
	}
	if parts&partMark != 0 {
		if len(b) < markBytes {
			return d, "append frame is too short for its snapshot mark"
		}
		d.mark = cluster.SnapshotMark{Index: le.Uint64(b), Term: le.Uint64(b[8:])}
		if d.mark.Index == 0 {
			return d, "snapshot mark of index 0"
		}
		b = b[markBytes:]
	}
	if parts&partHardState != 0 {
		if len(b) < hardStateBytes {
			return d, "append frame is too short for its hard state"
		}
		d.hard = cluster.HardState{Term: le.Uint64(b), Vote: le.Uint64(b[8:]), Commit: le.Uint64(b[16:])}
		if d.hard.Term == 0 {
			return d, "hard state of term 0"
		}
		b = b[hardStateBytes:]
	}
	if parts&partEntries == 0 {
		if len(b) != 0 {
			return d, "append frame is longer than its parts"
		}
		return d, ""
	}
	return decodeEntriesPart(d, b)
}

func decodeEntriesPart(d decodedRecord, b []byte) (decodedRecord, string) {
	if len(b) < entriesHeaderBytes || le.Uint32(b[12:]) != 0 {
		return d, "header of the entries is not valid"
	}
	d.first, d.count = le.Uint64(b), uint64(le.Uint32(b[8:]))
	d.raw = b[entriesHeaderBytes:]
	if d.count == 0 || d.first == 0 || d.first+d.count < d.first {
		return d, "entries without an index"
	}
	rest := d.raw
	for range d.count {
		if len(rest) < entryHeaderBytes {
			return d, "append frame is too short for its entries"
		}
		size := uint64(le.Uint32(rest[12:])) + entryHeaderBytes
		if uint64(len(rest)) < size {
			return d, "append frame is too short for its entries"
		}
		rest = rest[size:]
	}
	if len(rest) != 0 {
		return d, "append frame is longer than its entries"
	}
	return d, ""
}

// rawEntry is an entry whose data aliases a frame's payload.
type rawEntry struct {
	index, term uint64
	kind        raftpb.EntryType
	data        []byte
}

// eachEntry calls yield for each entry in order, until yield returns false.
func (d decodedRecord) eachEntry(yield func(rawEntry) bool) {
	rest := d.raw
	for i := range d.count {
		size := entryHeaderBytes + int(le.Uint32(rest[12:]))
		e := rawEntry{
			index: d.first + i, term: le.Uint64(rest), kind: raftpb.EntryType(le.Uint32(rest[8:])),
			data: rest[entryHeaderBytes:size],
		}
		if !yield(e) {
			return
		}
		rest = rest[size:]
	}
}
