package host

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
)

// logStore is the part of storage.Store that the logWriter uses.
type logStore interface {
	Append(appends []cluster.Append) (low bool, err error)
	Seal() error
	RecordEnd() error
}

// logWriter makes appends durable on its own goroutine, with group commit: the appends that are
// queued during one write and fsync form the next batch.
type logWriter struct {
	store logStore
	host  *Host
	wake  chan struct{} // capacity 1
	// written counts the appends, for trackAppends.
	written uint64

	mu sync.Mutex
	// appends is the batch for the next group commit. It needs no limit of its own. A leader
	// stops proposing while two appends with log entries wait (see
	// cluster.Config.AppendsInflightMax). On a follower, the leader's limits on messages in flight
	// (InflightMax, InflightBytesMax) bound them.
	appends []cluster.Append
}

func newLogWriter(h *Host, s logStore) *logWriter {
	return &logWriter{store: s, host: h, wake: make(chan struct{}, 1)}
}

// enqueue queues appends for the next group commit, and does not retain the slice. If compact is
// not 0, it also requests a compaction of the log up to that index.
func (w *logWriter) enqueue(appends []cluster.Append, compact uint64) {
	if compact > 0 {
		w.host.disk.requestCompaction(compact)
	}
	w.mu.Lock()
	w.appends = append(w.appends, appends...)
	w.mu.Unlock()
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

// run writes the queued appends to the log until ctx ends or a write fails. On a graceful stop, and
// after replica.SealNanos without a write, it seals the log: it appends a frame that lets recovery
// tell corruption of the last write from a torn write.
func (w *logWriter) run(ctx context.Context) {
	idle := time.NewTimer(replica.SealNanos)
	defer idle.Stop()
	var spare []cluster.Append
	for {
		select {
		case <-ctx.Done():
			if errors.Is(context.Cause(ctx), errStopped) {
				w.seal()
				w.recordEnd()
			}
			return
		case <-idle.C:
			w.seal()
			continue
		case <-w.wake:
		}
		if w.host.status.Load().Role.State == cluster.Leader {
			w.yieldToLinks()
		}
		w.mu.Lock()
		appends := w.appends
		w.appends = spare[:0]
		w.mu.Unlock()
		if err := w.groupCommit(appends); err != nil {
			w.host.fail(err)
			return
		}
		clear(appends)
		spare = appends
		idle.Reset(replica.SealNanos)
	}
}

// yieldToLinks lets the leader's links send new entries before its own sync begins, so that the
// followers sync at the same time. The loop has made these goroutines runnable on this thread. If
// the sync blocked it now, they would wait until another thread takes them. gRPC's writer yields
// once before it writes, so it takes two yields to run after it. A busy node skips the second.
func (w *logWriter) yieldToLinks() {
	yieldedAt := w.host.Now()
	runtime.Gosched()
	if w.host.Now()-yieldedAt < int64(busyYieldMin) {
		runtime.Gosched()
	}
}

// seal appends a frame which records that the log's last write is durable, so that recovery can
// tell corruption of that write from a torn write. An error stops the host.
func (w *logWriter) seal() {
	if err := w.store.Seal(); err != nil {
		w.host.fail(fmt.Errorf("sealing the log: %w", err))
	}
}

// recordEnd records how far the log is durable, so that recovery notices a log that was cut. While
// the node runs, other goroutines call it, so that no write waits for it. An error stops the host.
func (w *logWriter) recordEnd() {
	if err := w.store.RecordEnd(); err != nil {
		w.host.fail(fmt.Errorf("recording the end of the log: %w", err))
	}
}

// groupCommit writes a batch of appends with one write and at most one fsync (see
// storage.Store.Append), and then reports to the node that they are persisted.
func (w *logWriter) groupCommit(appends []cluster.Append) error {
	if len(appends) == 0 {
		return nil
	}
	w.trackAppends(appends)
	began := w.host.Now()
	if _, err := w.store.Append(appends); err != nil {
		return fmt.Errorf("writing the log: %w", err)
	}
	if s := w.host.stages; s != nil {
		s.onPersisted(appends)
	}
	took := w.host.Now() - began
	w.host.metrics.observeAppend(appends, took)
	w.host.disk.onAppend()
	persisted := cluster.PersistedEvent(appends[len(appends)-1].ID, int64(took))
	// If more appends are waiting, only wake the event loop instead of running its next iteration
	// on this goroutine, so that the next write starts at once.
	if len(w.wake) > 0 {
		w.host.queue.pushEvent(persisted)
	} else {
		w.host.queue.updateAndTurn(func(i *replica.Inbox) { i.Event(persisted) })
	}
	return nil
}
