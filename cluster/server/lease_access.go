package server

import (
	"context"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/kv"
)

// A lease has no owner. As in etcd, a caller may renew it, revoke it or attach a key to it if it may write all keys that the lease has. The access list is
// no part of the replicated state, so this is checked before a command is proposed: a key that is attached at the same time is not seen.

const foreignLeaseDetail = "the lease has keys that the caller may not write"

// mayUseKeys says whether a caller may do something with all keys of a lease, as far as this node has applied.
func (s *Server) mayUseKeys(g *access.Grant, need access.Role, lease uint64) bool {
	first, last, _ := s.o.Backend.Machine().LeaseBounds(lease)
	return s.o.Access == nil || allowsBetween(g, need, first, last)
}

// allowsBetween relies on a grant being one prefix: all keys between two that have it have it, too.
func allowsBetween(g *access.Grant, need access.Role, first, last []byte) bool {
	return first == nil || g != nil && g.AllowsKey(need, first) && g.AllowsKey(need, last)
}

// usesLease says whether a command renews, revokes or may attach a key to a lease for which match is true.
func usesLease(c *kv.Command, match func(lease uint64) bool) bool {
	return c.Lease != 0 && c.Kind != kv.GrantLease && match(c.Lease) || txnUsesLease(c.Txn, match)
}

func txnUsesLease(t *kv.Txn, match func(lease uint64) bool) bool {
	uses := func(op kv.Op) bool { return op.Lease != 0 && match(op.Lease) || txnUsesLease(op.Txn, match) }
	return t != nil && (slices.ContainsFunc(t.Then, uses) || slices.ContainsFunc(t.Else, uses))
}

// keepAliveCheckMax bounds how long a keep-alive waits for this node to apply its lease. A node
// whose disk hangs never does, and the client must try another one while the lease lasts.
const keepAliveCheckMax = time.Second

// leaseCheck checks commands that arrived together, with at most one linearizable read for all of them.
type leaseCheck struct {
	s      *Server
	read   bool
	failed cluster.Reason // why the read was not made
}

// inDoubt says whether a command must wait for a leaseCheck, since this node may not have applied its lease's keys yet. A holder's usual requests don't:
// reads are refused under overload, when keep-alives are not.
func (s *Server) inDoubt(g *access.Grant, c *kv.Command) bool {
	if s.o.Access == nil || g != nil && g.AllowsKey(access.Write, nil) {
		return false
	}
	return usesLease(c, func(lease uint64) bool {
		first, last, found := s.o.Backend.Machine().LeaseBounds(lease)
		return !found || c.Kind == kv.RevokeLease || first == nil && c.Kind != kv.KeepAlive || !allowsBetween(g, access.Write, first, last)
	})
}

// refusal says why a command must not be proposed for a caller; ReasonNone: it may be.
func (l *leaseCheck) refusal(ctx context.Context, g *access.Grant, c *kv.Command) cluster.Reason {
	s := l.s
	if !s.inDoubt(g, c) {
		return cluster.ReasonNone
	}
	if c.Kind == kv.KeepAlive {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, keepAliveCheckMax)
		defer cancel()
	}
	if l.linearize(ctx); l.failed != cluster.ReasonNone {
		return l.failed
	}
	m := s.o.Backend.Machine()
	switch {
	case usesLease(c, func(lease uint64) bool { return !s.mayUseKeys(g, access.Write, lease) }):
		return reasonPermissionDenied
	case m.Released(): // it has made way for a snapshot, and shows no keys
		return cluster.ReasonNoLeader
	}
	return cluster.ReasonNone
}

func (l *leaseCheck) linearize(ctx context.Context) {
	if l.read {
		return
	}
	l.read = true
	c := l.s.newCall(Read)
	reply, released := c.submit(ctx, l.s.timeout(ctx))
	if !released {
		c.release()
	}
	if reply.Outcome != cluster.Done {
		l.failed = reply.Reason
	}
}

// permitLeases checks the leases of a command that came by gRPC or etcd's API.
func (s *Server) permitLeases(ctx context.Context, k method, c *kv.Command) error {
	if s.o.Access == nil || !usesLease(c, func(uint64) bool { return true }) {
		return nil
	}
	// Not the call's own grant: a stream of keep-alives replaces that while earlier ones are checked.
	g, check := s.o.Access.Of(grpcCaller(ctx)), leaseCheck{s: s}
	switch why := check.refusal(ctx, g, c); why {
	case cluster.ReasonNone:
		return nil
	case reasonPermissionDenied:
		s.logDenied("", incomingOf(ctx).transport, k, g)
		return s.fail(ctx, k, failPermissionDenied, 0, foreignLeaseDetail)
	default:
		return s.failOrContext(ctx, k, refusedBy(why), 0)
	}
}

// permitLeases checks the leases of a command, and answers itself when it is refused.
func (x *exchange) permitLeases(c *kv.Command) bool {
	check := leaseCheck{s: x.s}
	switch why := check.refusal(x.r.Context(), x.grant, c); why {
	case cluster.ReasonNone:
		return true
	case reasonPermissionDenied:
		x.s.logDenied(x.id, overHTTP, x.method, x.grant)
		x.fail(failPermissionDenied, 0, foreignLeaseDetail)
	default:
		x.fail(refusedBy(why), 0, "")
	}
	return false
}

// submitInDoubt submits or refuses operations that are inDoubt. It runs next to the stream's reader, so that other operations don't wait for its read.
// They count for Options.PipelineOperationsMax meanwhile.
func (p *pipeline) submitInDoubt(g *access.Grant, operations []*operation) {
	check := leaseCheck{s: p.s}
	refusal := func(c *kv.Command) (why cluster.Reason) {
		defer func() { // as in any handler, a defect does not end the node
			if v := recover(); v != nil {
				_, why = p.s.recovered(p.ctx, methodPipeline, v), cluster.ReasonOverloaded // no effect, and worth another attempt
				check = leaseCheck{s: p.s}                                                 // its read may not have been made
			}
		}()
		return check.refusal(p.ctx, g, c)
	}
	for _, o := range operations {
		why := refusal(&o.Command)
		if why == cluster.ReasonNone {
			p.s.o.Backend.Submit(&o.Request)
			continue
		}
		if o.refuse(why, ""); why == reasonPermissionDenied {
			p.s.logDenied("", overPipeline, o.method, g)
			o.detail = foreignLeaseDetail
		}
		p.push(o)
	}
}
