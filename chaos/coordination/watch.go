package coordination

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
)

const (
	// watchTimeMax limits how long a watch runs before its events are verified and it is discarded.
	// That is long enough for most watches to live through a few faults.
	watchTimeMax = 20 * time.Second
	// pastRevisionsMax and futureRevisionsMax limit how far before or after the current revision a
	// watch starts.
	pastRevisionsMax   = 10_000
	futureRevisionsMax = 200
)

// recordLog consumes the watch on all keys and builds the change log. Nothing can be verified
// without the log, so the load stops when this watch fails.
func (l *Load) recordLog(batches iter.Seq2[client.WatchBatch, error]) {
	defer l.stopRunning()
	counts := &l.report.Watches
	l.withLock(func() { counts.Watchers++ })
	for from, err := range batches {
		b := batchOf(from)
		switch {
		case err == nil:
			err = l.log.add(b, l.now())
		case l.running.Err() != nil:
			return
		case isCompacted(err, l.log.revision()+1):
			l.withLock(func() {
				counts.Reason = "the watcher of all keys fell behind the store's history: lower --rate"
			})
			return
		default:
			err = fmt.Errorf("ended after revision %d: %w", l.log.revision(), err)
		}
		if err != nil {
			l.withLock(func() { counts.addViolation(fmt.Errorf("the watcher of all keys %w", err)) })
			return
		}
		l.withLock(func() { counts.countBatch(b) })
	}
}

func (w *Watches) countBatch(b batch) {
	if w.Events += len(b.events); len(b.events) == 0 {
		w.Progress++
	}
}

// watch holds the parameters of a watch and the batches that it delivered.
type watch struct {
	prefix            string
	since             uint64 // start revision; 0 for the current one
	previous          bool
	noPuts, noDeletes bool
	node              string // pins the watch to a node; if empty, the client fails over
	known             uint64 // a revision that existed before the watch was opened

	batches []batch
	reached atomic.Uint64 // the highest revision of the batches
}

func (w *watch) String() string {
	if w.since == 0 {
		return fmt.Sprintf("a watcher of %q that began after revision %d", w.prefix, w.known)
	}
	return fmt.Sprintf("a watcher of %q from revision %d", w.prefix, w.since)
}

func (l *Load) randomWatch(r *round) *watch {
	w := &watch{
		prefix: pick(r, "", "hot-", "hot-00", "key-", "key-001", "pair-", ownPrefix), previous: r.Below(2) == 0,
		known: l.log.revision(),
	}
	w.since = pick(r, 0, w.known+1-min(w.known, uint64(r.Below(pastRevisionsMax))),
		w.known+1+uint64(r.Below(futureRevisionsMax)))
	filter := r.Below(8)
	w.noPuts, w.noDeletes = filter == 0, filter == 1
	if r.Below(3) == 0 { // pin some watches, since by default a client has them all on one node
		w.node = pick(r, l.o.Addresses...)
	}
	return w
}

func (w *watch) options() []client.WatchOption {
	var options []client.WatchOption
	for _, candidate := range []struct {
		asked  bool
		option client.WatchOption
	}{{w.since > 0, client.Since(w.since)}, {w.previous, client.WithPrevious()}, {w.noPuts, client.DeletesOnly()},
		{w.noDeletes, client.PutsOnly()}, {w.node != "", client.Node(w.node)}} {
		if candidate.asked {
			options = append(options, candidate.option)
		}
	}
	return options
}

func (w *watch) matches(e event) bool {
	return strings.HasPrefix(e.key, w.prefix) && (e.isDelete() && !w.noDeletes || !e.isDelete() && !w.noPuts)
}

