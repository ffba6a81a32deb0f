package host

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
)

// logStore is what the writer needs of the log.
type logStore interface {
	Append(appends []cluster.Append) (low bool, err error)
	Seal() error
}

// writer makes appends durable on a goroutine of its own.
type writer struct {
	store logStore
	host  *Host
	wake  chan struct{} // has room for one

	mu      sync.Mutex
	appends []cluster.Append // bounded by cluster.Config.AppendsInflightMax, and small ones beside
}

func newWriter(h *Host, s logStore) *writer {
	return &writer{store: s, host: h, wake: make(chan struct{}, 1)}
}

// push takes appends in; the slice stays the caller's. The log up to compact may be dropped; 0: no more of it.
func (w *writer) push(appends []cluster.Append, compact uint64) {
	if compact > 0 {
		w.host.disk.drop(compact)
	}
	w.mu.Lock()
	w.appends = append(w.appends, appends...)
	w.mu.Unlock()
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

// run writes until ctx ends or a write fails. It seals the log on a graceful stop, and whenever nothing was written for a while.
func (w *writer) run(ctx context.Context) {
	quiet := time.NewTimer(replica.SealNanos)
	defer quiet.Stop()
	var spare []cluster.Append
	for {
		select {
		case <-ctx.Done():
			if errors.Is(context.Cause(ctx), errStopped) {
				w.seal()
			}
			return
		case <-quiet.C:
			w.seal()
			continue
		case <-w.wake:
		}
		w.mu.Lock()
		appends := w.appends
		w.appends = spare[:0]
		w.mu.Unlock()
		if err := w.write(appends); err != nil {
			w.host.fail(err)
			return
		}
		clear(appends)
		spare = appends
		quiet.Reset(replica.SealNanos)
	}
}

// seal protects the last write from damage that would look like a write that was cut short.
func (w *writer) seal() {
	if err := w.store.Seal(); err != nil {
		w.host.fail(fmt.Errorf("sealing the log: %w", err))
	}
}

// write makes everything durable with one write and at most one sync.
func (w *writer) write(appends []cluster.Append) error {
	if len(appends) == 0 {
		return nil
	}
	began := w.host.Now()
	if _, err := w.store.Append(appends); err != nil {
		return fmt.Errorf("writing the log: %w", err)
	}
	if s := w.host.stages; s != nil {
		s.persisted(appends)
	}
	w.host.metrics.observeAppend(appends, w.host.Now()-began)
	w.host.disk.appended()
	persisted := cluster.Event{Kind: cluster.EventPersisted, ID: appends[len(appends)-1].ID}
	if len(w.wake) > 0 { // the next write must not wait for a turn
		w.host.queue.push(persisted)
	} else {
		w.host.queue.deliver(func(i *replica.Inbox) { i.Event(persisted) })
	}
	return nil
}
