package service

import (
	"context"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/kv"
)

// This file authorizes the use of leases. A lease has no owner. As in etcd, a caller may renew it,
// revoke it or attach a key to it if the caller may write all keys that it has. The access list is
// not part of the replicated state, so the check happens before a command is proposed, and misses a
// key that is attached concurrently.

var failForeignLease = FailPermissionDenied.WithDetail("the lease has keys that the caller may not write")

// MayUseKeys reports whether a caller has the role need for all keys of a lease, according to the
// local state machine.
func (s *Service) MayUseKeys(g *access.Grant, need access.Role, lease uint64) bool {
	if s.Access == nil {
		return true
	}
	m := s.Backend.Machine()
	next := func(from []byte) []byte { return m.LeaseKeyFrom(lease, from) }
	if g == nil {
		return next(nil) == nil
	}
	return g.AllowsKeys(need, next)
}

// UsesLease reports whether a command renews, revokes or may attach a key to a lease for which
// match is true.
func UsesLease(c *kv.Command, match func(lease uint64) bool) bool {
	return c.Lease != 0 && c.Kind != kv.GrantLease && match(c.Lease) || txnUsesLease(c.Txn, match)
}

func txnUsesLease(t *kv.Txn, match func(lease uint64) bool) bool {
	uses := func(op kv.Op) bool { return op.Lease != 0 && match(op.Lease) || txnUsesLease(op.Txn, match) }
	return t != nil && (slices.ContainsFunc(t.Then, uses) || slices.ContainsFunc(t.Else, uses))
}

// keepAliveCheckMax bounds the read barrier of a keep-alive. On a node whose disk hangs the barrier
// never completes, and the client must try another node before its lease expires.
const keepAliveCheckMax = time.Second

// LeaseCheck authorizes the leases of commands that arrived together, with at most one read barrier
// for all of them.
type LeaseCheck struct {
	Service     *Service
	barrierDone bool
	failure     *Failure // of the read barrier
}

// NeedsLeaseCheck reports whether a command needs a LeaseCheck, because the local state does not
// prove that the caller may use its leases. The usual requests of a lease's holder need none. That
// matters under overload, when read barriers are refused but keep-alives are not.
func (s *Service) NeedsLeaseCheck(g *access.Grant, c *kv.Command) bool {
	if s.Access == nil || g != nil && g.AllowsKey(access.Write, nil) {
		return false
	}
	return UsesLease(c, func(lease uint64) bool {
		first, _, found := s.Backend.Machine().LeaseBounds(lease)
		return !found || c.Kind == kv.RevokeLease || first == nil && c.Kind != kv.KeepAlive ||
			!s.MayUseKeys(g, access.Write, lease)
	})
}

// Authorize returns nil if the caller may use all leases that a command names.
func (l *LeaseCheck) Authorize(ctx context.Context, o Origin, c *kv.Command) *Failure {
	s := l.Service
	if !s.NeedsLeaseCheck(o.Grant, c) {
		return nil
	}
	if c.Kind == kv.KeepAlive {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, keepAliveCheckMax)
		defer cancel()
	}
	if !l.barrierDone {
		_, l.failure = s.ReadBarrierFor(ctx, Origin{Method: MethodGetLease, WaitForLeader: o.WaitForLeader})
		l.barrierDone = true
	}
	switch {
	case l.failure != nil:
		return l.failure
	case UsesLease(c, func(lease uint64) bool { return !s.MayUseKeys(o.Grant, access.Write, lease) }):
		return s.Log.Denied(o, failForeignLease)
	case s.Backend.Machine().Released(): // a snapshot is replacing it, so it shows no keys
		return FailNoLeader
	}
	return nil
}
