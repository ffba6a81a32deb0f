package client

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/boottime"
)

const (
	// keepInterval is the time between two rounds of keep-alives, unless a TTL is very short: what falls due within it goes together.
	keepInterval = 40 * time.Millisecond
	// keepRoundLeases is how many leases stay together in a round.
	keepRoundLeases = 2048
	// suspendInterval is how long a timer may take to notice that the machine was suspended.
	suspendInterval = 250 * time.Millisecond
	// keepRest is the part of a TTL that passes before leases are renewed again whose last keep-alive failed for good.
	keepRest = 10
	// keepSpread is the part of a TTL by which a keep-alive may be early, so that a large round becomes several.
	keepSpread = 6
)

// keeper renews a client's leases, and says which are lost. It runs while there are leases that are not.
type keeper struct {
	client *Client
	clock  func() int64 // counts suspend

	mu      sync.Mutex
	agenda  agenda // all leases that are not lost
	alarm   int64  // when run looks next
	running bool
	changed chan struct{} // has room for one
}

func (k *keeper) begin(c *Client) {
	k.client, k.clock = c, c.config.clock
	k.changed = make(chan struct{}, 1)
}

// now is in nanoseconds from any origin.
func (k *keeper) now() int64 { return k.clock() }

// clockWithSuspend is the machine's, or Go's if the system refuses it.
func clockWithSuspend() func() int64 {
	origin := time.Now()
	if _, err := boottime.Nanos(); err != nil {
		return func() int64 { return int64(time.Since(origin)) }
	}
	return func() int64 {
		now, _ := boottime.Nanos() // it worked before
		return now
	}
}

func (k *keeper) add(l *Lease) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.schedule(l)
	k.wake()
}

func (k *keeper) keep(l *Lease) {
	k.mu.Lock()
	defer k.mu.Unlock()
	l.keep = true
	k.schedule(l)
	k.wake()
}

// schedule notes when a lease is to be renewed, or else lost. Under mu.
func (k *keeper) schedule(l *Lease) {
	if l.ended {
		return
	}
	at := l.rule.LostAt()
	if l.keep && !l.asked {
		due, step := max(l.rule.RenewAt()-int64(l.early), l.rest), int64(min(keepInterval, l.ttl/keepRest+1))
		at = min(at, due-due%step+step)
	}
	k.agenda.set(l, at)
}

// wake has run look again if it would be too late, and starts it if need be. Under mu.
func (k *keeper) wake() {
	switch l, at := k.agenda.first(); {
	case l == nil:
	case !k.running:
		if k.running = k.client.spawn(k.run); !k.running {
			k.loseAll()
		}
	case at < k.alarm:
		select {
		case k.changed <- struct{}{}:
		default:
		}
	}
}

// end ends a lease for its holder.
func (k *keeper) end(l *Lease, reason error) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.lose(l, reason)
}

// lose is end. Under mu.
func (k *keeper) lose(l *Lease, reason error) {
	if l.ended {
		return
	}
	l.ended, l.reason = true, reason
	k.agenda.remove(l)
	close(l.lost)
}

func (k *keeper) left(l *Lease) time.Duration {
	now := k.now()
	k.mu.Lock()
	defer k.mu.Unlock()
	if l.ended {
		return 0
	}
	return max(0, time.Duration(l.rule.LostAt()-now))
}

func (k *keeper) err(l *Lease) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	if !l.ended {
		return nil
	}
	return fmt.Errorf("%w: %w", ErrLeaseLost, l.reason)
}

// run ends leases in time, and renews them. It returns when there are none, or when the client is closed.
func (k *keeper) run() {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-timer.C:
		case <-k.changed:
		case <-k.client.closing:
			k.mu.Lock()
			defer k.mu.Unlock()
			k.running = false
			k.loseAll()
			return
		}
		due, wait, more := k.look(k.now())
		if !more {
			return
		}
		if len(due) > 0 {
			k.client.running.Go(func() { k.round(due) })
		}
		timer.Reset(wait)
	}
}

// look returns the leases to renew now, and for how long there is nothing else to do. more: there are leases.
func (k *keeper) look(now int64) (due []*Lease, wait time.Duration, more bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	l, at := k.agenda.first()
	for ; l != nil && at <= now; l, at = k.agenda.first() {
		if now >= l.rule.LostAt() {
			k.lose(l, l.whyLost())
			continue
		}
		// All that fell due during an outage would stay one round permanently, and delay other requests each time.
		l.early = min(time.Duration(len(due)/keepRoundLeases)*keepInterval, l.ttl/keepSpread)
		l.asked = true
		k.schedule(l)
		due = append(due, l)
	}
	k.running, k.alarm = l != nil, min(at, now+int64(suspendInterval))
	return due, time.Duration(k.alarm - now), k.running
}

func (l *Lease) whyLost() error {
	switch {
	case l.reason != nil:
		return fmt.Errorf("no keep-alive was acknowledged in time: %w", l.reason)
	case l.keep:
		return errors.New("no keep-alive was acknowledged in time")
	}
	return errors.New("its time has passed")
}

// loseAll ends the leases of a client that is closed, which renews nothing. In the store they last until their time has passed. Under mu.
func (k *keeper) loseAll() {
	for l, _ := k.agenda.first(); l != nil; l, _ = k.agenda.first() {
		k.lose(l, errors.New("the client was closed"))
	}
}

// round renews leases together, for as long as one of them can be saved.
func (k *keeper) round(due []*Lease) {
	ids, first, last := make([]uint64, len(due)), int64(math.MaxInt64), int64(0)
	k.mu.Lock()
	for i, l := range due {
		ids[i], first, last = l.id, min(first, l.rule.LostAt()), max(last, l.rule.LostAt())
	}
	k.mu.Unlock()
	ctx, cancel := context.WithTimeout(k.client.context, time.Duration(last-k.now()))
	defer cancel()
	err := k.client.renew(ctx, ids, time.Duration(first-k.now()), func(sent int64, node string, results []result) {
		k.mu.Lock()
		defer k.mu.Unlock()
		now := k.now()
		for i := range results {
			r := &results[i]
			l := due[r.id]
			due[r.id] = nil
			if err := r.keepAliveError(node); err != nil {
				k.lose(l, err)
			} else if !l.ended {
				l.asked, l.reason = false, nil
				l.rule.Renewed(now, sent, int64(r.ttlMillis)*int64(time.Millisecond))
				k.schedule(l)
			}
		}
		k.wake()
	})
	k.mu.Lock()
	defer k.mu.Unlock()
	now := k.now()
	for _, l := range due {
		if l != nil && !l.ended {
			l.asked, l.rest, l.reason = false, now+int64(l.ttl/keepRest), err
			k.schedule(l)
		}
	}
	k.wake()
}
