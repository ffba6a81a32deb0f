package coordination

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	// ttlMax is shorter than the long pauses of package faults.
	ttlMin, ttlMax = time.Second, 4 * time.Second
	// expirySlack is how long after its TTL a lease may still exist.
	expirySlack = time.Second
)

// lease is what the holder of a lease did and saw. Times that are 0 did not come.
type lease struct {
	id     uint64
	ttl    time.Duration
	prefix string // of its two keys; empty: their put was not acknowledged

	sent, acked time.Duration // of the last acknowledged keep-alive, or of the grant
	keepAlives  int
	unanswered  int // keep-alives that may take effect at any later time

	revoking, revoked time.Duration // the revoke was sent, and acknowledged
	present           time.Duration // the last read that found a key was sent
	gone              time.Duration // the first response that showed its end arrived
}

func (s *lease) expired() bool { return s.gone > 0 && s.revoking == 0 }

func leaseNotFound(err error) bool {
	var refused *client.RefusedError
	return errors.As(err, &refused) && refused.Reason == policy.ReasonLeaseNotFound
}

// runLease takes a lease with two keys, keeps it alive for a while, revokes or abandons it, and waits for its end. Keep-alives go through a client that
// makes one attempt only, so that each one that is sent is known.
func (l *Load) runLease(r *round, c, once *client.Client) {
	ctx := l.working
	ttl, keepAlives, revoke := r.duration(ttlMin, ttlMax), pick(r, 0, 1, 3, 10), r.Below(5) == 0
	if r.worker == 0 { // the shortest run sees one expire
		ttl, keepAlives, revoke = ttlMin, 0, false
	}
	s := lease{sent: l.now()}
	granted, err := c.Grant(ctx, ttl)
	if err != nil {
		return
	}
	s.id, s.ttl, s.acked = granted.ID(), granted.TTL(), l.now()
	defer l.locked(func() { l.leases = append(l.leases, s) })

	prefix, with := fmt.Sprintf("%slease/%d-%d/", ownPrefix, r.worker, r.number), client.WithLease(s.id)
	if _, err := c.Txn().Then(client.OpPut([]byte(prefix+"a"), nil, with), client.OpPut([]byte(prefix+"b"), nil, with)).Commit(ctx); err != nil {
		if leaseNotFound(err) {
			s.gone = l.now()
		}
		return
	}
	s.prefix = prefix

	for ; keepAlives > 0 && s.gone == 0 && wait.For(ctx, r.duration(0, pick(r, ttl/3, ttl/3, ttl))); keepAlives-- {
		sent := l.now()
		switch _, err := once.Renew(ctx, s.id); {
		case err == nil:
			s.sent, s.acked, s.keepAlives = sent, l.now(), s.keepAlives+1
		case leaseNotFound(err):
			s.gone = l.now()
		case !errors.Is(err, client.ErrRefused):
			s.unanswered++
		}
	}
	if revoke && s.gone == 0 {
		if s.revoking = l.now(); c.Revoke(ctx, s.id) == nil {
			s.revoked = l.now()
		}
	} else if s.gone == 0 {
		wait.For(ctx, s.sent+s.ttl-l.now()) // the change log shows an end before that
	}
	until(ctx, func() bool {
		sent := l.now()
		page, err := c.Range(ctx, []byte(prefix))
		switch {
		case err != nil:
			return false
		case len(page.Items) > 0:
			s.present = sent
			return false
		}
		s.gone = cmp.Or(s.gone, l.now())
		return true
	})
}

func (r *Leases) check(all []lease, deleted map[string]deletion, up uptime) {
	for i := range all {
		s := &all[i]
		r.Granted++
		r.KeepAlives += s.keepAlives
		if s.expired() {
			r.Expired++
		} else if s.revoked > 0 {
			r.Revoked++
		}
		if err := s.verify(deleted, up); err != nil {
			r.add(fmt.Errorf("lease %d with a TTL of %v %w", s.id, s.ttl, err))
		}
	}
}

func (s *lease) verify(deleted map[string]deletion, up uptime) error {
	a, b := deleted[s.prefix+"a"], deleted[s.prefix+"b"]
	if a.revision != b.revision {
		return fmt.Errorf("lost only one of its keys at revision %d", cmp.Or(min(a.revision, b.revision), max(a.revision, b.revision)))
	}
	ended := time.Duration(0) // by then at the latest
	for _, at := range []time.Duration{s.gone, s.revoked, a.seen} {
		if at > 0 && (ended == 0 || at < ended) {
			ended = at
		}
	}
	switch {
	case ended > 0 && ended < s.sent+s.ttl-s.ttl/policy.LeaseDrift && (s.revoking == 0 || ended < s.revoking):
		return fmt.Errorf("ended early: its last acknowledged grant or keep-alive was sent at %.3f s, and it was gone at %.3f s", s.sent.Seconds(), ended.Seconds())
	case ended > 0 && s.present > ended:
		return fmt.Errorf("had ended at %.3f s, and its keys were read at %.3f s", ended.Seconds(), s.present.Seconds())
	}
	if counted := up.between(s.acked, s.present); counted > time.Duration(1+s.unanswered)*s.ttl+expirySlack {
		return fmt.Errorf("ended late: last renewed at %.3f s, it had keys at %.3f s, after leaders had served for %.3f s", s.acked.Seconds(), s.present.Seconds(), counted.Seconds())
	}
	return nil
}
