package storage

import (
	"fmt"
	"hash/crc32"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// segmentScanner reads and verifies the frames of one segment.
type segmentScanner struct {
	seg    *segment
	buffer *readBuffer
}

func newSegmentScanner(f vfs.File, seg *segment) *segmentScanner {
	return &segmentScanner{seg: seg, buffer: &readBuffer{file: f, name: seg.path, size: seg.bytes}}
}

// readFrame reads the frame at off, which must end at or below limit. If there is no intact frame,
// reason says why. payload is valid until the next call.
func (s *segmentScanner) readFrame(off, limit int64) (h frameHeader, payload []byte, reason string, err error) {
	b, err := s.buffer.bytesAt(off, frameHeaderBytes)
	if err != nil {
		return h, nil, "", err
	}
	h, reason = decodeFrameHeader(b, s.seg.seed, off, min(limit, s.buffer.size)-off)
	if reason != "" {
		return h, nil, reason, nil
	}
	body := h.bytes() - frameHeaderBytes
	b, err = s.buffer.bytesAt(off+frameHeaderBytes, body)
	if err != nil {
		return h, nil, "", err
	}
	if int64(len(b)) < body || h.payloadCRC != crc32.Checksum(b, castagnoli) {
		return h, nil, "checksum of the frame does not match", nil
	}
	return h, b[:h.length], "", nil
}

// frameVisitor is called for each append frame. It returns a reason if the frame breaks the log's
// invariants although its checksums are valid.
type frameVisitor func(off int64, h frameHeader, d decodedRecord) (reason string)

// visitFrames visits the append frames between the offsets from and limit. It returns the offset at
// which it stopped and the reason, which is empty if it reached limit. An invalid frame with valid
// checksums is a *CorruptionError, because a torn write cannot produce one.
func (s *segmentScanner) visitFrames(from, limit int64, visit frameVisitor) (end int64, reason string, err error) {
	for off := from; off < limit; {
		h, payload, reason, err := s.readFrame(off, limit)
		if err != nil || reason != "" {
			return off, reason, err
		}
		if h.kind != frameAppend {
			return off, "", s.corruptionAt(off, fmt.Sprintf("frame of kind %d, which has no place here", h.kind))
		}
		d, reason := decodeRecord(h.parts, payload)
		if reason == "" {
			reason = visit(off, h, d)
		}
		if reason != "" {
			return off, "", s.corruptionAt(off, reason)
		}
		off += h.bytes()
	}
	return limit, "", nil
}

func (s *segmentScanner) corruptionAt(off int64, reason string) error {
	return &CorruptionError{File: s.seg.path, Segment: s.seg.seq, Offset: off, Reason: reason}
}

// tornTail describes what follows the last intact frame of the last segment.
type tornTail struct {
	end      int64 // the offset at which the intact frames end
	durable  int64 // the highest durable offset that an intact frame records
	cutBytes int64 // bytes after end that look like the remains of a write
}

// scanClosed visits the frames of a segment that is not the last one. The argument end is the
// offset at which its frames end, as the next segment's checkpoint records it. All these frames
// were durable, so any damage is corruption.
func (s *segmentScanner) scanClosed(end int64, visit frameVisitor) error {
	if s.buffer.size < end {
		return s.corruptionAt(s.buffer.size, fmt.Sprintf("file ends here, but its frames end at %d", end))
	}
	off, reason, err := s.visitFrames(segmentFirstFrame, end, visit)
	if err != nil {
		return err
	}
	if reason != "" {
		return s.corruptionAt(off, reason+", and later segments continue after it")
	}
	s.seg.end = end
	return nil
}

// scanLast visits the frames of the last segment, and distinguishes a torn tail from corruption.
func (s *segmentScanner) scanLast(visit frameVisitor) (tornTail, error) {
	t := tornTail{durable: segmentFirstFrame}
	end, reason, err := s.visitFrames(segmentFirstFrame, s.buffer.size,
		func(off int64, h frameHeader, d decodedRecord) string {
			t.durable = max(t.durable, h.durable)
			return visit(off, h, d)
		})
	if err != nil {
		return t, err
	}
	t.end = end
	s.seg.end = end
	if reason == "" {
		return t, nil
	}
	return t, s.checkTail(&t, reason)
}

// checkTail searches the bytes after t.end, the end of the last intact frame, for frame headers. A
// valid header that records a durable offset above t.end proves that the damaged bytes were
// durable. checkTail then returns a *CorruptionError that includes reason, the defect found at
// t.end. Otherwise the damage is a torn write, and checkTail sets t.cutBytes to its length.
func (s *segmentScanner) checkTail(t *tornTail, reason string) error {
	remainsEnd := t.end
	for off := t.end; off+frameHeaderBytes <= s.buffer.size; off += frameAlign {
		b, err := s.buffer.bytesAt(off, frameHeaderBytes)
		if err != nil {
			return err
		}
		if len(b) < frameHeaderBytes {
			break
		}
		if le.Uint64(b) == 0 {
			// Skip 8 zero bytes. Assume that no frame header begins with them: both its checksums
			// would have to be 0.
			continue
		}
		if s.seg.flags&segmentRecycled == 0 {
			remainsEnd = max(remainsEnd, off+frameAlign)
		}
		h, bad := decodeFrameHeader(b, s.seg.seed, off, s.buffer.size-off)
		if bad != "" && bad != reasonTooLong {
			continue
		}
		remainsEnd = min(s.buffer.size, max(remainsEnd, off+h.bytes()))
		if h.durable > t.end {
			return s.corruptionAt(t.end, fmt.Sprintf(
				"%s, but the frame at %d records that everything below %d was durable", reason, off, h.durable))
		}
	}
	t.cutBytes = max(0, remainsEnd-t.end)
	return nil
}
