package host

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

const (
	// snapshotPieceMinBytes is the least that a snapshot writes between two syncs. Package storage
	// sets the most, which is piecesPerBound times as much.
	snapshotPieceMinBytes = 1 << 20
	piecesPerBound        = 8
	// logSyncsPerPiece is the least time between two syncs of a snapshot, in syncs of the log. A
	// sync of a growing file costs two or three of those, so the syncs add at most a fifth.
	logSyncsPerPiece = 16
)

// snapshotSyncPolicy decides when a snapshot's file is synced. The log's syncs wait for each piece
// that is on its way to the disk, so pieces should be small. But on a disk whose syncs are slow
// whatever their size, small pieces would only prolong the snapshot.
type snapshotSyncPolicy struct {
	pieceMinBytes int
	pieceBytes    int
	pieceBegan    time.Duration
	// fastestLogSync estimates the fixed cost of a sync. Slower ones may have waited for a piece.
	fastestLogSync time.Duration
}

// onWritten reports whether to sync after a chunk of the given size. logSync is the duration of the
// log's latest sync, or 0 if there has been none.
func (p *snapshotSyncPolicy) onWritten(bytes int, now, logSync time.Duration) bool {
	p.pieceBytes += bytes
	if p.fastestLogSync == 0 || logSync < p.fastestLogSync {
		p.fastestLogSync = logSync
	}
	isDue := logSync > 0 && now-p.pieceBegan >= logSyncsPerPiece*p.fastestLogSync
	isFull := p.pieceBytes >= piecesPerBound*p.pieceMinBytes
	if p.pieceBytes < p.pieceMinBytes || !(isDue || isFull) {
		return false
	}
	p.pieceBytes, p.pieceBegan = 0, now
	return true
}

// syncInPieces returns a function that writes a chunk to w, and syncs w by snapshotSyncPolicy. It
// passes the duration of each sync to waited.
func (h *Host) syncInPieces(w *storage.SnapshotWriter, waited func(time.Duration)) func(chunk []byte) error {
	bound := knobs.OfProcess().Value().SnapshotSyncBytes.Or(piecesPerBound * snapshotPieceMinBytes)
	policy := snapshotSyncPolicy{pieceMinBytes: bound / piecesPerBound}
	began := time.Now()
	return func(chunk []byte) error {
		err := w.Write(chunk)
		logSync := time.Duration(h.logSyncNanos.Load())
		if now := time.Since(began); err == nil && policy.onWritten(len(chunk), now, logSync) {
			err = w.Sync()
			waited(time.Since(began) - now)
		}
		return err
	}
}

// onLogSync records the duration of a sync of the log.
func (h *Host) onLogSync(took time.Duration) {
	h.logSyncNanos.Store(int64(took))
	h.metrics.observeSync(took)
}
