package server

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/prometheus/client_golang/prometheus"
)

// unreadBytesMax is how much all clients of watches may leave unread together without a bound on time. Above it those lose their connection that have not
// taken a batch within Options.BodyTimeout. Each has one batch at most; everything else that it is behind by is in the store's history.
const unreadBytesMax = 64 << 20

// watches are those that clients have open on this server, whichever way they came.
type watches struct {
	s      *Server
	unread atomic.Int64 // bytes that were sent and have not been taken
	// silenceMax is watchSilenceMax, except in tests.
	silenceMax time.Duration

	mu   sync.Mutex
	open map[*watching]struct{}
	over bool // the server stops
}

// watching is a client's watch. One goroutine uses it, besides the accounts of watches.
type watching struct {
	s       *Server
	ctx     context.Context // ends with the client's, or for a *watchEnd as its cause
	end     context.CancelCauseFunc
	watcher Watcher

	caller   *access.Caller // nil: everybody may do everything; used under watches.mu
	key, to  []byte
	from     uint64        // as requested
	sent     atomic.Uint64 // all changes up to this revision were taken or are being sent
	isBehind atomic.Bool   // the client has not taken the last batch
}

// watchEnd is why a watch ends that its client would go on with.
type watchEnd struct{ why *failure }

func (e *watchEnd) Error() string { return e.why.title }

func (w *watches) begin(s *Server) {
	w.s, w.open, w.silenceMax = s, map[*watching]struct{}{}, watchSilenceMax
	if s.o.Access != nil {
		s.o.Access.OnLoad(w.review)
	}
}

// review ends the watches whose callers may not have them any more.
func (w *watches) review() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for one := range w.open {
		one.review()
	}
}

func (w *watching) review() {
	if w.caller == nil {
		return
	}
	if why := judgeRange(w.caller.Grant(), methodWatch, w.key, w.to); why != cluster.ReasonNone {
		w.end(&watchEnd{refusedBy(why).with("the access list has changed", facts{})})
	}
}

// stop ends all watches. Their clients continue on another node.
func (w *watches) stop() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.over = true
	for one := range w.open {
		one.end(&watchEnd{failStopping})
	}
}

// behind returns how many watches there are, and by how many revisions the one is behind whose client is the slowest to take what it was sent.
func (w *watches) behind() (open int, most uint64) {
	now := w.s.o.Backend.Machine().Revision()
	w.mu.Lock()
	defer w.mu.Unlock()
	for one := range w.open {
		if sent := one.sent.Load(); one.isBehind.Load() && sent < now {
			most = max(most, now-sent)
		}
	}
	return len(w.open), most
}

var (
	watchersMetric = prometheus.NewDesc("lockstep_watchers", "Open watches of clients.", nil, nil)
	watchLagMetric = prometheus.NewDesc("lockstep_watch_lag_revisions", "By how many revisions the slowest client of a watch is behind.", nil, nil)
)

// Describe implements prometheus.Collector.
func (w *watches) Describe(out chan<- *prometheus.Desc) {
	out <- watchersMetric
	out <- watchLagMetric
}

// Collect implements prometheus.Collector.
func (w *watches) Collect(out chan<- prometheus.Metric) {
	open, most := w.behind()
	out <- prometheus.MustNewConstMetric(watchersMetric, prometheus.GaugeValue, float64(open))
	out <- prometheus.MustNewConstMetric(watchLagMetric, prometheus.GaugeValue, float64(most))
}

// beginWatch begins a watch, and returns its first batch, which says where it begins. The caller closes it.
func (s *Server) beginWatch(ctx context.Context, caller *access.Caller, r watch.Request) (*watching, *watch.Batch, *failure) {
	if detail := s.entrance.InvalidRange(&kv.Range{Key: r.Key, End: r.End}); detail != "" {
		return nil, nil, failInvalid.with(detail, facts{})
	}
	if r.NoPuts && r.NoDeletes {
		return nil, nil, failInvalid.with("a watch without puts and deletes reports nothing", facts{})
	}
	w := &watching{s: s, caller: caller, key: r.Key, to: r.End, from: r.From}
	w.ctx, w.end = context.WithCancelCause(ctx)
	if r.From > 0 {
		w.sent.Store(r.From - 1)
	}
	s.watches.add(w)
	beginning, cancel := context.WithTimeout(w.ctx, s.timeout(ctx))
	defer cancel()
	var err error
	var first *watch.Batch
	if w.watcher, err = s.o.Backend.Watch(beginning, r); err == nil {
		first, err = w.watcher.Next(beginning)
	}
	if err != nil {
		f := w.failure(err)
		w.close()
		return nil, nil, f
	}
	return w, w.reached(first), nil
}

