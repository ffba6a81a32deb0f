package coordination

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/internal/lib/boottime"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/sim/plan"
)

const (
	// So many clients of each sort work at once.
	watchers       = 6
	leaseHolders   = 6
	locks          = 2
	clientsPerLock = 3

	// callTimeout bounds one call of a client, openTimeout the start of the change log.
	callTimeout = 3 * time.Second
	openTimeout = time.Minute
	// pollPause is the time between two looks at something that is waited for, and between two attempts.
	pollPause = 100 * time.Millisecond
)

// Options of Start.
type Options struct {
	// Addresses are the gRPC addresses of a cluster that was never written to.
	Addresses []string
	Seed      uint64
	// EtcdAPI says that the other clients use etcd's API, whose revisions are higher by one. Only watchers run then: etcd's history format allows no
	// revision that its clients did not make.
	EtcdAPI bool
}

// Load is the watchers, lease holders and lock holders at work.
type Load struct {
	o       Options
	now     func() time.Duration
	log     changeLog
	clients []*client.Client

	// Rounds begin until working ends. Watchers may catch up until running ends, which it also does with the change log.
	working, running         context.Context
	stopWorking, stopRunning context.CancelFunc
	workers, logger          sync.WaitGroup

	mu     sync.Mutex
	report Report
	probes []probe
	leases []lease
	holds  []hold
	open   map[*watch]struct{} // watchers that are not verified yet
	final  bool                // the log has every acknowledged write

	healed time.Duration        // when Finish began
	served [locks]time.Duration // by lock: when the latest request that got it was made
}

// Start returns once the change log is being recorded. The load ends with Finish.
func Start(ctx context.Context, o Options) (*Load, error) {
	l := &Load{o: o, now: newClock(), log: changeLog{deleted: map[string]deletion{}}, open: map[*watch]struct{}{}}
	l.running, l.stopRunning = context.WithCancel(ctx)
	l.working, l.stopWorking = context.WithCancel(l.running)
	for _, config := range []client.Config{{Timeout: openTimeout}, {Timeout: callTimeout}, {Timeout: callTimeout}, {Timeout: callTimeout, AttemptsMax: 1}} {
		config.Addresses = o.Addresses
		c, err := client.New(config)
		if err != nil {
			l.stop()
			return nil, err
		}
		l.clients = append(l.clients, c)
	}
	logging, watching, retrying, once := l.clients[0], l.clients[1], l.clients[2], l.clients[3]
	batches := logging.WatchBatches(l.running, nil, client.WithPrevious())
	l.logger.Go(func() { l.recordLog(batches) })
	l.repeat("watcher", watchers, func(r *round) { l.runWatch(r, watching) })
	if o.EtcdAPI {
		return l, nil
	}
	l.workers.Go(func() { l.probeLeaders(retrying) })
	l.repeat("lease", leaseHolders, func(r *round) { l.runLease(r, retrying, once) })
	l.repeat("lock", locks*clientsPerLock, func(r *round) { l.runHold(r, retrying) })
	return l, nil
}

// newClock counts the time in which the machine is suspended, as leases do.
func newClock() func() time.Duration {
	origin, err := boottime.Nanos()
	if began := time.Now(); err != nil {
		return func() time.Duration { return time.Since(began) }
	}
	return func() time.Duration {
		now, _ := boottime.Nanos() // it worked before
		return time.Duration(now - origin)
	}
}

// round is one watch, lease or lock of a worker.
type round struct {
	*plan.Stream
	worker, number int
}

func (r *round) duration(least, most time.Duration) time.Duration {
	return time.Duration(r.Between(int64(least), int64(most)))
}

func pick[T any](r *round, of ...T) T { return of[r.Below(len(of))] }

// repeat starts workers that do one round after the other.
func (l *Load) repeat(name string, workers int, do func(*round)) {
	for i := range workers {
		l.workers.Go(func() {
			for r := (&round{Stream: plan.NewStream(l.o.Seed, name, uint64(i)), worker: i}); wait.For(l.working, pollPause); r.number++ {
				do(r)
			}
		})
	}
}

