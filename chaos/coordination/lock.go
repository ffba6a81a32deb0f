package coordination

import (
	"cmp"
	"errors"
	"fmt"
	"hash/maphash"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/recipes"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	lockPrefix = ownPrefix + "lock/"
	// guardedSuffix is appended to a lock's name to form the key that the lock protects.
	guardedSuffix = "-guarded"
	lockTTL       = 2 * time.Second
	// staleWritesMax limits the writes that a lock's holder attempts after it has stopped renewing
	// its lease. That many writes take several times the lease's TTL.
	staleWritesMax = 100
)

// lockHold is one acquisition of a lock, with the writes made under it. fence is its fencing token.
type lockHold struct {
	lock, key           string
	fence               uint64
	requested, acquired time.Duration
	writes              []fencedWrite
	reliance
}

// fencedWrite is a put that is conditional on the client still holding the lock.
type fencedWrite struct {
	value          string // unique
	sent, answered time.Duration
	outcome        history.Outcome
	revision       uint64 // of the write, or at which it was rejected
}

// runLockHolder acquires a lock, does fenced writes, and releases the lock. Some holders instead
// stop their keep-alives and keep writing, like a process after a long pause, until the fence
// rejects a write.
func (l *Load) runLockHolder(r *round, c *client.Client) {
	ctx, holder, writes := l.working, c, 1+r.Below(4)
	stalls, findings := r.Below(8) == 0, &l.report.Locks.Findings
	if r.Below(16) == 0 { // on average these writes outlast the TTL, so the lock needs keep-alives
		writes = int(lockTTL/pollInterval) + 5
	}
	if stalls {
		var err error
		if holder, err = l.newClient(client.Config{Timeout: callTimeout}); err != nil {
			return
		}
	}
	h := lockHold{lock: fmt.Sprint(lockPrefix, r.worker%locks), requested: l.now()}
	held, err := recipes.Lock(ctx, holder, h.lock, recipes.Options{TTL: lockTTL})
	h.acquired = l.now()
	if stalls {
		_ = holder.Close() // stops the keep-alives without revoking the lease
		writes = staleWritesMax
	}
	if err != nil {
		l.noteError("locks", err)
		if ctx.Err() == nil && !isPermanent(err) { // see recipes.Lock
			l.withLock(func() { findings.addViolation(fmt.Errorf("a client gave up waiting for %s: %w", h.lock, err)) })
		}
		return
	}
	g := lockAcquired + goal(r.worker%locks)
	l.withLock(func() { l.reached[g] = max(l.reached[g], h.requested) })
	sample := func() {
		if !stalls {
			h.sample(l.now, held.Err)
		}
	}
	sample()
	h.key, h.fence = string(held.Key()), held.Revision()
	for i := range writes {
		w := fencedWrite{value: fmt.Sprintf("%d-%d-%d", r.worker, r.number, i), sent: l.now()}
		result, err := c.Txn().If(held.Holds()).
			Then(client.OpPut([]byte(h.lock+guardedSuffix), []byte(w.value))).Commit(ctx)
		w.answered = l.now()
		l.noteError("locks", err)
		switch {
		case errors.Is(err, client.ErrRefused):
			w.outcome = history.Refused
		case err != nil:
			w.outcome = history.Unknown
		case result.Succeeded:
			w.outcome, w.revision = history.Done, result.Revision
			l.withLock(func() { l.report.Locks.Accepted++ })
			l.reach(fenceAccepted)
		default:
			w.outcome, w.revision = history.ConditionFailed, result.Revision
			l.withLock(func() { l.report.Locks.Rejected++ })
		}
		h.writes = append(h.writes, w)
		sample()
		if w.outcome == history.ConditionFailed || !wait.For(ctx, r.duration(0, 2*pollInterval)) {
			break
		}
	}
	if !stalls && l.running.Err() == nil {
		sample()
		l.noteError("locks", held.Release()) // if this fails, the lock expires
		if held.Err() == nil {
			l.withLock(func() { findings.addViolation(fmt.Errorf("%v relies on it after Release", &h)) })
		}
	}
	l.withLock(func() { l.holds = append(l.holds, h) })
}

func (h *lockHold) String() string {
	return fmt.Sprintf("the holder of %s with fence %d", h.lock, h.fence)
}

