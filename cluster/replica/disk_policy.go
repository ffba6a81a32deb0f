package replica

import (
	"errors"
	"math"
	"syscall"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/kv"
)

// DiskPolicy decides what a want of disk leads to: when the node refuses puts, what is dropped, and when a snapshot is taken because it frees some. The
// zero value is that of a disk with room. A driver measures, see storage.Store.Measure, every DiskNanos and after each upkeep of the log.
type DiskPolicy struct {
	low, tight bool
	// retryBelowBytes: a snapshot of fewer bytes is worth a try at once; 0: the last one did not fail for want of room. The node waits after a failure,
	// but not if a later snapshot has room.
	retryBelowBytes int64
}

// Low says that the node was told to refuse puts.
func (p *DiskPolicy) Low() bool { return p.low }

// Observe takes in what was measured, with the index that is applied and about what a snapshot of it takes. It returns what the node is told, and up to
// which index the log is to be dropped now; 0: as far as the node said.
func (p *DiskPolicy) Observe(s storage.Space, applied uint64, size int64) (events []cluster.Event, compact uint64) {
	if s.Low != p.low {
		p.low = s.Low
		events = append(events, cluster.Event{Kind: cluster.EventDiskReserve, Failed: s.Low})
	}
	if s.Tight != p.tight {
		if p.tight = s.Tight; s.Tight {
			compact = s.Snapshot // more of it goes than usual
		}
	}
	if s.Frees { // the log still holds what was deleted and replaced
		events = append(events, cluster.Event{Kind: cluster.EventSnapshotWanted, Index: applied, Failed: p.takeRetry(size)})
	}
	return events, compact
}

// Unsaved takes in why a snapshot of about size bytes was not written; the node must have been told before. One that was refused before it began has
// cost nothing. One that filled the disk is only followed by a much smaller one, so that a disk that others fill is not written to all the time.
func (p *DiskPolicy) Unsaved(err error, size int64) {
	switch {
	case errors.Is(err, storage.ErrNoRoom):
		p.retryBelowBytes = math.MaxInt64
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		p.retryBelowBytes = size / 2
	default:
		p.retryBelowBytes = 0
	}
}

// takeRetry says once that a snapshot of about size bytes, for which the disk now has room, is worth a try at once.
func (p *DiskPolicy) takeRetry(size int64) bool {
	if size >= p.retryBelowBytes {
		return false
	}
	p.retryBelowBytes = 0
	return true
}

// snapshotExtraBytes is for what a snapshot has besides the state: members, settings and headers.
const snapshotExtraBytes = 64 << 10

// SnapshotBytes is about what a snapshot takes, with the history.
func SnapshotBytes(m *kv.Machine) int64 { return m.SnapshotBytes() + snapshotExtraBytes }
