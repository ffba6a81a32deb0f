package storage

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"io"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// A segment is one file of the log: a header, a checkpoint frame, and then append frames. The file
// gets its final name only after header and checkpoint are durable, so a segment without them is
// corrupt, never merely unfinished.
//
//	 0         8         12      16        24     32         48         56      64       68     72
//	+---------+---------+-------+---------+------+----------+----------+-------+--------+------+
//	| "lockseg| version | flags | cluster | node | instance | sequence | first | header | zero |
//	|  \n"    |         |       | hash    |      | (16)     | number   | index | CRC    |      |
//	+---------+---------+-------+---------+------+----------+----------+-------+--------+------+
//
// The frames follow at offset 72. The header CRC covers bytes 0 to 64 and is the seed of the
// frames' CRCs. The first index is that of the entry after the checkpoint's last entry. Flag 1
// means that the file was recycled, so stale frames follow the newest frame.
const (
	segmentMagic       = "lockseg\n"
	segmentFormat      = 1
	segmentHeaderBytes = 72
	segmentRecycled    = 1

	// checkpointBytes is the size of a checkpoint's payload: ten u64, in the order of the type's
	// fields.
	checkpointBytes = 80
	// segmentFirstFrame is the offset of a segment's first append frame.
	segmentFirstFrame = segmentHeaderBytes + frameHeaderBytes + checkpointBytes
)

// SegmentBytesMax is the upper bound of Options.SegmentBytes. It keeps offsets within the 32 bits
// that enter a frame's CRC seed.
const SegmentBytesMax = 1 << 31

const segmentBytesMin = 1 << 10

const (
	segmentSuffix = ".seg"
	tempSuffix    = ".tmp"
)

// checkpoint is the first frame of a segment. It summarizes all earlier segments, so that they can
// be dropped, and links to the previous segment.
type checkpoint struct {
	epoch uint64
	hard  cluster.HardState
	// mark is the index and term of the last snapshot that replaced all entries of the log, or
	// zero.
	mark cluster.SnapshotMark
	// last is the index and term of the log's last entry or, if the log is empty after a snapshot,
	// of that snapshot.
	last position
	prev segmentLink
}

// position is the index and term of a log entry. Term 0 means that the term is not known.
type position struct{ index, term uint64 }

// segmentLink names the previous segment and the offset at which it ends. The bytes below that
// offset were durable before the link was written, and the bytes after it are ignored. Sequence
// number 0 means that there is no previous segment.
type segmentLink struct {
	seq uint64
	end int64
}

// segmentHeader is the decoded header of a segment; see segmentMagic for the layout.
type segmentHeader struct {
	flags uint32
	owner fileOwner
	seq   uint64
	first uint64
	seed  uint32
	// hasEndRecord is set if the directory had a durable end record when the segment began. It is
	// stored as a durable offset of 1 in the checkpoint's frame, because earlier releases ignore
	// that field there, but refuse an unknown flag.
	hasEndRecord bool
}

// fileOwner identifies the data directory to which a file belongs.
type fileOwner struct {
	cluster  uint64 // hash of the cluster's name
	node     uint64
	instance cluster.Instance
}

func (id Identity) owner() fileOwner {
	sum := sha256.Sum256([]byte(id.Cluster))
	return fileOwner{cluster: le.Uint64(sum[:]), node: id.Node, instance: id.Instance}
}

func segmentName(seq uint64) string { return fmt.Sprintf("%016x%s", seq, segmentSuffix) }

func parseSegmentName(name string) (uint64, bool) {
	digits, ok := strings.CutSuffix(name, segmentSuffix)
	if !ok || len(digits) != 16 {
		return 0, false
	}
	seq, err := strconv.ParseUint(digits, 16, 64)
	return seq, err == nil && seq != 0 && segmentName(seq) == name
}

// appendSegmentHead appends a segment's header and checkpoint frame to buf. It also returns the CRC
// seed for the segment's other frames.
func appendSegmentHead(buf []byte, h segmentHeader, c checkpoint) ([]byte, uint32) {
	start := len(buf)
	buf = append(buf, segmentMagic...)
	buf = le.AppendUint32(buf, segmentFormat)
	buf = le.AppendUint32(buf, h.flags)
	buf = appendUint64s(buf, h.owner.cluster, h.owner.node)
	buf = append(buf, h.owner.instance[:]...)
	buf = appendUint64s(buf, h.seq, c.last.index+1)
	seed := crc32.Checksum(buf[start:], castagnoli)
	buf = le.AppendUint32(buf, seed)
	buf = le.AppendUint32(buf, 0)
	frame := len(buf)
	buf = append(buf, blankHeader[:]...)
	buf = appendUint64s(buf, c.epoch, c.hard.Term, c.hard.Vote, c.hard.Commit, c.mark.Index, c.mark.Term,
		c.last.index, c.last.term, c.prev.seq, uint64(c.prev.end))
	var durable int64
	if h.hasEndRecord {
		durable = 1
	}
	buf = finishFrame(buf, frame, int64(frame-start), seed, frameCheckpoint, 0, durable)
	return buf, seed
}