// check verifies that each lock had one holder at a time, both as the holders saw it and as their
// fenced writes show. It records the violations in r.
func (r *Locks) check(holds []lockHold, log *changeLog) {
	r.Acquired = len(holds)
	r.addViolation(verifyFence(holds, log))
	// Clients get a lock in the order of their fences, each after the earlier ones have lost it.
	slices.SortStableFunc(holds, func(a, b lockHold) int { return cmp.Compare(a.fence, b.fence) })
	last := map[string]*lockHold{} // by lock: of the earlier holders, the one that held it last
	for i := range holds {
		h := &holds[i]
		before := last[h.lock]
		if before != nil && before.heldUntil() > h.acquired {
			r.addViolation(fmt.Errorf("%v got it at %.3f s, but the holder with fence %d still held it at %.3f s",
				h, h.acquired.Seconds(), before.fence, before.heldUntil().Seconds()))
		}
		if before == nil || h.heldUntil() > before.heldUntil() {
			last[h.lock] = h
		}
		r.addViolation(h.verify(log))
		if h.lost > 0 {
			r.countNotJudged("locks lost despite keep-alives")
		}
	}
}

// heldUntil returns the last time at which the holder relied on the lock, or provably held it.
func (h *lockHold) heldUntil() time.Duration {
	until := h.relied
	for _, w := range h.writes {
		if w.outcome == history.Done {
			until = max(until, w.sent)
		}
	}
	return until
}

// verify checks that the holder's key existed for as long as the holder relied on the lock, and
// that the lock was not reported lost without a cause. The holder is notified before its lock can
// expire (docs/locks.md), and no client here deletes another's key.
func (h *lockHold) verify(log *changeLog) error {
	if d, isDeleted := log.deleted[h.key]; isDeleted && d.seen < h.relied {
		return fmt.Errorf("%v relied on it at %.3f s, but its key was seen deleted at %.3f s",
			h, h.relied.Seconds(), d.seen.Seconds())
	}
	if h.lost > 0 && h.lost < earliestExpiry(h.requested, lockTTL) {
		return fmt.Errorf("%v requested it at %.3f s, and lost it at %.3f s",
			h, h.requested.Seconds(), h.lost.Seconds())
	}
	for _, w := range h.writes {
		switch {
		case w.outcome != history.ConditionFailed:
		case log.provesPresent(h.key, h.fence, w.revision):
			return fmt.Errorf("%v had a write rejected at revision %d, although its key existed", h, w.revision)
		case h.relied > 0 && h.relied >= w.answered:
			return fmt.Errorf("%v still relied on it after a write was rejected at revision %d", h, w.revision)
		}
	}
	return nil
}

// verifyFence reconstructs each lock's queue of waiters from the watched changes in log. A write
// that is conditional on holding the lock may succeed only while its client's key is first in the
// queue, and the log must agree with the outcome that the client saw.
func verifyFence(holds []lockHold, log *changeLog) error {
	type attempt struct {
		*lockHold
		fencedWrite
	}
	pending := map[uint64]attempt{} // by the hash of the value
	for i := range holds {
		for _, w := range holds[i].writes {
			pending[maphash.String(hashSeed, w.value)] = attempt{&holds[i], w}
		}
	}
	queues := map[string][]event{}
	for _, e := range log.events {
		if !strings.HasPrefix(e.key, lockPrefix) {
			continue
		}
		lock, guarded := strings.CutSuffix(e.key, guardedSuffix)
		if !guarded {
			if lock = path.Dir(e.key); e.isDelete() {
				queues[lock] = slices.DeleteFunc(queues[lock], func(q event) bool { return q.key == e.key })
			} else {
				queues[lock] = append(queues[lock], e)
			}
			continue
		}
		a, sent := pending[e.item.value]
		delete(pending, e.item.value)
		// A gap in the log may hide a waiter's delete, or the put of the holder's key.
		isBeforeGap := func(q event) bool { return !log.covers(q.revision, e.revision) }
		queues[lock] = slices.DeleteFunc(queues[lock], isBeforeGap)
		switch queue := queues[lock]; {
		case !sent || (a.outcome != history.Unknown && (a.outcome != history.Done || a.revision != e.revision)):
			return fmt.Errorf("%v passed the fence, but no client got that result", e)
		case !log.covers(a.fence, e.revision):
		case len(queue) == 0:
			return fmt.Errorf("%v passed with fence %d while the lock was free", e, a.fence)
		case queue[0].key != a.key || queue[0].revision != a.fence:
			return fmt.Errorf("%v passed with fence %d while the holder had fence %d", e, a.fence, queue[0].revision)
		}
	}
	for _, a := range pending {
		if a.outcome == history.Done && log.covers(a.revision, a.revision) {
			return fmt.Errorf("a write with fence %d was acknowledged at revision %d, and no watcher saw it",
				a.fence, a.revision)
		}
	}
	return nil
}