// runWatch runs a random watch for a random time, and verifies its events.
func (l *Load) runWatch(r *round, c *client.Client) {
	w, length := l.randomWatch(r), r.duration(time.Second, watchTimeMax)
	l.withLock(func() { l.open[w] = struct{}{} })
	defer l.withLock(func() { delete(l.open, w) })

	ctx, cancel := context.WithCancel(l.running)
	var timer sync.WaitGroup
	// A stalled watch must not pass the check, so the watch is canceled only after it has caught up
	// with the changes that the watch on all keys has recorded.
	timer.Go(func() {
		defer cancel()
		select {
		case <-time.After(length):
		case <-l.working.Done():
		case <-ctx.Done():
		}
		for _, e := range slices.Backward(l.log.since(w.since)) {
			if w.matches(e) {
				pollUntil(ctx, func() bool { return w.reached.Load() >= e.revision })
				return
			}
		}
	})
	var ended error
	for b, err := range c.WatchBatches(ctx, []byte(w.prefix), w.options()...) {
		if err != nil {
			if ctx.Err() == nil {
				ended = err
			}
			break
		}
		w.batches = append(w.batches, batchOf(b))
		w.reached.Store(max(w.reached.Load(), b.Revision))
	}
	cancel()
	timer.Wait()
	if len(w.batches) == 0 && !isPermanent(ended) { // no node served the watch
		return
	}

	reached := w.reached.Load()
	if reached >= w.since && !pollUntil(l.running, func() bool { return l.log.revision() >= reached }) {
		return
	}
	err := w.verify(&l.log, ended)
	l.mu.Lock()
	defer l.mu.Unlock()
	counts := &l.report.Watches
	counts.Watchers++
	for _, b := range w.batches {
		counts.countBatch(b)
	}
	if err != nil {
		counts.addViolation(fmt.Errorf("%v %w", w, err))
	} else if errors.Is(ended, client.ErrCompacted) {
		counts.Compacted++
	}
}

// verify returns an error unless the watch delivered exactly the events of log that match it, in
// order. log must cover all revisions that the watch reached. ended is the error with which the
// watch failed, if any; a failure without a legitimate cause is an error too.
func (w *watch) verify(log *changeLog, ended error) error {
	complete := max(w.since, 1) - 1
	if w.since == 0 && len(w.batches) > 0 {
		first := w.batches[0]
		if complete = first.revision; len(first.events) > 0 {
			complete = first.events[0].revision - 1
		}
		if complete < w.known {
			return fmt.Errorf("began in the past, at revision %d", complete)
		}
	}
	rest := log.since(complete + 1)
	for _, b := range w.batches {
		if err := b.checkOrder(complete); err != nil {
			return err
		}
		var want []event
		for complete = max(complete, b.revision); len(rest) > 0 && rest[0].revision <= complete; rest = rest[1:] {
			if e := rest[0]; w.matches(e) {
				if !w.previous {
					e.previous = 0
				}
				want = append(want, e)
			}
		}
		if err := firstDifference(b.events, want); err != nil {
			return fmt.Errorf("%w, in the batch up to revision %d", err, b.revision)
		}
	}
	// A watch that is pinned to a node may fail when that node does.
	if ended != nil && !isCompacted(ended, complete+1) && (w.node == "" || isPermanent(ended)) {
		return fmt.Errorf("ended after revision %d: %w", complete, ended)
	}
	return nil
}

// isPermanent reports whether a watch was refused for a reason that no retry on any node can fix.
func isPermanent(err error) bool {
	var refused *client.RefusedError
	return errors.As(err, &refused) && refused.Cause == nil && refused.Reason.Next() == policy.Stop
}

// firstDifference returns an error that describes the first difference between got and want.
func firstDifference(got, want []event) error {
	for i, e := range want {
		switch {
		case i == len(got):
			return fmt.Errorf("missed %v", e)
		case got[i] == e:
		case got[i].String() == e.String():
			return fmt.Errorf("got %v with a wrong value, version or previous value", e)
		default:
			return fmt.Errorf("got %v instead of %v", got[i], e)
		}
	}
	if len(got) > len(want) {
		return fmt.Errorf("got %v as one event too many", got[len(want)])
	}
	return nil
}
