package host

import (
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

// modelSnapshot returns the syncs and the time of a snapshot of 256 MiB, on a disk whose syncs of a
// growing file take twice as long as the log's. Every second sync of the log waits for a piece.
func modelSnapshot(perChunk, logSync time.Duration) (syncs int, took time.Duration) {
	p := snapshotSyncPolicy{pieceMinBytes: snapshotPieceMinBytes}
	for chunk := range (256 << 20) / kv.ChunkBytes {
		took += perChunk
		if p.onWritten(kv.ChunkBytes, took, logSync*time.Duration(1+50*(chunk%2))) {
			syncs++
			took += 2 * logSync
		}
	}
	return syncs, took
}

func TestSnapshotPiecesAreSmallUnlessSyncsAreSlow(t *testing.T) {
	for logSync, want := range map[time.Duration]int{150 * time.Microsecond: 256, 10 * time.Millisecond: 32, 0: 32} {
		syncs, _ := modelSnapshot(time.Millisecond, logSync)
		require.Equal(t, want, syncs, "with syncs of %v", logSync)
	}
}

func TestSmallPiecesProlongASnapshotByAtMostAFifth(t *testing.T) {
	for perChunk := 50 * time.Microsecond; perChunk < time.Second; perChunk *= 3 {
		for logSync := 10 * time.Microsecond; logSync < time.Second; logSync *= 2 {
			_, took := modelSnapshot(perChunk, logSync)
			largePieces := 1024*perChunk + 32*2*logSync
			require.LessOrEqual(t, took, largePieces*6/5, "chunks of %v, syncs of %v", perChunk, logSync)
		}
	}
}
