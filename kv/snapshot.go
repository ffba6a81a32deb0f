package kv

import (
	"encoding/binary"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/cespare/xxhash/v2"
)

// Meta goes into a snapshot beside the machine's own state. Cluster is opaque here: the cluster's membership, at most
// ClusterBytesMax.
type Meta struct {
	Index, Term uint64
	Cluster     []byte
}

// Freeze starts a snapshot of the state as it is now; Meta.Index must be Applied. Its cost does not depend on the number
// of keys, but on that of the sessions: some 100 bytes are copied for each. One snapshot at a time: it panics when one is
// frozen (see Frozen). It returns nil, and freezes nothing, if Meta.Cluster is longer than
// ClusterBytesMax: what clients and administrators send must never end a node. Writer only.
//
// Writing goes on. Of each key that is written before the snapshot has read it, the version of now is kept until then. Nothing bounds that here but
// the data limit.
func (m *Machine) Freeze(meta Meta) *Snapshot { return m.freeze(meta, true) }

// FreezeWithoutHistory is Freeze for a backup: the snapshot's floor is the newest revision. That is
// another state than the machine's, so no node of the same cluster may continue from it.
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
	}
	if m.version > 1 {
		s.settings = m.captureSettings()
	}
	if m.version > 2 {
		s.leases = m.leases.capture()
	}
	s.hash.Reset()
	m.snapshot = s
	m.published.frozen.Store(true)
	return s
}

// Thaw ends the snapshot, finished or not. Its reader must not call Next any more. It panics when nothing is frozen. Writer only.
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
}

// Snapshot encodes a frozen machine in chunks. One goroutine at a time calls Next, beside the machine's writer and readers.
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
	estimate                  int64
	thawed                    atomic.Bool

	// How far it is.
	chunkKinds  []chunkKind // of the next chunk, and those after it; none after the last one
	chunks      uint64
	bytes       uint64
	hash        xxhash.Digest // of all bytes so far
	nextSession int32
	iter        iterator
	nextCells   []uint32 // cells of the next keys, in room
	cellBuffer  [prefetchKeys]uint32
	next        *version // to be written, nil after the last one
	nextWrite   uint64   // its number in the history
	value       []byte   // what is left of a value that did not fit
	itemKeys    uint64
	itemBytes   uint64
}

// Meta is what Freeze was given. Its Cluster must not be changed.
func (s *Snapshot) Meta() Meta { return s.meta }

// Next appends the next chunk, at most ChunkBytesMax, to dst. done is true with the last one; it panics after that, and
// after Thaw. The bytes depend on the state alone.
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
	dst = slices.Grow(dst, s.payloadBytes(kind)+frameBytes)[:frame+frameBytes]
	dst = s.appendPayload(kind, dst, len(dst)+ChunkBytes)
	sealChunk(dst[frame:], s.chunks, kind)
	s.chunks++
	s.bytes += uint64(len(dst) - start)
	s.hash.Write(dst[start:])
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

// hasMore says whether there is more for a chunk of a kind that may come several times, or not at all.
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

// payloadBytes is about how many bytes the next payload takes, so that a small state needs little room.
func (s *Snapshot) payloadBytes(kind chunkKind) int {
	switch kind {
	case sessionsChunk:
		return min(ChunkBytes, s.sessions.count*(sessionHeadSize+outcomeSize))
	case leasesChunk:
		return min(ChunkBytes, len(s.leases.records)*leaseRecordBytes)
	case itemsChunk:
		// The overhead that is counted with a key is above what its head takes. A history may have had more.
		return int(min(ChunkBytes, s.dataBytes-min(s.dataBytes, s.itemBytes)+uint64(len(s.value))))
	default:
		return len(s.meta.Cluster) + ChunkBytes/1024
	}
}

// appendPayload appends the payload of a chunk, so that dst gets no longer than end.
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
	for _, number := range [...]uint64{
		s.meta.Index, s.meta.Term, s.revision, s.keys, s.dataBytes, s.sessions.lastID, uint64(s.sessions.count),
	} {
		dst = binary.LittleEndian.AppendUint64(dst, number)
	}
	dst = binary.LittleEndian.AppendUint32(dst, uint32(len(s.meta.Cluster)))
	return append(dst, s.meta.Cluster...)
}

func (s *Snapshot) appendSessions(dst []byte, end int) []byte {
	for s.nextSession >= 0 {
		next := &s.sessions.entries[s.nextSession]
		count := 0
		next.outcomes(func(*outcome) { count++ })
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
	s.outcomes(func(o *outcome) {
		dst = appendOutcome(binary.LittleEndian.AppendUint64(dst, o.sequence), o)
	})
	return dst
}

// advanceKey goes to the next key that was there when the machine was frozen, or at the floor of its history.
func (s *Snapshot) advanceKey() {
	s.next = nil
	for s.next == nil {
		if len(s.nextCells) == 0 && !s.fetchCells() {
			return
		}
		s.next = s.history.atFloor(s.versions.take(s.view.pages, s.nextCells[0]))
		s.nextCells = s.nextCells[1:]
	}
}

// fetchCells finds the next keys, and has the processor fetch their versions from memory side by side. They are taken later, one by one.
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
	loadIntoCache(versions[:len(s.nextCells)])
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
		v := s.history.at(s.nextWrite).current.Load()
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

// appendValue appends as much of the value as fits, and leaves nil when that was all.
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
		panic(fmt.Sprintf("kv: frozen with %d keys of %d bytes, found %d of %d", s.keys, s.dataBytes, s.itemKeys, s.itemBytes))
	}
	for _, number := range [...]uint64{s.itemKeys, s.itemBytes, s.chunks + 1, s.bytes, s.hash.Sum64()} {
		dst = binary.LittleEndian.AppendUint64(dst, number)
	}
	return dst
}
