package bench

import (
	"context"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/bench/usage"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/linearizability"
)

const (
	// leaderEvery is how often a store is asked who leads.
	leaderEvery = 250 * time.Millisecond
	// askTimeout bounds a question to a store that may be busy.
	askTimeout = 10 * time.Second
)

// watcher looks at a store while it is used.
type watcher struct {
	store    Store
	recorder *linearizability.Recorder // may be nil
	leave    *departure                // nil: no node leaves
	began    time.Time
	result   Result
	before   taken
	warming  sync.WaitGroup     // until before is final
	cutShort context.CancelFunc // of warming
	stop     context.CancelFunc
	watching sync.WaitGroup
}

// taken is what processes took until a moment.
type taken struct {
	pids               []int
	servers, generator *usage.Usage
	syncs              float64
}

// watch begins now; what is taken from the machine counts from the end of the warm-up.
func watch(s Store, r *linearizability.Recorder, warmup time.Duration, leave *departure) *watcher {
	w := &watcher{store: s, recorder: r, leave: leave, began: time.Now()}
	w.result.Began = w.began
	ctx, stop := context.WithCancel(context.Background())
	w.stop = stop
	w.before = w.take()
	warm, cutShort := context.WithCancel(ctx)
	w.cutShort = cutShort
	w.warming.Go(func() {
		if warmup > 0 && wait.For(warm, warmup) {
			w.before = w.take()
		}
	})
	w.watching.Go(func() { w.leaders(ctx) })
	if leave != nil {
		w.watching.Go(func() { leave.run(ctx, w.began, warmup) })
	}
	return w
}

func (w *watcher) take() (t taken) {
	t.generator = known(usage.Of(os.Getpid()))
	if t.pids = w.store.Processes(); len(t.pids) > 0 {
		t.servers = known(usage.OfGroups(t.pids...))
	}
	ctx, cancel := context.WithTimeout(context.Background(), askTimeout)
	defer cancel()
	syncs, ok := w.store.Syncs(ctx)
	if !ok {
		syncs = -1
	}
	t.syncs = syncs
	return t
}

// known returns what processes take; nil if it is not known.
func known(u usage.Usage, err error) *usage.Usage {
	if err != nil {
		return nil
	}
	return &u
}

func (w *watcher) leaders(ctx context.Context) {
	last := w.store.Leader(ctx)
	w.note(last)
	for wait.For(ctx, leaderEvery) {
		now := w.store.Leader(ctx)
		if now == 0 || now == last { // a busy store may not say who leads, and still have a leader
			continue
		}
		w.note(now)
		if last != 0 {
			w.result.Leaders = append(w.result.Leaders, LeaderChange{time.Since(w.began), now})
		}
		last = now
	}
}

// note puts the leader into the history.
func (w *watcher) note(leader int) {
	if w.recorder != nil && leader > 0 {
		w.recorder.Leader(nodeName(leader))
	}
}

// nodeName is what histories call a node.
func nodeName(node int) string { return fmt.Sprintf("n%d", node) }

// end returns what was seen, and why a node could not leave or come back that was to.
func (w *watcher) end() (*Result, error) {
	w.cutShort()
	w.warming.Wait() // a busy store may still be telling what was taken before: what it tells now must not be older
	after := w.take()
	w.stop()
	w.watching.Wait()
	r := &w.result
	r.Generator, r.Syncs = since(after.generator, w.before.generator), -1
	if slices.Equal(after.pids, w.before.pids) { // a process that was started again has begun to count anew
		r.Servers = since(after.servers, w.before.servers)
		if after.syncs >= 0 && w.before.syncs >= 0 {
			r.Syncs = after.syncs - w.before.syncs
		}
	}
	if w.leave == nil {
		return r, nil
	}
	r.Faults = w.leave.faults
	return r, w.leave.err
}

func since(after, before *usage.Usage) *usage.Usage {
	if after == nil || before == nil {
		return nil
	}
	u := after.Sub(*before)
	return &u
}
