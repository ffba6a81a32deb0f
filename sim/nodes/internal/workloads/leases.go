package workloads

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

const leasePrefix = tenantPrefix + "lease-"

// runLeases lets each program use one lease after another, with a random API for each call. In the
// end all of them must have expired.
func (c *Clients) runLeases(ctx context.Context) {
	c.inPrograms(func(_ int, p *program) {
		c.repeat(ctx, "leases", "a lease", time.Second, func() error { return c.useLease(p) })
	})
	kv := c.programs[0].http
	c.eventually("leases", "keys have not expired", func(ctx context.Context) error {
		r, err := kv.Transact(ctx, transaction(onPrefix(history.Get, leasePrefix)), 0)
		if err == nil && r.Transaction.Results[0].Count > 0 {
			err = errors.New(r.Transaction.Results[0].Pairs[0].Key)
		}
		return err
	})
}

// lease is what a client knows about its lease, which has one key.
type lease struct {
	c   *Clients
	id  uint64
	key string
	ttl time.Duration
	// safeUntil is the earliest time at which the lease may be gone. After dueAt it is due to
	// expire, unless the cluster has been without a leader.
	safeUntil, dueAt time.Time
	gone             bool
}

// useLease grants a lease, makes each kind of call on it, and revokes it or lets it expire. It
// continues after an error, and returns the last one.
func (c *Clients) useLease(p *program) (last error) {
	l := &lease{c: c, key: fmt.Sprintf("%s%x", leasePrefix, rand.Uint64()), ttl: 2 * time.Second}
	if err := l.call(p, "a grant", l.grant); err != nil || l.gone {
		return err
	}
	steps := []leaseStep{
		{"a keep-alive", l.renew}, {"a keep-alive", l.renew}, {"a read of its state", l.readState},
		{"a read of its key", l.readKey(p)},
	}
	if p.caller == Admin {
		steps = append(steps, leaseStep{"a list of leases", l.findInList})
	}
	rand.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	do := func(s leaseStep) {
		if err := l.call(p, s.name, s.do); err != nil {
			last = err
			c.checkError("a lease", err)
		}
	}
	for _, s := range steps {
		time.Sleep(logUniform(time.Millisecond, l.ttl/2))
		do(s)
	}
	if rand.N(2) == 0 {
		do(leaseStep{"a revocation", l.revoke})
	} else {
		// The last moment at which it must exist, and one at which it is usually gone.
		time.Sleep(time.Until(l.safeUntil) - rand.N(l.ttl/8))
		do(leaseStep{"a read of its key", l.readKey(p)})
		time.Sleep(time.Until(l.dueAt) + pick(0, answerMax))
	}
	do(pick(steps...))
	return last
}

// leaseStep is a kind of call. do reports whether the lease exists.
type leaseStep struct {
	name string
	do   func(context.Context, leaseAPI) (exists bool, err error)
}

// call makes a call on a random API, and checks its claim that the lease exists or does not.
func (l *lease) call(p *program, name string, do func(context.Context, leaseAPI) (bool, error)) error {
	api, exists, before, sent := p.anyLeaseAPI(), false, *l, time.Now()
	err := l.c.try(func(ctx context.Context) (err error) {
		exists, err = do(ctx, api)
		return err
	})
	name = fmt.Sprintf("%s through %T", name, api)
	if isLeaseNotFound(err) {
		exists = false
	} else if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	switch late := sent.Sub(before.dueAt); {
	case !exists && time.Now().Before(l.safeUntil):
		l.c.failf("leases", "%s finds no lease of %s, %v before it may expire", name, l.key, time.Until(l.safeUntil))
	case exists && l.gone:
		l.c.failf("leases", "%s finds the lease of %s after its end", name, l.key)
	case exists && l.c.strict.Load() && before.id != 0 && late >= answerMax:
		l.c.missf("leases", "%s finds the lease of %s, %v after its TTL", name, l.key, late)
	}
	l.gone = l.gone || !exists
	return nil
}

// extend makes a call that starts the TTL again. By docs/concepts.md, the TTL counts from when the
// call was sent.
func (l *lease) extend(call func() error) (bool, error) {
	safeUntil := time.Now().Add(l.ttl - l.ttl/policy.LeaseDrift)
	err := call()
	if err == nil || l.safeUntil.IsZero() {
		l.safeUntil = safeUntil
	}
	l.dueAt = time.Now().Add(l.ttl)
	return true, err
}

func (l *lease) grant(ctx context.Context, api leaseAPI) (bool, error) {
	return l.extend(func() (err error) {
		l.id, err = api.putWithTTL(ctx, l.key, l.ttl)
		return err
	})
}

func (l *lease) renew(ctx context.Context, api leaseAPI) (bool, error) {
	return l.extend(func() error {
		ttl, err := api.renew(ctx, l.id)
		if err == nil && ttl != l.ttl {
			return wrongAnswer{fmt.Errorf("a lease of %v is renewed for %v", l.ttl, ttl)}
		}
		return err
	})
}

func (l *lease) readState(ctx context.Context, api leaseAPI) (bool, error) {
	s, err := api.leaseState(ctx, l.id)
	if err != nil || len(s.Keys) == 0 { // a lease that is being revoked has lost its key
		return false, err
	}
	if s.ID != l.id || s.TTL != l.ttl || s.Left > l.ttl || s.Left < time.Until(l.safeUntil) ||
		len(s.Keys) > 1 || string(s.Keys[0]) != l.key {
		err = wrongAnswer{fmt.Errorf("lease %d of %v, with %s and at least %v left, is %+v",
			l.id, l.ttl, l.key, time.Until(l.safeUntil), s)}
	}
	return true, err
}

func (l *lease) findInList(ctx context.Context, api leaseAPI) (bool, error) {
	all, err := api.listLeases(ctx)
	return slices.Contains(all, l.id), err
}

func (l *lease) readKey(p *program) func(context.Context, leaseAPI) (bool, error) {
	return func(ctx context.Context, _ leaseAPI) (bool, error) {
		item, err := p.native.Get(ctx, []byte(l.key))
		if item.Found && item.Lease != l.id {
			err = wrongAnswer{fmt.Errorf("%s has lease %d instead of %d", l.key, item.Lease, l.id)}
		}
		return item.Found, err
	}
}

// revoke may end the lease even if it fails. But its first attempt must find a lease that is safe.
func (l *lease) revoke(ctx context.Context, api leaseAPI) (bool, error) {
	err := api.revoke(ctx, l.id)
	if !isLeaseNotFound(err) {
		l.safeUntil = time.Now()
	}
	return false, err
}
