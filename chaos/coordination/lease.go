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
	// ttlMin and ttlMax bound the TTL of the leases. ttlMax is shorter than a faults.LongPause, so
	// that such a pause outlasts every lease.
	ttlMin, ttlMax = time.Second, 4 * time.Second
	// expirySlack is how long a lease may outlive its TTL before the check reports a late expiry.
	expirySlack = time.Second
)

// lease is the history of one lease, as its holder saw it. A time of 0 means that the event did not
// happen.
type lease struct {
	id     uint64
	ttl    time.Duration
	prefix string // of the lease's two keys; empty unless their put was acknowledged

	sent, acked time.Duration // when the last acknowledged keep-alive or grant was sent and acked
	keepAlives  int
	unanswered  int // keep-alives of unknown outcome, which may take effect at any time

	revoking, revoked time.Duration // when the revoke was sent, and when it was acknowledged
	lastSeen          time.Duration // when the last read that found its keys was sent
	goneAt            time.Duration // when the first response arrived that showed it was gone
}

func (s *lease) hasExpired() bool { return s.goneAt > 0 && s.revoking == 0 }

func isLeaseNotFound(err error) bool {
	var refused *client.RefusedError
	return errors.As(err, &refused) && refused.Reason == policy.ReasonLeaseNotFound
}

// runLease grants a lease, attaches two keys, sends some keep-alives, revokes or abandons the
// lease, and waits until its keys are gone. The keep-alives go through the client named `once`,
// which does not retry, so that every attempt is recorded.
func (l *Load) runLease(r *round, c, once *client.Client) {
	ctx := l.working
	ttl, keepAlives, revoke := r.duration(ttlMin, ttlMax), pick(r, 0, 1, 3, 10), r.Below(5) == 0
	if r.worker == 0 { // ensures that even the shortest run sees a lease expire
		ttl, keepAlives, revoke = ttlMin, 0, false
	}
	s := lease{sent: l.now()}
	granted, err := c.Grant(ctx, ttl)
	if err != nil {
		return
	}
	s.id, s.ttl, s.acked = granted.ID(), granted.TTL(), l.now()
	defer l.withLock(func() { l.leases = append(l.leases, s) })

	prefix, with := fmt.Sprintf("%slease/%d-%d/", ownPrefix, r.worker, r.number), client.WithLease(s.id)
	if _, err := c.Txn().Then(client.OpPut([]byte(prefix+"a"), nil, with),
		client.OpPut([]byte(prefix+"b"), nil, with)).Commit(ctx); err != nil {
		if isLeaseNotFound(err) {
			s.goneAt = l.now()
		}
		return
	}
	s.prefix = prefix

	for ; keepAlives > 0 && s.goneAt == 0 && wait.For(ctx, r.duration(0, pick(r, ttl/3, ttl/3, ttl))); keepAlives-- {
		sent := l.now()
		switch _, err := once.Renew(ctx, s.id); {
		case err == nil:
			s.sent, s.acked, s.keepAlives = sent, l.now(), s.keepAlives+1
		case isLeaseNotFound(err):
			s.goneAt = l.now()
		case !errors.Is(err, client.ErrRefused):
			s.unanswered++
		}
	}
	if revoke && s.goneAt == 0 {
		if s.revoking = l.now(); c.Revoke(ctx, s.id) == nil {
			s.revoked = l.now()
		}
	} else if s.goneAt == 0 {
		// Polling for the lease's keys starts only when the TTL has passed. An earlier expiry is
		// still detected, because the watch on all keys sees the deletes.
		wait.For(ctx, s.sent+s.ttl-l.now())
	}
	pollUntil(ctx, func() bool {
		sent := l.now()
		page, err := c.Range(ctx, []byte(prefix))
		switch {
		case err != nil:
			return false
		case len(page.Items) > 0:
			s.lastSeen = sent
			return false
		}
		s.goneAt = cmp.Or(s.goneAt, l.now())
		return true
	})
}

// check counts the leases in r, and records a violation for each lease whose keys did not expire
// correctly. deleted holds the deletes that a watch saw, by key, and up the periods in which a
// leader provably served.
func (r *Leases) check(all []lease, deleted map[string]deletion, up uptime) {
	for i := range all {
		s := &all[i]
		r.Granted++
		r.KeepAlives += s.keepAlives
		if s.hasExpired() {
			r.Expired++
		} else if s.revoked > 0 {
			r.Revoked++
		}
		if err := s.verify(deleted, up); err != nil {
			r.addViolation(fmt.Errorf("lease %d with a TTL of %v %w", s.id, s.ttl, err))
		}
	}
}

// verify checks that the lease's keys were deleted atomically, that it did not expire early or
// late, and that its keys did not reappear. deleted holds the deletes that a watch saw, by key. up
// holds the periods in which a leader provably served, which alone count towards a late expiry.
func (s *lease) verify(deleted map[string]deletion, up uptime) error {
	a, b := deleted[s.prefix+"a"], deleted[s.prefix+"b"]
	if a.revision != b.revision {
		return fmt.Errorf("lost only one of its keys at revision %d",
			cmp.Or(min(a.revision, b.revision), max(a.revision, b.revision)))
	}
	ended := time.Duration(0) // the earliest time at which the lease was known to be gone
	for _, at := range []time.Duration{s.goneAt, s.revoked, a.seen} {
		if at > 0 && (ended == 0 || at < ended) {
			ended = at
		}
	}
	switch {
	case ended > 0 && ended < s.sent+s.ttl-s.ttl/policy.LeaseDrift && (s.revoking == 0 || ended < s.revoking):
		return fmt.Errorf(
			"ended early: its last acknowledged grant or keep-alive was sent at %.3f s, and it was gone at %.3f s",
			s.sent.Seconds(), ended.Seconds())
	case ended > 0 && s.lastSeen > ended:
		return fmt.Errorf("had ended at %.3f s, and its keys were read at %.3f s",
			ended.Seconds(), s.lastSeen.Seconds())
	}
	if counted := up.between(s.acked, s.lastSeen); counted > time.Duration(1+s.unanswered)*s.ttl+expirySlack {
		return fmt.Errorf(
			"ended late: last renewed at %.3f s, it had keys at %.3f s, after leaders had served for %.3f s",
			s.acked.Seconds(), s.lastSeen.Seconds(), counted.Seconds())
	}
	return nil
}