// decodeSegmentHeader decodes b as the header of the segment with sequence number seq, and verifies
// it. It does not check which cluster, node and instance the header names. The path file is only
// used in errors.
func decodeSegmentHeader(file string, seq uint64, b []byte) (segmentHeader, error) {
	damaged := func(offset int64, reason string) (segmentHeader, error) {
		return segmentHeader{}, &CorruptionError{File: file, Segment: seq, Offset: offset, Reason: reason}
	}
	if len(b) < segmentHeaderBytes {
		return damaged(int64(len(b)), "file ends within the segment header")
	}
	if string(b[:8]) != segmentMagic {
		return damaged(0, "not a log segment")
	}
	if v := le.Uint32(b[8:]); isNewerFormat(b[:68], segmentFormat) {
		return segmentHeader{}, &FormatError{File: file, Version: v, Supported: segmentFormat}
	}
	h := segmentHeader{
		flags: le.Uint32(b[12:]), owner: decodeOwner(b[16:]), seq: le.Uint64(b[48:]), first: le.Uint64(b[56:]),
		seed: le.Uint32(b[64:]),
	}
	if h.seed != crc32.Checksum(b[:64], castagnoli) || le.Uint32(b[68:]) != 0 {
		return damaged(0, "checksum of the segment header does not match")
	}
	if le.Uint32(b[8:]) != segmentFormat || h.flags&^segmentRecycled != 0 {
		return damaged(8, "segment header with unknown version or flags")
	}
	if h.seq != seq {
		return damaged(48, fmt.Sprintf("file holds segment %d", h.seq))
	}
	return h, nil
}

func decodeOwner(b []byte) fileOwner {
	o := fileOwner{cluster: le.Uint64(b), node: le.Uint64(b[8:])}
	copy(o.instance[:], b[16:32])
	return o
}

// check returns an *IdentityError if o, the cluster, node and instance that a file's header names,
// differs from want.
func (o fileOwner) check(file string, want fileOwner) error {
	mismatch := func(field, found, want string) error {
		return &IdentityError{File: file, Field: field, Found: found, Want: want}
	}
	switch {
	case o.cluster != want.cluster:
		return mismatch("cluster", fmt.Sprintf("%016x", o.cluster), fmt.Sprintf("%016x", want.cluster))
	case o.node != want.node:
		return mismatch("node", strconv.FormatUint(o.node, 10), strconv.FormatUint(want.node, 10))
	case o.instance != want.instance:
		return mismatch("instance", hex.EncodeToString(o.instance[:]), hex.EncodeToString(want.instance[:]))
	}
	return nil
}

func decodeCheckpoint(b []byte) checkpoint {
	u := func(i int) uint64 { return le.Uint64(b[8*i:]) }
	return checkpoint{
		epoch: u(0),
		hard:  cluster.HardState{Term: u(1), Vote: u(2), Commit: u(3)},
		mark:  cluster.SnapshotMark{Index: u(4), Term: u(5)},
		last:  position{u(6), u(7)},
		prev:  segmentLink{u(8), int64(u(9))},
	}
}

// segment describes one file of the log, for recovery and for the writer.
type segment struct {
	segmentHeader
	checkpoint checkpoint
	path       string
	bytes      int64 // the file's size
	end        int64 // the offset at which the frames end
	// hasTempName is set until the segment's first sync and rename; recovery would not find the
	// segment before. Store.mu guards it.
	hasTempName bool
	// indexMax is the highest index among the segment's entries, or 0 if there are none. Entries
	// that were discarded when the log restarted after a received snapshot do not count. Entries
	// that were overwritten do, since their replacements may be in a later segment.
	indexMax uint64
}

// readSegmentHead reads and verifies the header and checkpoint of the segment with sequence number
// seq. The header must name the cluster, node and instance in want, unless want is nil.
func readSegmentHead(f vfs.File, name string, seq uint64, want *fileOwner) (*segment, error) {
	size, err := f.Size()
	if err != nil {
		return nil, &FailedError{Op: "size", File: name, Err: err}
	}
	b := make([]byte, min(size, segmentFirstFrame))
	if _, err := f.ReadAt(b, 0); err != nil && err != io.EOF {
		return nil, &FailedError{Op: "read", File: name, Err: err}
	}
	h, err := decodeSegmentHeader(name, seq, b)
	if err != nil {
		return nil, err
	}
	if want != nil {
		if err := h.owner.check(name, *want); err != nil {
			return nil, err
		}
	}
	c, reason := decodeCheckpointFrame(&h, b)
	if reason != "" {
		return nil, &CorruptionError{File: name, Segment: seq, Offset: segmentHeaderBytes, Reason: reason}
	}
	return &segment{segmentHeader: h, checkpoint: c, path: name, bytes: size, end: segmentFirstFrame}, nil
}

// decodeCheckpointFrame decodes the checkpoint in b, the head of a segment, and completes h.
func decodeCheckpointFrame(h *segmentHeader, b []byte) (c checkpoint, reason string) {
	f, reason := decodeFrameHeader(b[segmentHeaderBytes:], h.seed, segmentHeaderBytes, int64(len(b)-segmentHeaderBytes))
	if reason != "" {
		return c, "checkpoint: " + reason
	}
	payload := b[segmentHeaderBytes+frameHeaderBytes:]
	if f.kind != frameCheckpoint || f.parts != 0 || f.length != checkpointBytes {
		return c, "the first frame is not a checkpoint"
	}
	if f.payloadCRC != crc32.Checksum(payload, castagnoli) {
		return c, "checksum of the checkpoint does not match"
	}
	c, h.hasEndRecord = decodeCheckpoint(payload), f.durable != 0
	if c.last.index+1 != h.first || c.prev.seq >= h.seq || c.prev.end < 0 ||
		(c.prev.seq != 0 && c.prev.end < segmentFirstFrame) {
		return c, "checkpoint does not fit its segment"
	}
	return c, ""
}
