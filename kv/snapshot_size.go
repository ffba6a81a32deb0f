package kv

// SnapshotBytes estimates the size of a snapshot of the state, without its Meta. It errs on the
// large side, since disk space is planned by it. Safe for concurrent use.
func (m *Machine) SnapshotBytes() int64 { return m.published.snapshotBytes.Load() }

// Bytes estimates the snapshot's size, as Machine.SnapshotBytes does.
func (s *Snapshot) Bytes() int64 { return s.estimate }

func (m *Machine) snapshotBytes(withHistory bool) int64 {
	keyBytes := int64(itemHeadSize)
	if len(m.leases.slots) > 0 {
		keyBytes += leaseIDBytes
	}
	bytes := m.dataBytes + m.keys*(keyBytes-ItemOverheadBytes) +
		int64(m.sessions.count*sessionHeadSize+m.sessions.slots*outcomeSize) +
		int64(m.requests.count()*requestOverheadBytes+m.requests.keyBytes) +
		int64(len(m.leases.slots)*leaseRecordBytes)
	if withHistory {
		// m.encodedBytes still counts writes that are compacted but not trimmed yet, such as a
		// large delete, and m.historyBytes does not. No write encodes to more than twice its share
		// of m.historyBytes, so that is used as a cap.
		bytes += int64(min(m.encodedBytes, 2*m.historyBytes))
	}
	chunks := bytes / int64(m.knobs.SnapshotChunkBytes.Or(chunkBytesMin))
	return bytes + chunks*chunkFramingBytes
}

const (
	leaseIDBytes = 8
	// The framing of chunks, including that of the snapshot file, adds less than chunkFramingBytes
	// to every chunkBytesMin.
	chunkFramingBytes, chunkBytesMin = 32, 32 << 10
)

// encodedBytes returns how many bytes a write in the history adds to a snapshot, compared with a
// snapshot of only the newest keys: the write's header, the version that it replaced (was) and, for
// a delete, the key and an item's header. now is the version that the write created.
func encodedBytes(now, was *version) uint64 {
	bytes := writeHeadBytes
	if !was.deleted() {
		bytes += was.leaseAndKeyBytes() + was.valueBytes()
	}
	if now.deleted() {
		bytes += itemHeadSize + was.keyBytes()
	}
	return uint64(bytes)
}