func (l *Load) locked(f func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	f()
}

// until waits for a condition; false: ctx ended first.
func until(ctx context.Context, holds func() bool) bool {
	for !holds() {
		if !wait.For(ctx, pollPause) {
			return false
		}
	}
	return true
}

// Finish ends the load, once the cluster is healed and the other clients have stopped. It gives a short run the time to see a lease expire and each lock
// taken anew, and watchers the time to catch up, each up to timeout.
func (l *Load) Finish(timeout time.Duration) {
	defer l.stop()
	l.locked(func() { l.healed = l.now() })
	ctx, cancel := context.WithTimeout(l.running, timeout)
	defer cancel()
	until(ctx, func() bool {
		l.mu.Lock()
		defer l.mu.Unlock()
		return l.o.EtcdAPI || l.report.Locks.Accepted > 0 && l.locksLive() && slices.ContainsFunc(l.leases, func(s lease) bool { return s.expired() })
	})
	l.stopWorking()

	ctx, cancel = context.WithTimeout(l.running, timeout)
	defer cancel()
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		l.workers.Wait()
	}()
	select {
	case <-stopped:
	case <-ctx.Done():
	}
	var last client.Item
	read := until(ctx, func() bool {
		var err error
		last, err = l.clients[0].Get(ctx, []byte(probeKey))
		return err == nil
	})
	final := read && until(ctx, func() bool { return l.log.revision() >= last.Revision })

	l.mu.Lock()
	defer l.mu.Unlock()
	if l.final = final; final || !errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return
	}
	for w := range l.open {
		l.report.Watches.add(fmt.Errorf("%v is still at revision %d and the watcher of all keys at %d, %v after the load", w, w.reached.Load(), l.log.revision(), timeout))
	}
	if read {
		l.report.Watches.add(fmt.Errorf("the watcher of all keys is still at revision %d of %d, %v after the load", l.log.revision(), last.Revision, timeout))
	}
}

func (l *Load) stop() {
	l.stopRunning()
	l.workers.Wait()
	l.logger.Wait()
	for _, c := range l.clients {
		_ = c.Close() // all results are recorded
	}
}

// Check verifies what was recorded, after Finish. It also returns the revisions at which writes of unknown outcome took effect, as
// linearizability.Options.Guess takes them.
func (l *Load) Check(h *history.History) (Report, map[int]uint64) {
	r := l.report
	offset := uint64(0)
	if l.o.EtcdAPI {
		offset = 1
	}
	p := newReplay(h, l.log.events, offset)
	err := p.run(l.final)
	if err == nil && h.Origin.Revisions == history.Contract {
		err = p.checkResults()
		r.Watches.Mismatch = err != nil
	}
	r.Watches.add(err)
	r.Watches.Writes = p.compared
	r.Leases.check(l.leases, l.log.deleted, uptimeOf(l.probes))
	r.Locks.check(l.holds, &l.log)

	all := []*Findings{&r.Watches.Findings, &r.Leases.Findings, &r.Locks.Findings}
	for _, f := range all {
		f.require(l.final, "the watcher of all keys did not reach the end of the run")
	}
	r.Watches.require(r.Watches.Writes > 0, "no recorded write was watched")
	r.Leases.require(r.Leases.Expired > 0, "no lease expired")
	r.Locks.require(r.Locks.Accepted > 0, "no holder of a lock wrote")
	r.Locks.require(l.locksLive(), "a lock could not be taken after healing: it is stuck, or the machine is too busy")
	for _, f := range all {
		f.conclude()
	}
	if l.o.EtcdAPI {
		skipped := Skipped("their writes would be missing in the history in etcd's format")
		r.Leases, r.Locks = skipped.Leases, skipped.Locks
	}
	return r, p.guess
}
