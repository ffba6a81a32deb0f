package recipes

import (
	"cmp"
	"context"
	"errors"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/portable"
)

// waiter is the state of one call of Lock, over all its attempts.
type waiter struct {
	client  *client.Client
	name    string
	options Options

	entry   *queueEntry // nil until the first lease is granted
	queued  bool        // the entry is believed to be in the queue
	waited  bool        // Options.Waiting was called
	failure error       // why the last attempt failed; nil while the client waits in the queue
}

// wait blocks until the client's key is first in the lock's queue, and then returns nil. After an
// error it can be called again, and keeps the client's place if that key still exists.
func (w *waiter) wait(parent context.Context) error {
	l, err := w.enter(parent)
	if err != nil {
		return err
	}
	p := w.entry
	ctx, cancel := p.lease.Context(parent)
	defer cancel()
	for {
		before, err := p.predecessor(l)
		if err != nil {
			return err
		}
		if before == nil {
			return p.lease.Err()
		}
		err = w.reportWaiting(ctx)
		if err == nil {
			err = p.waitFor(ctx, before.Key, l.revision)
		}
		if err == nil {
			l, err = p.readQueue(ctx)
		}
		if err != nil {
			return cmp.Or(p.lease.Err(), err)
		}
	}
}

// enter returns a snapshot of the lock's queue. If the client is not known to be in the queue, it
// first joins at the end, with a new lease.
func (w *waiter) enter(ctx context.Context) (l queueSnapshot, err error) {
	if w.queued {
		if err := w.entry.lease.Err(); err != nil {
			return l, err
		}
		return w.entry.readQueue(ctx)
	}
	if w.entry != nil {
		// The client's earlier key is removed from the queue, by revoking its lease, before a new
		// one is put. No lease expires while the cluster has no leader, so that key may still
		// exist.
		if err := w.entry.lease.Revoke(ctx); err != nil {
			return l, err
		}
	}
	if w.entry, err = newQueueEntry(ctx, w.client, w.name, w.options); err != nil {
		return l, err
	}
	l, err = w.entry.join(ctx, w.options.Value)
	w.queued = err == nil
	return l, err
}

// reportWaiting tells the caller of Lock that the client is waiting in the queue. It calls
// Options.Retrying with nil if the last attempt had failed, and Options.Waiting with the lock's
// holder the first time only.
func (w *waiter) reportWaiting(ctx context.Context) error {
	if w.waited {
		w.setFailure(nil)
		return nil
	}
	holder, err := Leader(ctx, w.client, w.name)
	if err != nil {
		return err
	}
	w.waited = true
	w.setFailure(nil)
	if w.options.Waiting != nil {
		w.options.Waiting(holder)
	}
	return nil
}

// setFailure records why the last attempt failed, or nil if the client is waiting in the queue
// again, and reports that to Options.Retrying.
func (w *waiter) setFailure(err error) {
	if w.options.Retrying != nil && (err != nil || w.failure != nil) {
		w.options.Retrying(err)
	}
	w.failure = err
	w.queued = w.queued && !errors.Is(err, client.ErrLeaseLost)
}

// giveUp leaves the queue, and returns why the client did not get the lock. last is the error of
// the attempt that was interrupted.
func (w *waiter) giveUp(last error) error {
	var unavailable error
	if w.entry != nil {
		// The client may have been waiting in a watch, which reports no error during an outage.
		// Revoking the lease is then the first request to fail, and its error is the reason to
		// report.
		unavailable = w.entry.abandon()
	}
	switch {
	case w.failure != nil && !errors.Is(w.failure, client.ErrLeaseLost):
		return w.failure
	case unavailable != nil:
		return unavailable
	case w.waited:
		return w.currentHolder()
	}
	return last
}

// currentHolder returns a *HeldError with the current holder, which may have changed since the
// client began to wait.
func (w *waiter) currentHolder() error {
	ctx, cancel := portable.New(w.client).WithTimeout(context.Background(), abandonTimeout)
	defer cancel()
	holder, _ := Leader(ctx, w.client, w.name) // without a holder the error says "another client"
	return &HeldError{w.name, holder}
}
