package kv

import (
	"encoding/binary"
	"fmt"
	"hash/crc32"
)

// A snapshot is a preamble followed by chunks; see also docs/format/snapshot.md. All numbers are
// little-endian. Snapshot.Next returns one chunk and Restorer.Add takes one. The preamble is part
// of the first chunk.
//
//	preamble  magic "LOCKSNAP" | version u32 | CRC-32C of the preceding 12 bytes u32
//	chunk     CRC-32C of the rest u32 | payload length u32 | number u64 | kind u32 | payload
//
//	kind 1, header    index u64 | term u64 | revision u64 | keys u64 | data bytes u64 |
//	                  last session id u64 | sessions u64 | cluster length u32 | cluster
//	kind 2, sessions  complete sessions, the least recently used first:
//	                  id u64 | nonce 16 bytes | floor u64 | results u32 |
//	                  each: sequence u64 | command hash u64 | revision u64 | create u64 |
//	                        mod u64 | version u64 | status u8 | existed u8
//	kind 3, items     key length u32 | value length u32 | create u64 | mod u64 | version u64 |
//	                  key | value
//	                  only the value may continue in the following chunks
//	kind 4, trailer   keys u64 | data bytes u64 | chunks u64, including this one |
//	                  bytes before this chunk u64 | xxhash of the bytes before this chunk u64
//
// Version 1 has one header, then sessions, then items, then one trailer. The preamble and the chunk
// framing are the same in all versions, so that a reader can tell a newer snapshot from a damaged
// one.
//
// Version 2 adds, after the sessions, one settings chunk (kind 5), any number of request key chunks
// (kind 6) and one history chunk (kind 7). Its items are the keys as of the compaction floor, and
// are followed by the writes above the floor (kind 8). The header's keys and data bytes describe
// the snapshot's revision, while the trailer's describe the items. See snapshot_settings.go and
// snapshot_history.go.
//
// Version 3 adds lease chunks (kind 9) after the request keys; see snapshot_lease.go.
//
// Version 4 has the same chunks, with more limits in the settings.
const (
	snapshotMagic = "LOCKSNAP"

	// SnapshotVersion is the newest snapshot version that a Restorer reads. A Snapshot is written
	// in the version of its state.
	SnapshotVersion = 4

	preambleBytes   = 16
	frameBytes      = 20
	headerBytes     = 7*8 + 4
	sessionHeadSize = 8 + NonceBytes + 8 + 4
	outcomeSize     = 6*8 + 2
	itemHeadSize    = 2*4 + 3*8
	trailerBytes    = 5 * 8

	// ChunkBytes is the largest payload of a chunk. ChunkBytesMax adds the framing and the
	// preamble.
	ChunkBytes    = 256 << 10
	ChunkBytesMax = ChunkBytes + preambleBytes + frameBytes

	// ChunkPrefixBytes is how many leading bytes of a chunk ChunkLength needs.
	ChunkPrefixBytes = preambleBytes + 8

	// ClusterBytesMax bounds Meta.Cluster, so that the header fits into one chunk.
	ClusterBytesMax = 128 << 10
)

// chunkKind identifies the content of a chunk. The numbers are part of the format.
type chunkKind uint32

const (
	headerChunk chunkKind = iota + 1
	sessionsChunk
	itemsChunk
	trailerChunk
	settingsChunk
	requestsChunk
	historyChunk
	writesChunk
	leasesChunk
)

// chunkOrder lists the chunk kinds of each snapshot version in their required order.
var chunkOrder = [SnapshotVersion + 1][]chunkKind{
	1: {headerChunk, sessionsChunk, itemsChunk, trailerChunk},
	2: {headerChunk, sessionsChunk, settingsChunk, requestsChunk, historyChunk, itemsChunk, writesChunk, trailerChunk},
	3: {headerChunk, sessionsChunk, settingsChunk, requestsChunk, leasesChunk, historyChunk, itemsChunk, writesChunk,
		trailerChunk},
	4: {headerChunk, sessionsChunk, settingsChunk, requestsChunk, leasesChunk, historyChunk, itemsChunk, writesChunk,
		trailerChunk},
}

// isSingle reports whether a snapshot has exactly one chunk of this kind.
func (k chunkKind) isSingle() bool {
	return k == headerChunk || k == trailerChunk || k == settingsChunk || k == historyChunk
}

func (k chunkKind) String() string {
	switch k {
	case headerChunk:
		return "header"
	case sessionsChunk:
		return "sessions"
	case itemsChunk:
		return "items"
	case trailerChunk:
		return "trailer"
	case settingsChunk:
		return "settings"
	case requestsChunk:
		return "request keys"
	case historyChunk:
		return "history"
	case writesChunk:
		return "writes"
	case leasesChunk:
		return "leases"
	default:
		return fmt.Sprintf("unknown kind %d", uint32(k))
	}
}

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// appendUint64s appends each number as eight little-endian bytes.
func appendUint64s(dst []byte, numbers ...uint64) []byte {
	for _, number := range numbers {
		dst = binary.LittleEndian.AppendUint64(dst, number)
	}
	return dst
}

func appendPreamble(dst []byte, version uint32) []byte {
	start := len(dst)
	dst = append(dst, snapshotMagic...)
	dst = binary.LittleEndian.AppendUint32(dst, version)
	return binary.LittleEndian.AppendUint32(dst, crc32.Checksum(dst[start:], castagnoli))
}

// sealChunk writes the frame (checksum, length, number, kind) into the first frameBytes of a chunk
// whose payload is already in place.
func sealChunk(chunk []byte, number uint64, kind chunkKind) {
	binary.LittleEndian.PutUint32(chunk[4:], uint32(len(chunk)-frameBytes))
	binary.LittleEndian.PutUint64(chunk[8:], number)
	binary.LittleEndian.PutUint32(chunk[16:], uint32(kind))
	binary.LittleEndian.PutUint32(chunk, crc32.Checksum(chunk[4:], castagnoli))
}

// ChunkLength returns the total length of the chunk with the given number, so that a reader can
// split a stream of concatenated chunks. prefix holds the chunk's first ChunkPrefixBytes bytes, or
// the rest of the stream if that is shorter. Only the length is validated.
func ChunkLength(number uint64, prefix []byte) (int, error) {
	skip := 0
	if number == 0 {
		skip = preambleBytes
	}
	if len(prefix) < skip+8 {
		return 0, &SnapshotError{Chunk: number, Reason: "cut off within a chunk's frame"}
	}
	payload := binary.LittleEndian.Uint32(prefix[skip+4:])
	if payload > ChunkBytes {
		return 0, &SnapshotError{
			Chunk: number, Reason: fmt.Sprintf("payload of %d bytes is above %d", payload, ChunkBytes),
		}
	}
	return skip + frameBytes + int(payload), nil
}
