package host

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

// watches drives the hub. A goroutine of its own takes the hub's steps, so that no write waits for a watcher; it reads the machine beside the loop.
type watches struct {
	wake     chan struct{} // has room for one
	some     atomic.Bool   // there are watchers: the loop need not wake anyone otherwise
	revision uint64        // for which the loop last woke the goroutine; the loop's

	mu       sync.Mutex
	hub      *watch.Hub
	watchers map[uint64]*watcher
	last     uint64 // number of the last watcher
	stopped  bool   // there are no watches any more
}

func newWatches(max int) *watches {
	return &watches{wake: make(chan struct{}, 1), hub: watch.New(watch.Options{WatchersMax: max}), watchers: map[uint64]*watcher{}}
}

// leave ends all watches, since the node has lost touch with the cluster.
func (w *watches) leave() {
	if w.some.Load() {
		w.end(false)
	}
}

// end ends all watches; another node continues them. Each watcher hears of it by its own channel: a thousand that wait for one channel together hold each
// other up whenever they get something.
func (w *watches) end(stopped bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.stopped = w.stopped || stopped
	for id, one := range w.watchers {
		w.hub.Cancel(id)
		one.stopped = stopped
		close(one.batches)
	}
	clear(w.watchers)
	w.some.Store(false)
}

func (w *watches) signal() {
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

// applied is called by the loop after each turn.
func (w *watches) applied(m *kv.Machine) {
	if _, revision := m.NextChanges(); revision != w.revision {
		w.revision = revision
		if w.some.Load() {
			w.signal()
		}
	}
}

// serve has changes read from another machine.
func (w *watches) serve(m *kv.Machine) {
	w.mu.Lock()
	w.hub.Serve(m)
	w.mu.Unlock()
	w.signal()
}

// run ends all watches when stopping is closed or ctx ends.
func (w *watches) run(ctx context.Context, stopping <-chan struct{}) {
	defer w.end(true)
	reminder := time.NewTicker(watch.ProgressNanos)
	defer reminder.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-stopping:
			return
		case <-reminder.C:
			w.mu.Lock()
			w.hub.Remind()
			w.mu.Unlock()
		case <-w.wake:
		}
		for w.step() && ctx.Err() == nil {
		}
	}
}

func (w *watches) step() (more bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	sends, more := w.hub.Step()
	for _, s := range sends {
		w.watchers[s.Watcher].batches <- s.Batch // it has room: the watcher said that it takes one
	}
	return more
}

// watcher is a watch of a client.
type watcher struct {
	watches *watches
	id      uint64
	batches chan *watch.Batch // closed when the watch must continue on another node
	stopped bool              // because this one stops; valid once batches is closed
	next    uint64            // the first revision that Next has not returned completely
	taken   bool              // the last batch was returned, and the hub does not know it
}

// Watch begins a watch; see server.Backend.
func (h *Host) Watch(ctx context.Context, r watch.Request) (server.Watcher, error) {
	if c := watch.Enabling(h.Machine()); c != nil {
		if err := h.beforeWatch(ctx, replica.Request{Kind: replica.Write, Command: c}); err != nil {
			return nil, err
		}
	}
	// Also for a watch from a revision: this node may not have applied yet what begins the history.
	if err := h.beforeWatch(ctx, replica.Request{Kind: replica.Read}); err != nil {
		return nil, err
	}
	if err := h.checkResume(ctx, r.Resume); err != nil {
		return nil, err
	}
	w := h.watches
	w.mu.Lock()
	defer w.mu.Unlock()
	if r.From == 0 {
		r.From = h.Machine().Revision() + 1
	}
	if w.stopped {
		return nil, &watch.StoppedError{From: r.From}
	}
	w.last++
	if err := w.hub.Subscribe(w.last, r); err != nil {
		return nil, err
	}
	begun := &watcher{watches: w, id: w.last, batches: make(chan *watch.Batch, 1), next: r.From}
	w.watchers[begun.id] = begun
	w.some.Store(true)
	w.signal()
	return begun, nil
}

// checkResume refuses a watch that began on another cluster. It follows a linearizable read.
func (h *Host) checkResume(ctx context.Context, r watch.Resume) error {
	check := func() error {
		membership := &h.status.Load().Membership
		members := make([]watch.Source, len(membership.Members))
		for i, m := range membership.Members {
			members[i] = watch.Source{Node: m.ID, Instance: m.Instance}
		}
		return r.Check(members, membership.Removed, h.Machine().Revision())
	}
	if check() == nil {
		return nil
	}
	// The loop publishes the membership after it has answered the reads of the same turn.
	if err := h.beforeWatch(ctx, replica.Request{Kind: replica.Read}); err != nil {
		return err
	}
	return check()
}

// beforeWatch does what a watch needs first. If that fails there is no watch, whatever became of it.
func (h *Host) beforeWatch(ctx context.Context, q replica.Request) error {
	_, err := h.await(ctx, q)
	var rejection *cluster.Rejection
	if errors.As(err, &rejection) {
		rejection.Outcome = cluster.Refused
	}
	return err
}

func (w *watcher) Next(ctx context.Context) (*watch.Batch, error) {
	if w.taken {
		w.taken = false
		w.watches.tell(func(h *watch.Hub) bool { return h.Ready(w.id) })
	}
	var b *watch.Batch
	select {
	case b = <-w.batches:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	switch {
	case b == nil && w.stopped:
		return nil, &watch.StoppedError{From: w.next}
	case b == nil:
		return nil, &cluster.Rejection{Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader}
	case b.Compacted != 0:
		return nil, &kv.CompactedError{Requested: w.next - 1, Oldest: b.Compacted}
	}
	w.next, w.taken = b.Revision+1, true
	return b, nil
}

func (w *watcher) Progress() {
	w.watches.tell(func(h *watch.Hub) bool {
		h.Ask(w.id)
		return true
	})
}

func (w *watcher) Close() {
	w.watches.tell(func(h *watch.Hub) bool {
		h.Cancel(w.id)
		delete(w.watches.watchers, w.id)
		w.watches.some.Store(h.Len() > 0)
		return false
	})
}

// tell has the hub take something in, after which there may be steps to do.
func (w *watches) tell(what func(*watch.Hub) (step bool)) {
	w.mu.Lock()
	step := what(w.hub)
	w.mu.Unlock()
	if step {
		w.signal()
	}
}
