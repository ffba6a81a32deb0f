package sim

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// The layout of a snapshot: a preamble of magic, version and checksum, and then chunks, each with a
// frame of checksum, length, number and kind.
const (
	snapshotPreambleBytes = 16
	snapshotFrameBytes    = 20
)

// checkDamagedSnapshots takes a snapshot of the state at a random index of the committed log, and
// verifies that damaged copies of it are refused and cause no panic. Most have valid checksums in
// their frames, as when memory fails before a chunk is sealed. Damage on disk never gets this far,
// because package storage detects it.
func (c *safetyChecker) checkDamagedSnapshots(random *plan.Stream) {
	m, err := kv.New(c.w.machineOptions())
	for i, last := 1, random.Below(len(c.committed)); i <= last && err == nil; i++ {
		if e := c.committed[i].entry; e != nil && holdsCommands(e) {
			_, _, err = m.Apply(uint64(i), e.GetData(), nil)
		}
	}
	if err != nil {
		c.w.fail("replay", "the log can't be applied from its beginning: %v", err)
		return
	}
	var chunks [][]byte
	s := m.Freeze(kv.Meta{Index: m.Applied(), Term: 1})
	for done := false; !done; {
		var chunk []byte
		chunk, done = s.Next(nil)
		chunks = append(chunks, chunk)
	}
	m.Thaw()
	intact := slices.Concat(chunks...)
	preamble := chunks[0][:snapshotPreambleBytes]
	chunks[0] = chunks[0][snapshotPreambleBytes:]
	const bytesMax = 256 << 10 // of all copies
	for range min(48, 1+bytesMax/len(intact)) {
		file := damageSnapshot(preamble, chunks, random)
		if bytes.Equal(file, intact) {
			continue
		}
		if err := c.w.restoreBytes(file); !errors.As(err, new(*kv.SnapshotError)) {
			c.w.fail("restore", "a damaged snapshot of index %d is not refused as damaged: %v", m.Applied(), err)
		}
	}
}

// damageSnapshot returns a snapshot's bytes with one random defect. It leaves its arguments as they
// are.
func damageSnapshot(preamble []byte, chunks [][]byte, r *plan.Stream) []byte {
	preamble, chunks = bytes.Clone(preamble), slices.Clone(chunks)
	// Choose among the kinds of chunks first, because some kinds have many.
	var firsts []int
	for i := range chunks {
		if i == 0 || !bytes.Equal(chunks[i][16:snapshotFrameBytes], chunks[i-1][16:snapshotFrameBytes]) {
			firsts = append(firsts, i)
		}
	}
	kind := r.Below(len(firsts))
	at := firsts[kind] + r.Below(append(firsts, len(chunks))[kind+1]-firsts[kind])
	chunk := bytes.Clone(chunks[at])
	chunks[at] = chunk
	payload := chunk[snapshotFrameBytes:]
	switch r.Below(16) {
	case 0:
		damageByte(preamble[8:12], r)
	case 1:
		chunks = slices.Delete(chunks, at, at+1)
	case 2:
		chunks = slices.Insert(chunks, r.Below(len(chunks)+1), chunk)
	case 3:
		damageByte(chunk[16:snapshotFrameBytes], r)
	case 4:
		chunks[at] = append(chunk, payload[r.Below(len(payload)):]...)
	case 5, 6, 7:
		chunks[at] = chunk[:snapshotFrameBytes+r.Below(len(payload))]
	case 8, 9, 10, 11:
		damageByte(payload[:min(len(payload), 64)], r) // the first record, or the counts
	default:
		damageByte(payload, r)
	}
	file := binary.LittleEndian.AppendUint32(preamble[:12], crc32.Checksum(preamble[:12], castagnoli))
	sealed := r.Below(16) > 0
	for i, chunk := range chunks {
		file = append(file, chunk...)
		if frame := file[len(file)-len(chunk):]; sealed {
			binary.LittleEndian.PutUint32(frame[4:], uint32(len(chunk)-snapshotFrameBytes))
			binary.LittleEndian.PutUint64(frame[8:], uint64(i))
			binary.LittleEndian.PutUint32(frame, crc32.Checksum(frame[4:], castagnoli))
		}
	}
	switch r.Below(64) {
	case 0:
		damageByte(file[:snapshotPreambleBytes+snapshotFrameBytes], r)
	case 1:
		file = file[:r.Below(len(file))]
	case 2:
		file = file[:r.Below(snapshotPreambleBytes+snapshotFrameBytes)]
	}
	return file
}

// damageByte changes a byte of b, more often one that is not 0, such as the lowest of a number.
func damageByte(b []byte, r *plan.Stream) {
	at := r.Below(len(b))
	for tries := r.Below(2) * 8; b[at] == 0 && tries > 0; tries-- {
		at = r.Below(len(b))
	}
	b[at] = [...]byte{0, 0xff, b[at] + 1, b[at] - 1, b[at] ^ 1<<r.Below(8)}[r.Below(5)]
}

// restoreBytes restores a snapshot from a stream of its chunks, and returns the first error.
func (w *World) restoreBytes(file []byte) error {
	number := uint64(0)
	_, _, err := cluster.RestoreMachine(w.machineOptions(), func() (chunk []byte, err error) {
		if len(file) == 0 {
			return nil, io.EOF
		}
		length, err := kv.ChunkLength(number, file)
		if err != nil {
			return nil, err
		}
		length = min(length, len(file))
		chunk, file, number = file[:length], file[length:], number+1
		return chunk, nil
	})
	return err
}
