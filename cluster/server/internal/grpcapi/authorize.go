package grpcapi

import (
	"context"
	"net/netip"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
)

// authorizeMessage says whether a caller may do what a gRPC message asks for.
func authorizeMessage(g *access.Grant, k service.Method, message any) cluster.Reason {
	why := service.Authorize(g, k, nil)
	if etcd.Uses(message, func(write bool, key, end []byte) {
		need := service.MethodRange
		if write {
			need = service.MethodDelete
		}
		if refused := service.AuthorizeRange(g, need, key, end); refused != cluster.ReasonNone {
			why = refused
		}
	}) {
		return why
	}
	switch about := message.(type) {
	case *kvpb.RangeRequest:
		return service.AuthorizeRange(g, k, about.Key, about.RangeEnd)
	case *kvpb.WatchRequest:
		return service.AuthorizeRange(g, k, about.Key, about.RangeEnd)
	case *kvpb.TxnRequest:
		return service.AuthorizeTxn(g, about.Transaction)
	case interface{ GetKey() []byte }:
		return service.Authorize(g, k, about.GetKey())
	}
	return why
}

func credentialsOf(ctx context.Context) (c access.Credentials) {
	if values := metadata.ValueFromIncomingContext(ctx, "authorization"); len(values) > 0 {
		c.Token = service.BearerToken(values[0])
	} else if values := metadata.ValueFromIncomingContext(ctx, rpctypes.TokenFieldNameGRPC); len(values) > 0 { // of etcd's clients
		c.Token = values[0]
	}
	if p, ok := peer.FromContext(ctx); ok {
		if info, ok := p.AuthInfo.(accountedInfo); ok {
			if secured, ok := info.AuthInfo.(credentials.TLSInfo); ok {
				c.Certificate = service.CertificateName(&secured.State)
			}
		}
	}
	return c
}

// peerAddress is where a call comes from.
func peerAddress(ctx context.Context) netip.Addr {
	if p, ok := peer.FromContext(ctx); ok {
		return admission.RemoteAddress(p.Addr)
	}
	return netip.Addr{}
}

// authorizeCall checks a gRPC call or stream before its message is received. Keys are checked after that, by authorizeKeys.
func (s *Server) authorizeCall(ctx context.Context, c *incoming) error {
	if s.IsUnrestricted() || c.method.IsPublic() {
		return nil
	}
	if s.Access != nil {
		c.grant = s.Access.Of(credentialsOf(ctx))
	}
	return s.deny(ctx, c, s.Admit(c.grant, peerAddress(ctx), c.method, nil, time.Now()))
}

// authorizeKeys checks the key of a call that was permitted, and the caller again if the message took long to come.
func (s *Server) authorizeKeys(ctx context.Context, message any) error {
	c := incomingOf(ctx)
	if s.Access == nil || c.method.IsPublic() {
		return nil
	}
	if time.Since(c.began) > ReauthorizeInterval {
		c.grant = s.Access.Of(credentialsOf(ctx))
	}
	return s.deny(ctx, c, authorizeMessage(c.grant, c.method, message))
}

// deny is the error for a reason; nil if there is none.
func (s *Server) deny(ctx context.Context, c *incoming, why cluster.Reason) error {
	if why == cluster.ReasonNone {
		return nil
	}
	if why != service.ReasonRateLimited {
		s.LogDenied("", c.transport, c.method, c.grant)
	}
	return s.fail(ctx, c.method, service.RefusalFor(why), 0, "")
}

// newCaller is who uses a stream; nil when everybody may do everything.
func (s *Server) newCaller(ctx context.Context) *access.Caller {
	if s.Access == nil {
		return nil
	}
	return s.Access.NewCaller(credentialsOf(ctx))
}

// authorize refuses an operation of a stream that its caller may not do.
func (p *pipeline) authorize(o *operation) bool {
	if p.s.IsUnrestricted() {
		return true
	}
	var g *access.Grant
	if p.caller != nil {
		g = p.caller.Grant()
	}
	why := p.s.Admit(g, p.from, o.method, o.op.Key, o.start)
	if why == cluster.ReasonNone {
		return true
	}
	if why != service.ReasonRateLimited {
		p.s.LogDenied("", service.OverPipeline, o.method, g)
	}
	o.refuse(why, "")
	return false
}

// authorizeLeases checks the leases of a command that came by gRPC or etcd's API.
func (s *Server) authorizeLeases(ctx context.Context, k service.Method, c *kv.Command) error {
	if s.Access == nil || !service.UsesLease(c, func(uint64) bool { return true }) {
		return nil
	}
	// Not the call's own grant: a stream of keep-alives replaces that while earlier ones are checked.
	g, check := s.Access.Of(credentialsOf(ctx)), service.LeaseCheck{Service: s.Service}
	switch why := check.Authorize(ctx, g, c); why {
	case cluster.ReasonNone:
		return nil
	case service.ReasonPermissionDenied:
		s.LogDenied("", incomingOf(ctx).transport, k, g)
		return s.fail(ctx, k, service.FailPermissionDenied, 0, service.ForeignLeaseDetail)
	default:
		return s.failOrContext(ctx, k, service.RefusalFor(why), 0)
	}
}

// submitAfterLeaseCheck submits or refuses operations that are NeedsLeaseCheck. It runs next to the stream's reader, so that other operations don't wait for its read.
// They count for Options.PipelineOperationsMax meanwhile.
func (p *pipeline) submitAfterLeaseCheck(g *access.Grant, operations []*operation) {
	check := service.LeaseCheck{Service: p.s.Service}
	refusal := func(c *kv.Command) (why cluster.Reason) {
		defer func() { // as in any handler, a defect does not end the node
			if v := recover(); v != nil {
				_, why = p.s.panicError(p.ctx, service.MethodPipeline, v), cluster.ReasonOverloaded // no effect, and worth another attempt
				check = service.LeaseCheck{Service: p.s.Service}                                    // its read may not have been made
			}
		}()
		return check.Authorize(p.ctx, g, c)
	}
	for _, o := range operations {
		why := refusal(&o.Command)
		if why == cluster.ReasonNone {
			p.s.Backend.Submit(&o.Request)
			continue
		}
		if o.refuse(why, ""); why == service.ReasonPermissionDenied {
			p.s.LogDenied("", service.OverPipeline, o.method, g)
			o.detail = service.ForeignLeaseDetail
		}
		p.queueResult(o)
	}
}
