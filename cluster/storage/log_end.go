package storage

import (
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"path"
	"sync"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// The end record is a lower bound of the durable log, stored outside the segments so that it is not
// lost with their tail. Its file has two slots, which are overwritten in turn and in place, so that
// neither a torn write nor a full disk can destroy it. The higher of the valid slots counts.
//
//	 0           8         16     24         40         48       56        60
//	+-----------+---------+------+----------+----------+--------+---------+
//	| "lockend  | cluster | node | instance | sequence | offset | CRC of  |    at 0 and at 4096
//	|  \n"      | hash    |      | (16)     | number   |        | 0..56   |
//	+-----------+---------+------+----------+----------+--------+---------+
const (
	endName      = "LOG-END"
	endMagic     = "lockend\n"
	endSlotBytes = 60
	// endSlotDistance puts the slots into different sectors and pages.
	endSlotDistance = 4096
	endFileBytes    = endSlotDistance + endSlotBytes
)

// endRecord is the content of the file LOG-END.
type endRecord struct {
	end  segmentLink // the log was durable up to here; zero if there is no record
	slot int64       // the slot that holds end, 0 or 1
}

// endWriter renews the end record.
type endWriter struct {
	mu   sync.Mutex // serializes RecordEnd
	file vfs.File
	endRecord
}

func (l segmentLink) less(other segmentLink) bool {
	return l.seq < other.seq || l.seq == other.seq && l.end < other.end
}

func encodeEndSlot(o fileOwner, end segmentLink) []byte {
	b := appendUint64s([]byte(endMagic), o.cluster, o.node)
	b = appendUint64s(append(b, o.instance[:]...), end.seq, uint64(end.end))
	return le.AppendUint32(b, crc32.Checksum(b, castagnoli))
}

// decodeEndRecord decodes b, the content of the file name, which must belong to owner.
func decodeEndRecord(name string, b []byte, owner fileOwner) (r endRecord, err error) {
	if len(b) < endFileBytes {
		return r, &CorruptionError{File: name, Offset: int64(len(b)), Reason: "the file ends too early"}
	}
	for slot := range int64(2) {
		s := b[slot*endSlotDistance:][:endSlotBytes]
		found, end := decodeOwner(s[8:]), segmentLink{le.Uint64(s[40:]), int64(le.Uint64(s[48:]))}
		if !bytes.Equal(s, encodeEndSlot(found, end)) {
			continue
		}
		if err := found.check(name, owner); err != nil {
			return endRecord{}, err
		}
		if r.end.less(end) {
			r = endRecord{end, slot}
		}
	}
	if r.end.seq == 0 {
		return endRecord{}, &CorruptionError{File: name, Reason: "the checksum of neither slot matches"}
	}
	return r, nil
}

// readEndRecord sets r.recorded, or else r.recordErr. It precedes the reading of the segments, so
// that the record is a lower bound even while a node writes to the directory.
func (r *recovery) readEndRecord() error {
	name := path.Join(r.dir, endName)
	f, err := r.fs.Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		r.recordErr = &CorruptionError{File: name, Reason: "the file is missing, so the log may be incomplete"}
		return nil
	}
	if err != nil {
		return &FailedError{Op: "open", File: name, Err: err}
	}
	defer f.Close()
	b := make([]byte, endFileBytes)
	n, err := f.ReadAt(b, 0)
	if err != nil && err != io.EOF {
		return &FailedError{Op: "read", File: name, Err: err}
	}
	r.recorded, r.recordErr = decodeEndRecord(name, b[:n], r.owner)
	return nil
}

// checkEnd verifies that the log reaches the end record. A record is required only if the newest
// segment says so. Otherwise a release without records ran last, or none has run, and the file may
// be absent or a predecessor's.
func (r *recovery) checkEnd() error {
	last, want := r.chain[len(r.chain)-1], r.recorded.end
	switch {
	case r.recordErr != nil && last.hasEndRecord:
		return r.recordErr
	case last.seq < want.seq:
		return &CorruptionError{File: r.segmentPath(want.seq), Segment: want.seq, Reason: fmt.Sprintf(
			"the segment is missing, but %s records that it was durable up to offset %d", endName, want.end)}
	case last.seq == want.seq && r.tail.end < want.end:
		return &CorruptionError{File: last.path, Segment: last.seq, Offset: r.tail.end, Reason: fmt.Sprintf(
			"the intact frames end here, but %s records that the log was durable up to offset %d", endName, want.end)}
	}
	return nil
}

// openEndRecord opens the record's file, after creating it durably if recovery found no valid one.
// The log that r has read must be durable.
func (s *Store) openEndRecord(r *recovery) (err error) {
	name, w := path.Join(s.dir, endName), &s.end
	if w.endRecord = r.recorded; r.recordErr != nil {
		w.end = segmentLink{r.chain[len(r.chain)-1].seq, r.tail.end}
		slot := encodeEndSlot(s.owner, w.end)
		err := replaceFile(s.fs, name, func(f vfs.File) error {
			_, err := f.WriteAt(bytes.Join([][]byte{slot, slot}, make([]byte, endSlotDistance-endSlotBytes)), 0)
			return err
		})
		if err != nil {
			return err
		}
	}
	f, err := s.fs.OpenReadWrite(name)
	if err != nil {
		return &FailedError{Op: "open", File: name, Err: err}
	}
	w.file = f
	return nil
}

// RecordEnd durably records how far the log is durable, so that Recover refuses a log that ends
// earlier. It costs one write and one fdatasync, and nothing if the log has not been synced since
// the last call. Call it about once a second, after a new segment has begun, and after the Seal of
// a graceful stop. It may run concurrently with Append, which never waits for it.
//
// A full disk, which only a copy-on-write file system reports here, leaves the earlier record in
// effect and is no error. Any other failure stops the store.
func (s *Store) RecordEnd() error {
	if err := s.checkUsable(); err != nil {
		return err
	}
	w := &s.end
	w.mu.Lock()
	defer w.mu.Unlock()
	s.mu.Lock()
	next := endRecord{s.durableEnd, 1 - w.slot}
	s.mu.Unlock()
	invariant.Assert(!next.end.less(w.end), "the log is durable up to its recorded end %d@%d", w.end.seq, w.end.end)
	if !w.end.less(next.end) {
		return nil
	}
	op := "write"
	_, err := w.file.WriteAt(encodeEndSlot(s.owner, next.end), next.slot*endSlotDistance)
	if err == nil {
		op, err = "sync", w.file.SyncData()
	}
	if err == nil {
		assertSynced(w.file)
		w.endRecord = next
	} else if !isDiskFull(err) {
		return s.fail(&FailedError{Op: op, File: path.Join(s.dir, endName), Err: err})
	}
	return nil
}
