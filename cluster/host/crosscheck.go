package host

import (
	"context"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
)

// saveRecords saves the node's crosscheck.Record periodically, after a new contradiction, and when
// ctx ends. It also renews the record of the log's end. It has its own goroutine, so that no write
// waits for it, and no compaction delays it.
func (h *Host) saveRecords(ctx context.Context) {
	ticker := time.NewTicker(replica.DiskNanos)
	defer ticker.Stop()
	for failed := false; ctx.Err() == nil; {
		select {
		case <-ctx.Done():
			if context.Cause(ctx) == ErrAborted {
				return
			}
		case <-ticker.C:
			h.writer.recordEnd()
			h.identity.noticeKept()
		case <-h.contradicted:
		}
		err := h.store.SaveRecord(h.record.Load())
		if err != nil && !failed && ctx.Err() == nil {
			h.log.Warn("the record of the peers' progress can't be saved: the node keeps trying", "error", err.Error())
		}
		failed = err != nil
	}
}

// logContradictions logs the contradictions that are new in a status, and those that are gone.
func (h *Host) logContradictions(before, now []cluster.Contradiction) {
	for _, c := range now {
		if !slices.Contains(before, c) {
			h.log.Error("this node has found a contradiction", "kind", c.Kind.String(), "peer", c.Peer,
				"error", c.String())
			select {
			case h.contradicted <- struct{}{}:
			default:
			}
		}
	}
	for _, c := range before {
		if !slices.Contains(now, c) {
			h.log.Info("a contradiction is resolved", "kind", c.Kind.String(), "peer", c.Peer)
		}
	}
}
