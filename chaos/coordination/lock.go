package coordination

import (
	"context"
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
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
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
	worker              int
	lock, key           string
	fence               uint64
	requested, acquired time.Duration
	writes              []fencedWrite
}

// fencedWrite is a put that is conditional on the client still holding the lock.
type fencedWrite struct {
	value    string // unique
	sent     time.Duration
	outcome  history.Outcome
	revision uint64
}

// runLockHolder acquires a lock, does fenced writes, and releases the lock. Some holders instead
// stop their keep-alives and keep writing, like a process after a long pause, until the fence
// rejects a write.
func (l *Load) runLockHolder(r *round, c *client.Client) {
	ctx, holder, writes := l.working, c, 1+r.Below(4)
	stalls := r.Below(8) == 0
	if stalls {
		var err error
		if holder, err = l.newClient(client.Config{Timeout: callTimeout}); err != nil {
			return
		}
	}
	h := lockHold{worker: r.worker, lock: fmt.Sprint(lockPrefix, r.worker%locks), requested: l.now()}
	held, err := recipes.Lock(ctx, holder, h.lock, recipes.Options{TTL: lockTTL})
	h.acquired = l.now()
	if stalls {
		_ = holder.Close() // stops the keep-alives without revoking the lease
		writes = staleWritesMax
	}
	if err != nil {
		return
	}
	l.withLock(func() { l.lastAcquireRequest[r.worker%locks] = max(l.lastAcquireRequest[r.worker%locks], h.requested) })
	h.key, h.fence = string(held.Key()), held.Revision()
	for i := range writes {
		w := fencedWrite{value: fmt.Sprintf("%d-%d-%d", r.worker, r.number, i), sent: l.now()}
		result, err := c.Txn().If(held.Holds()).
			Then(client.OpPut([]byte(h.lock+guardedSuffix), []byte(w.value))).Commit(ctx)
		switch {
		case errors.Is(err, client.ErrRefused):
			w.outcome = history.Refused
		case err != nil:
			w.outcome = history.Unknown
		case result.Succeeded:
			w.outcome, w.revision = history.Done, result.Revision
			l.withLock(func() { l.report.Locks.Accepted++ })
		default:
			w.outcome = history.ConditionFailed
			l.withLock(func() { l.report.Locks.Rejected++ })
		}
		h.writes = append(h.writes, w)
		if w.outcome == history.ConditionFailed || !wait.For(ctx, r.duration(0, 2*pollInterval)) {
			break
		}
	}
	if !stalls && l.running.Err() == nil {
		_ = held.Release() // if this fails, the lease's expiry releases the lock
	}
	l.withLock(func() { l.holds = append(l.holds, h) })
}

// locksAreLive reports whether each lock was acquired by a client that requested it after the
// cluster had healed.
func (l *Load) locksAreLive() bool { return slices.Min(l.lastAcquireRequest[:]) > l.healed }

// check verifies that each write that was conditional on holding a lock succeeded only while its
// client held the lock, and that the acquisitions and releases are linearizable. It records the
// violations in r.
func (r *Locks) check(holds []lockHold, log *changeLog) {
	r.Acquired = len(holds)
	r.addViolation(verifyFence(holds, log))
	for _, k := range linearizability.Check(context.Background(), lockHistory(holds, log.deleted),
		linearizability.Options{}).Keys {
		if k.Contradiction != nil {
			r.addViolation(errors.New(k.Contradiction.Sentence))
		}
		r.requireEvidence(k.Verdict == verdict.Linearizable, "the check of the lock model is undecided: "+k.Reason)
	}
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
		switch queue := queues[lock]; {
		case !sent || a.outcome != history.Unknown && a.revision != e.revision:
			return fmt.Errorf("%v passed the fence, but no client got that result", e)
		case len(queue) == 0:
			return fmt.Errorf("%v passed with fence %d while the lock was free", e, a.fence)
		case queue[0].key != a.key || queue[0].revision != a.fence:
			return fmt.Errorf("%v passed with fence %d while the holder had fence %d", e, a.fence, queue[0].revision)
		}
	}
	for _, a := range pending {
		if a.outcome == history.Done && a.revision <= log.complete {
			return fmt.Errorf("a write with fence %d was acknowledged at revision %d, and no watcher saw it",
				a.fence, a.revision)
		}
	}
	return nil
}

// lockHistory builds a history for the checker's lock model. A lock that is lost through lease
// expiry has no release call. So every release is given the interval in which the lock was provably
// released: after the holder's last successful write was sent, and before the delete of its key was
// seen.
func lockHistory(holds []lockHold, deleted map[string]deletion) *history.History {
	all := &history.History{}
	for _, h := range holds {
		release := history.Operation{
			Client: int32(h.worker), Kind: history.Release, Key: h.lock, Value: history.Of(h.key),
			Invoke: int64(h.requested), Return: history.Forever,
		}
		acquire := release
		acquire.Kind, acquire.Outcome, acquire.Revision, acquire.Return =
			history.Acquire, history.Done, h.fence, int64(h.acquired)
		for _, w := range h.writes {
			if w.outcome == history.Done {
				release.Invoke = int64(w.sent)
			}
		}
		if d, seen := deleted[h.key]; seen {
			release.Outcome, release.Return = history.Done, max(release.Invoke, int64(d.seen))
		}
		all.Operations = append(all.Operations, acquire, release)
	}
	all.Sort()
	return all
}
