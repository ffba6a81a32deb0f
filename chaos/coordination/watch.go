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
	"github.com/lockstepdb/lockstep/internal/lib/wait"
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

// recordLog builds the change log from batches, the watch on all keys. If that watch is compacted
// or can't be opened, recordLog opens another. After a violation it stops the load.
func (l *Load) recordLog(c *client.Client, batches iter.Seq2[client.WatchBatch, error]) {
	defer l.stopRunning()
	counts := &l.report.Watches
	l.withLock(func() { counts.Watchers++ })
	for {
		if err := l.recordWatch(c, batches); err != nil {
			l.withLock(func() { counts.addViolation(fmt.Errorf("the watcher of all keys %w", err)) })
			return
		}
		if !wait.For(l.running, pollInterval) {
			return
		}
		batches = c.WatchBatches(l.running, nil, client.WithPrevious(), client.Since(l.log.revision()+1))
	}
}

// recordWatch adds the batches of one watch to the change log, and returns the first violation.
func (l *Load) recordWatch(c *client.Client, batches iter.Seq2[client.WatchBatch, error]) error {
	established := false
	for b, err := range joinBatches(batches) {
		switch {
		case err == nil:
			established = true
			l.withLock(func() { l.report.Watches.countBatch(b) })
			if err := l.log.add(b, l.now()); err != nil {
				return err
			}
		case l.running.Err() != nil:
		case errors.Is(err, client.ErrCompacted):
			oldest, err := verifyCompacted(err, l.log.revision()+1, l.readFloor(c))
			if err != nil {
				return err
			}
			l.log.skipTo(oldest)
			l.withLock(func() { l.report.Watches.countNotJudged("gaps in the watch of all keys") })
		case established || isPermanent(err):
			return fmt.Errorf("ended after revision %d: %w", l.log.revision(), err)
		}
	}
	return nil
}

// readFloor returns an upper bound on the oldest readable revision, according to linearizable
// reads. If they fail, it counts the compaction as not judged, and returns unknownRevision.
func (l *Load) readFloor(c *client.Client) uint64 {
	_, err := c.Range(l.running, []byte(probeKey), client.AtRevision(1))
	refused, _ := errors.AsType[*client.RefusedError](err)
	switch {
	case err == nil:
		return 1
	case errors.Is(err, client.ErrCompacted):
		return min(refused.OldestRevision, l.newestRevision(l.running, c))
	}
	l.withLock(func() { l.report.Watches.countNotJudged("claims of a compaction") })
	return unknownRevision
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

	// newest is the store's revision after a watch from the current revision was opened. floor is
	// the result of Load.readFloor after the watch failed as compacted.
	newest, floor uint64

	batches []batch
	reached atomic.Uint64 // the highest revision of the batches
}

func (w *watch) String() string {
	if w.since == 0 {
		return fmt.Sprintf("a watcher of %q that began after revision %d", w.prefix, w.known)
	}
	return fmt.Sprintf("a watcher of %q from revision %d", w.prefix, w.since)
}

// randomWatch returns a watch that, if it is served, reaches the goal g.
func (l *Load) randomWatch(r *round, g goal) *watch {
	w := &watch{
		prefix: pick(r, "hot-", "hot-00", "key-", "key-001", "pair-", ownPrefix), previous: r.Below(2) == 0,
		known: l.log.revision(),
	}
	if r.worker >= watchers/2 && r.Below(4) == 0 { // the other workers ensure the goals
		w.prefix = ""
	}
	switch g {
	case watchFromPast:
		w.since = w.known + 1 - min(w.known, uint64(1+r.Below(pick(r, 10, pastRevisionsMax))))
	case watchFromFuture:
		w.since = w.known + 1 + uint64(r.Below(futureRevisionsMax))
	}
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
	g := [...]goal{watchFromNow, watchFromPast, watchFromFuture}[r.worker%3]
	w, length := l.randomWatch(r, g), r.duration(time.Second, watchTimeMax)
	if g == watchFromPast && w.known == 0 {
		return
	}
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
	for b, err := range joinBatches(c.WatchBatches(ctx, []byte(w.prefix), w.options()...)) {
		if err != nil {
			if ctx.Err() == nil {
				ended = err
			}
			break
		}
		if len(w.batches) == 0 && w.prefix != "" {
			l.reach(g)
		}
		if len(w.batches) == 0 && g == watchFromNow {
			w.newest = l.newestRevision(l.running, c)
		}
		w.batches = append(w.batches, b)
		w.reached.Store(max(w.reached.Load(), b.revision))
	}
	cancel()
	timer.Wait()
	counts := &l.report.Watches
	if errors.Is(ended, client.ErrCompacted) {
		w.floor = l.readFloor(c)
	}
	if len(w.batches) == 0 && !isPermanent(ended) {
		l.withLock(func() { counts.countNotJudged("watches that no node served") })
		return
	}

	reached := w.reached.Load()
	if reached >= w.since && !pollUntil(l.running, func() bool { return l.log.revision() >= reached }) {
		l.withLock(func() { counts.countNotJudged("watches ahead of the watch of all keys") })
		return
	}
	err := w.verify(&l.log, ended)
	l.mu.Lock()
	defer l.mu.Unlock()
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
	complete := w.since - 1
	if w.since == 0 { // it needs no revision that existed before it was opened
		complete = w.known
	}
	if w.since == 0 && len(w.batches) > 0 {
		first := w.batches[0]
		if complete = first.revision; len(first.events) > 0 {
			complete = first.events[0].revision - 1
		}
		if complete < w.known {
			return fmt.Errorf("began in the past, at revision %d", complete)
		}
		if complete > w.newest {
			return fmt.Errorf("began after revision %d, but a later read found the store at %d", complete, w.newest)
		}
	}
	isInGap := func(e event) bool { return !log.covers(e.revision, e.revision) }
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
		if err := firstDifference(slices.DeleteFunc(slices.Clone(b.events), isInGap), want); err != nil {
			return fmt.Errorf("%w, in the batch up to revision %d", err, b.revision)
		}
	}
	if errors.Is(ended, client.ErrCompacted) {
		_, err := verifyCompacted(ended, complete+1, w.floor)
		return err
	}
	// A watch that is pinned to a node may fail when that node does.
	if ended != nil && (w.node == "" || isPermanent(ended)) {
		return fmt.Errorf("ended after revision %d: %w", complete, ended)
	}
	return nil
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