// reached lowers the progress of a watch that begins in the future to the store's revision. The
// hub reports the revision before the watch's first one, which is what etcd's API needs.
func (w *watching) reached(b *watch.Batch) *watch.Batch {
	if len(b.Changes) == 0 && b.Revision < w.from {
		b.Revision = min(b.Revision, w.s.o.Backend.Machine().Revision())
	}
	return b
}

// source identifies this node to the clients of watches; see watch.Source.
func (s *Server) source() string {
	members := s.o.Backend.Status().Membership
	m, _ := members.Find(s.node())
	return watch.Source{Node: m.ID, Instance: m.Instance}.String()
}

// add takes a watch into the list, and ends it at once if it came too late.
func (w *watches) add(one *watching) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.open[one] = struct{}{}
	if w.over {
		one.end(&watchEnd{failStopping})
	}
	one.review()
}

func (w *watching) close() {
	w.end(nil)
	if w.watcher != nil {
		w.watcher.Close()
	}
	w.s.watches.mu.Lock()
	defer w.s.watches.mu.Unlock()
	delete(w.s.watches.open, w)
}

// next waits for the next batch, once the client has taken the last one.
func (w *watching) next() (*watch.Batch, *failure) {
	w.isBehind.Store(false)
	batch, err := w.watcher.Next(w.ctx)
	if err != nil {
		return nil, w.failure(err)
	}
	return w.reached(batch), nil
}

// sending says that a batch is on its way to the client.
func (w *watching) sending(b *watch.Batch) {
	w.isBehind.Store(true)
	w.s.metrics.changes.Add(float64(len(b.Changes)))
	w.sent.Store(max(w.sent.Load(), b.Revision))
}

// failLeft stands for the end of a watch whose client is gone.
var failLeft = &failure{}

// failure is why a watch ended or was refused. After a temporary one it can be resumed elsewhere.
func (w *watching) failure(err error) *failure {
	next := w.sent.Load() + 1
	var known facts
	if next > 1 {
		known.ResumeRevision = &next
	}
	var end *watchEnd
	var compacted *kv.CompactedError
	var stopped *watch.StoppedError
	var rejected *cluster.Rejection
	var invalid *kv.InvalidError
	switch {
	case errors.As(context.Cause(w.ctx), &end):
		return end.why.with(end.why.detail, known)
	case w.ctx.Err() != nil:
		return failLeft
	case errors.As(err, &compacted):
		return failures[outcome.ReasonCompacted].with(fmt.Sprintf("the changes after revision %d are no longer there: read the keys at revision %d or later, and watch from the next one on",
			compacted.Requested, compacted.Oldest), facts{OldestRevision: &compacted.Oldest})
	case errors.As(err, &stopped):
		if stopped.From > 0 {
			known.ResumeRevision = &stopped.From
		}
		return failStopping.with("", known)
	case errors.As(err, &rejected):
		return refusedBy(rejected.Reason).with("", known)
	case errors.Is(err, watch.ErrFull):
		return failures[outcome.ReasonWatchersFull].with(err.Error(), known)
	case errors.Is(err, watch.ErrOtherCluster):
		return failures[outcome.ReasonOtherCluster].with(err.Error(), facts{})
	case errors.As(err, &invalid):
		return failInvalid.with(err.Error(), facts{})
	}
	return failNoLeader.with("", known) // the time to begin was over
}

// delivery is a large part of a watch that its client has not taken.
type delivery struct {
	watches *watches
	bytes   int64
	timer   *time.Timer
	over    atomic.Bool
}

// deliver begins a delivery. Each time that the bound has passed, cut is called if clients hold too much.
func (w *watches) deliver(bytes int, bound time.Duration, cut func()) *delivery {
	d := &delivery{watches: w, bytes: int64(bytes)}
	w.unread.Add(d.bytes)
	d.timer = time.AfterFunc(math.MaxInt64, func() {
		switch {
		case d.over.Load():
		case w.unread.Load() > unreadBytesMax:
			cut()
		default:
			d.timer.Reset(bound)
		}
	})
	d.timer.Reset(bound) // only now: the function uses the timer
	return d
}

func (d *delivery) done() {
	d.over.Store(true)
	d.timer.Stop()
	d.watches.unread.Add(-d.bytes)
}
