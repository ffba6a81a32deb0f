package kv

import (
	"bytes"
	"slices"
	"testing"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

// Memory may fail before a chunk is sealed. A damaged value then breaks only the checksum of the
// complete snapshot.
func TestRestorerRefusesDamageUnderValidChunkChecksums(t *testing.T) {
	t.Parallel()
	for _, m := range []*Machine{sample(t, Options{}), sampleHistory(t), sampleLeases(t)} {
		chunks := snapshotOf(m, "members")
		for i, chunk := range chunks {
			payload := frameBytes
			if i == 0 {
				payload += preambleBytes
			}
			for at := payload; at < len(chunk); at += short.Pick(7, 1) {
				flipped := bytes.Clone(chunk)
				flipped[at] ^= 1 << (at % 8)
				for _, bad := range [][]byte{flipped, bytes.Clone(chunk[:at]), slices.Concat(chunk, chunk[at:])} {
					damaged := slices.Clone(chunks)
					damaged[i] = reseal(bad, i)
					requireRefused(t, damaged, "chunk %d, byte %d", i, at)
				}
			}
		}
	}
}

func TestRestorerRefusesASessionFloorAboveTheLastSequence(t *testing.T) {
	m := newMachine(t, Options{})
	applyAll(t, m, open(1))
	m.sessions.entries[m.sessions.byID[1]].floor = SequenceMax + 1
	requireRefused(t, snapshotOf(m, ""), "no command can acknowledge that much")
}
