package kv

import (
	"encoding/binary"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/cespare/xxhash/v2"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// Meta is the Raft metadata that a snapshot stores with the machine's state. Cluster holds the
// encoded membership, which is opaque to this package and at most ClusterBytesMax long.
type Meta struct {
	Index, Term uint64
	Cluster     []byte
}

// Freeze starts a snapshot of the current state; meta.Index must equal Applied. Its cost does not
// depend on the number of keys, but it copies about 100 bytes for each session. It panics if
// another snapshot is in progress (see Frozen). If meta.Cluster is longer than ClusterBytesMax it
// returns nil instead of panicking, because input from clients and operators must never crash a
// node. Writer only.
//
// The writer continues while the snapshot is read. If it overwrites a key that the snapshot has not
// read yet, the old version is kept until then. Only the data limit bounds that memory.
func (m *Machine) Freeze(meta Meta) *Snapshot { return m.freeze(meta, true) }

// FreezeWithoutHistory is like Freeze, for a backup: the snapshot omits the history, so that only
// its newest revision is readable. That state differs from the machine's, so no node of the same
// cluster may restart from it.
func (m *Machine) FreezeWithoutHistory(meta Meta) *Snapshot { return m.freeze(meta, false) }

func (m *Machine) freeze(meta Meta, withHistory bool) *Snapshot {
	if m.Frozen() {
		panic("kv: freeze while a snapshot is frozen")
	}
	if applied := m.applied.Load(); meta.Index != applied || m.entry.index != 0 {
		panic(fmt.Sprintf("kv: freeze at index %d, but %d is applied", meta.Index, applied))
	}
	if len(meta.Cluster) > ClusterBytesMax {
		return nil
	}
	meta.Cluster = slices.Clone(meta.Cluster)
	sessions := m.sessions.capture()
	history := historyCapture{floor: m.revision.Load()}
	if withHistory {
		history = m.captureHistory()
	}
	s := &Snapshot{
		meta: meta, sessions: sessions, nextSession: sessions.oldest,
		revision: m.revision.Load(), keys: uint64(m.keys), dataBytes: uint64(m.dataBytes),
		view: m.openView(pinNothing), versions: newSnapshotVersions(&m.store, history.floor), history: history,
		chunkKinds: chunkOrder[m.version], version: uint32(m.version), estimate: m.snapshotBytes(withHistory),
		chunkBytes: m.knobs.SnapshotChunkBytes.Or(ChunkBytes),
	}
	if m.version > 1 {
		s.settings = m.captureSettings()
	}
	if m.version > 2 {
		s.leases = m.leases.capture()
	}
	// Leave out the estimate's cap, which trusts the history's size in a restored snapshot.
	s.bytesLeft = s.estimate + int64(m.encodedBytes-min(m.encodedBytes, 2*m.historyBytes))
	s.hash.Reset()
	m.snapshot = s
	m.published.frozen.Store(true)
	return s
}

// Thaw ends the snapshot, whether or not it was read completely. Next must not be called
// afterwards. Thaw panics if no snapshot is in progress. Writer only.
func (m *Machine) Thaw() {
	if !m.Frozen() {
		panic("kv: thaw without a freeze")
	}
	m.snapshot.thawed.Store(true)
	m.closeView(m.snapshot.view)
	m.snapshot, m.snapshotPinnedBytes = nil, 0
	m.history.dropTrimmed()
	m.sessions.release()
	m.published.frozen.Store(false)
	m.publish()
	m.assertInvariants()
}

// Snapshot encodes a frozen state in chunks. One goroutine at a time calls Next, concurrently with
// the machine's writer and readers.
type Snapshot struct {
	meta                      Meta
	revision, keys, dataBytes uint64
	sessions                  sessionsCapture
	view                      *view
	versions                  *snapshotVersions
	history                   historyCapture
	settings                  settingsCapture // from version 2 on
	leases                    leasesCapture   // from version 3 on
	version                   uint32
	chunkBytes                int // the payload of a full chunk
	// estimate is the result of Bytes.
	estimate int64
	thawed   atomic.Bool

	// The remaining fields track the progress of the encoding.
	chunkKinds  []chunkKind // kinds of the chunks that remain, in order
	chunks      uint64
	bytes       uint64
	hash        xxhash.Digest // checksum of all bytes so far
	nextSession int32
	iter        iterator
	nextCells   []uint32 // cells of the next keys; a slice of cellBuffer
	cellBuffer  [prefetchKeys]uint32
	next        *version // the next item to write; nil after the last
	nextWrite   uint64   // history position of the next write to encode
	value       []byte   // the rest of a value that did not fit into the last chunk
	itemKeys    uint64
	itemBytes   uint64
	bytesLeft   int64 // for an assertion: what the estimate has left for further records
}

// Meta returns the metadata that was passed to Freeze. The caller must not modify its Cluster.
func (s *Snapshot) Meta() Meta { return s.meta }

// Next appends the next chunk, of at most ChunkBytesMax bytes, to dst. done is true for the last
// chunk. Next panics if it is called after that, or after Thaw. The bytes depend only on the
// replicated state.
func (s *Snapshot) Next(dst []byte) (chunk []byte, done bool) {
	if s.thawed.Load() {
		panic("kv: snapshot read after thaw")
	}
	start := len(dst)
	if s.chunks == 0 {
		dst = appendPreamble(dst, s.version)
	}
	if len(s.chunkKinds) == 0 {
		panic("kv: snapshot read past its last chunk")
	}
	frame, kind := len(dst), s.chunkKinds[0]
	dst = slices.Grow(dst, min(s.payloadBytes(kind), s.chunkBytes)+frameBytes)[:frame+frameBytes]
	if dst = s.appendPayload(kind, dst, len(dst)+s.chunkBytes); len(dst) == frame+frameBytes {
		// A knob has made the chunk too small for the next record.
		dst = s.appendPayload(kind, dst, len(dst)+ChunkBytes)
	}
	sealChunk(dst[frame:], s.chunks, kind)
	s.chunks++
	s.bytes += uint64(len(dst) - start)
	s.hash.Write(dst[start:])
	if !kind.isSingle() {
		s.bytesLeft -= int64(len(dst) - frame - frameBytes)
		invariant.Assert(s.bytesLeft >= 0, "the records fit the estimate of %d bytes (%d left)", s.estimate, s.bytesLeft)
	}
	for kind.isSingle() || !s.hasMore(kind) {
		if s.chunkKinds = s.chunkKinds[1:]; len(s.chunkKinds) == 0 {
			break
		}
		if kind = s.chunkKinds[0]; kind == itemsChunk {
			s.iter = iterator{view: s.view}
			s.iter.descend(&s.view.root, false)
			s.advanceKey()
		} else if kind == writesChunk {
			s.nextWrite = s.history.begin
		} else if kind == leasesChunk {
			s.leases.sort()
		}
		if kind.isSingle() {
			break
		}
	}
	return dst, len(s.chunkKinds) == 0
}

// hasMore reports whether the snapshot needs another chunk of this kind, which must be a kind that
// may occur any number of times.
func (s *Snapshot) hasMore(kind chunkKind) bool {
	switch kind {
	case sessionsChunk:
		return s.nextSession >= 0
	case requestsChunk:
		return s.settings.requests.count() > 0
	case leasesChunk:
		return len(s.leases.records) > 0
	case itemsChunk:
		return s.value != nil || s.next != nil
	default:
		return s.value != nil || s.nextWrite < s.history.end
	}
}

// payloadBytes estimates the size of the next payload, so that a small state needs only a small
// buffer.
func (s *Snapshot) payloadBytes(kind chunkKind) int {
	switch kind {
	case sessionsChunk:
		return s.sessions.count * (sessionHeadSize + outcomeSize)
	case leasesChunk:
		return len(s.leases.records) * leaseRecordBytes
	case itemsChunk:
		// Estimate the items that are left as the store's data size minus what is written. That is
		// usually too much, because the data size counts more overhead for a key than an item's
		// header takes. It can still reach 0 early: the items are the keys as of the compaction
		// floor, which may be larger than the newest ones.
		return int(min(ChunkBytes, s.dataBytes-min(s.dataBytes, s.itemBytes)+uint64(len(s.value))))
	default:
		return len(s.meta.Cluster) + ChunkBytes/1024
	}
}

// appendPayload appends the payload of the next chunk, which is of the given kind. end is the
// length that dst must not exceed.
func (s *Snapshot) appendPayload(kind chunkKind, dst []byte, end int) []byte {
	switch kind {
	case headerChunk:
		return s.appendHeader(dst)
	case sessionsChunk:
		return s.appendSessions(dst, end)
	case settingsChunk:
		if dst = s.settings.appendSettings(dst); s.version > 2 {
			dst = s.leases.appendSettings(dst, &s.settings.limits)
		}
		return s.settings.limits.appendNumbered(dst)
	case requestsChunk:
		return s.settings.appendRequests(dst, end)
	case leasesChunk:
		return s.leases.appendLeases(dst, end)
	case historyChunk:
		return s.history.appendHistory(dst)
	case itemsChunk:
		return s.appendItems(dst, end)
	case writesChunk:
		return s.appendWrites(dst, end)
	default:
		return s.appendTrailer(dst)
	}
}

func (s *Snapshot) appendHeader(dst []byte) []byte {
	dst = appendUint64s(dst,
		s.meta.Index, s.meta.Term, s.revision, s.keys, s.dataBytes, s.sessions.lastID, uint64(s.sessions.count),
	)
	dst = binary.LittleEndian.AppendUint32(dst, uint32(len(s.meta.Cluster)))
	return append(dst, s.meta.Cluster...)
}

func (s *Snapshot) appendSessions(dst []byte, end int) []byte {
	for s.nextSession >= 0 {
		next := &s.sessions.entries[s.nextSession]
		count := 0
		next.outcomes(func(*storedResult) { count++ })
		if len(dst)+sessionHeadSize+count*outcomeSize > end {
			break
		}
		dst = appendSession(dst, next, count)
		s.nextSession = next.newer
	}
	return dst
}

func appendSession(dst []byte, s *session, count int) []byte {
	dst = binary.LittleEndian.AppendUint64(dst, s.id)
	dst = append(dst, s.nonce[:]...)
	dst = binary.LittleEndian.AppendUint64(dst, s.floor)
	dst = binary.LittleEndian.AppendUint32(dst, uint32(count))
	s.outcomes(func(o *storedResult) {
		dst = appendOutcome(binary.LittleEndian.AppendUint64(dst, o.sequence), o)
	})
	return dst
}

// advanceKey sets s.next to the next key that existed at the snapshot's compaction floor.
func (s *Snapshot) advanceKey() {
	s.next = nil
	for s.next == nil {
		if len(s.nextCells) == 0 && !s.fetchCells() {
			return
		}
		v := s.versions.take(s.view.pages, s.nextCells[0])
		if v != nil && !s.view.deferred.hides(v, s.history.floor) {
			s.next = s.history.atFloor(v)
		}
		s.nextCells = s.nextCells[1:]
	}
}

// fetchCells reads the next cell numbers from the B-tree, and prefetches their versions for
// advanceKey. It returns false after the last key.
func (s *Snapshot) fetchCells() bool {
	var versions [prefetchKeys]*version
	s.nextCells = s.cellBuffer[:0]
	for len(s.nextCells) < prefetchKeys {
		number := s.iter.next()
		if number == 0 {
			break
		}
		versions[len(s.nextCells)] = s.view.pages.at(number).Load()
		s.nextCells = append(s.nextCells, number)
	}
	some := versions[:len(s.nextCells)]
	loadIntoCache(some)
	// A key that was written since the compaction floor needs its predecessor too.
	some = slices.DeleteFunc(some, func(v *version) bool {
		return v.modRevision <= s.history.floor || v.modRevision > s.revision
	})
	for i, v := range some {
		some[i] = s.history.predecessor(v)
	}
	loadIntoCache(some)
	return len(s.nextCells) > 0
}

func (s *Snapshot) appendItems(dst []byte, end int) []byte {
	dst = s.appendValue(dst, end)
	for s.value == nil && s.next != nil && len(dst)+itemHeadSize+s.next.leaseAndKeyBytes() <= end {
		item := s.next
		dst = appendItemHead(dst, item)
		s.itemKeys++
		s.itemBytes += uint64(item.dataBytes())
		s.value = item.value()
		dst = s.appendValue(dst, end)
		s.advanceKey()
	}
	return dst
}

func (s *Snapshot) appendWrites(dst []byte, end int) []byte {
	dst = s.appendValue(dst, end)
	for s.value == nil && s.nextWrite < s.history.end {
		v, _ := s.history.at(s.nextWrite).load(s.nextWrite)
		if len(dst)+writeHeadBytes+v.leaseAndKeyBytes() > end {
			break
		}
		dst = appendWriteHead(dst, v)
		s.nextWrite++
		s.value = v.value()
		dst = s.appendValue(dst, end)
	}
	return dst
}

func appendItemHead(dst []byte, v *version) []byte {
	dst = binary.LittleEndian.AppendUint32(dst, keyLength(v))
	dst = binary.LittleEndian.AppendUint32(dst, uint32(v.valueBytes()))
	dst = binary.LittleEndian.AppendUint64(dst, v.createRevision)
	dst = binary.LittleEndian.AppendUint64(dst, v.modRevision)
	dst = binary.LittleEndian.AppendUint64(dst, v.version())
	return append(appendLease(dst, v), v.key()...)
}

// appendValue appends as much of s.value, the unwritten rest of the current value, as keeps
// len(dst) at or below end. It sets s.value to nil if nothing is left.
func (s *Snapshot) appendValue(dst []byte, end int) []byte {
	n := min(len(s.value), end-len(dst))
	dst = append(dst, s.value[:n]...)
	s.value = s.value[n:]
	if len(s.value) == 0 {
		s.value = nil
	}
	return dst
}

func (s *Snapshot) appendTrailer(dst []byte) []byte {
	if s.version == 1 && (s.itemKeys != s.keys || s.itemBytes != s.dataBytes) {
		panic(fmt.Sprintf("kv: frozen with %d keys of %d bytes, found %d of %d",
			s.keys, s.dataBytes, s.itemKeys, s.itemBytes))
	}
	return appendUint64s(dst, s.itemKeys, s.itemBytes, s.chunks+1, s.bytes, s.hash.Sum64())
}
