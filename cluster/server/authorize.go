package server

import (
	"context"
	"crypto/tls"
	"net/http"
	"net/netip"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
)

// Reasons that the node knows nothing of: the caller is turned away before it is asked.
const (
	reasonUnauthenticated                 = cluster.Reason(outcome.ReasonUnauthenticated)
	reasonPermissionDenied                = cluster.Reason(outcome.ReasonPermissionDenied)
	reasonRate             cluster.Reason = 200
)

// needs is the role that each method takes. Those without one are open to everybody: they tell nothing of the keys.
var needs = [methods]access.Role{methodGet: access.Read, methodHead: access.Read, methodPut: access.Write, methodDelete: access.Write,
	methodOpenSession: access.Write, methodCloseSession: access.Write,
	methodRange: access.Read, methodList: access.Read, methodTxn: access.Read, methodCompact: access.Admin, methodLimits: access.Admin,
	methodWatch: access.Read, methodGrantLease: access.Write, methodKeepAlive: access.Write, methodRevokeLease: access.Write, methodGetLease: access.Read, methodListLeases: access.Read,
	methodStatus: access.Read, methodMembers: access.Read,
	methodTransferLeader: access.Admin, methodChangeMember: access.Admin, methodBackup: access.Admin, methodPipeline: access.Read, methodWatches: access.Read, methodOther: access.Admin}

// judge says whether a caller may do something with a key; nil: with none. An empty key is refused for that, later.
func judge(g *access.Grant, k method, key []byte) cluster.Reason {
	switch {
	case g == nil:
		return reasonUnauthenticated
	case (k == methodBackup || k == methodCompact || k == methodLimits || k == methodListLeases) && !g.AllowsKey(needs[k], nil): // they are about all keys, and the grant is for those with a prefix
		return reasonPermissionDenied
	case len(key) == 0 && g.Allows(needs[k]), len(key) > 0 && g.AllowsKey(needs[k], key):
		return cluster.ReasonNone
	}
	return reasonPermissionDenied
}

// judgeRange says whether a caller may do something with all keys of a range.
func judgeRange(g *access.Grant, k method, key, end []byte) cluster.Reason {
	switch {
	case g == nil:
		return reasonUnauthenticated
	case len(key) == 0 && g.Allows(needs[k]), len(key) > 0 && g.AllowsRange(needs[k], key, end): // an empty key is refused for that, later
		return cluster.ReasonNone
	}
	return reasonPermissionDenied
}

// judgeTxn says whether a caller may do everything that a transaction might: which branch takes effect tells what its compares saw.
func judgeTxn(g *access.Grant, t *kvpb.Transaction) cluster.Reason {
	if g == nil {
		return reasonUnauthenticated
	}
	for _, c := range t.GetCompares() {
		if why := judgeRange(g, methodRange, c.Key, c.RangeEnd); why != cluster.ReasonNone {
			return why
		}
	}
	for _, branch := range [][]*kvpb.TxnOperation{t.GetSuccess(), t.GetFailure()} {
		for _, o := range branch {
			if why := judgeOperation(g, o); why != cluster.ReasonNone {
				return why
			}
		}
	}
	return judge(g, methodTxn, nil)
}

func judgeOperation(g *access.Grant, o *kvpb.TxnOperation) cluster.Reason {
	switch o := o.Operation.(type) {
	case *kvpb.TxnOperation_Put:
		return judge(g, methodPut, o.Put.GetKey())
	case *kvpb.TxnOperation_Delete:
		return judgeRange(g, methodDelete, o.Delete.GetKey(), o.Delete.GetRangeEnd())
	case *kvpb.TxnOperation_Range:
		return judgeRange(g, methodRange, o.Range.GetKey(), o.Range.GetRangeEnd())
	case *kvpb.TxnOperation_Transaction:
		return judgeTxn(g, o.Transaction)
	}
	return cluster.ReasonNone // it is refused for that, later
}

// ignoreReadersSession takes session and request key from the transaction of a caller that may not
// write. Both are in tables that all callers share, where it could use up the numbers of a writer's
// session, or the request keys. Its transactions only read, so they may take effect twice. Refusing
// them would break clients that send a request key with every transaction.
func (s *Server) ignoreReadersSession(g *access.Grant, c *kv.Command) {
	if s.o.Access != nil && !g.Allows(access.Write) {
		c.Session, c.Sequence, c.Acknowledged, c.RequestKey = 0, 0, 0, nil
	}
}

// judgeMessage says whether a caller may do what a gRPC message asks for.
func judgeMessage(g *access.Grant, k method, message any) cluster.Reason {
	why := judge(g, k, nil)
	if etcd.Uses(message, func(write bool, key, end []byte) {
		need := methodRange
		if write {
			need = methodDelete
		}
		if refused := judgeRange(g, need, key, end); refused != cluster.ReasonNone {
			why = refused
		}
	}) {
		return why
	}
	switch about := message.(type) {
	case *kvpb.RangeRequest:
		return judgeRange(g, k, about.Key, about.RangeEnd)
	case *kvpb.WatchRequest:
		return judgeRange(g, k, about.Key, about.RangeEnd)
	case *kvpb.TxnRequest:
		return judgeTxn(g, about.Transaction)
	case interface{ GetKey() []byte }:
		return judge(g, k, about.GetKey())
	}
	return why
}

// bearer takes the token out of an Authorization header. One of another scheme is taken as it is: nobody has such a token, and the caller must not
// pass for one who shows none.
func bearer(authorization string) string {
	const scheme = "Bearer "
	if len(authorization) > len(scheme) && strings.EqualFold(authorization[:len(scheme)], scheme) {
		return authorization[len(scheme):]
	}
	return authorization
}

// certified is the name in a client's certificate, which the TLS handshake has verified.
func certified(s *tls.ConnectionState) string {
	if s == nil || len(s.PeerCertificates) == 0 {
		return ""
	}
	return s.PeerCertificates[0].Subject.CommonName
}

func httpCaller(r *http.Request) access.Credentials {
	return access.Credentials{Token: bearer(r.Header.Get("Authorization")), Certificate: certified(r.TLS)}
}

func grpcCaller(ctx context.Context) (c access.Credentials) {
	if values := metadata.ValueFromIncomingContext(ctx, "authorization"); len(values) > 0 {
		c.Token = bearer(values[0])
	} else if values := metadata.ValueFromIncomingContext(ctx, rpctypes.TokenFieldNameGRPC); len(values) > 0 { // of etcd's clients
		c.Token = values[0]
	}
	if p, ok := peer.FromContext(ctx); ok {
		if info, ok := p.AuthInfo.(accountedInfo); ok {
			if secured, ok := info.AuthInfo.(credentials.TLSInfo); ok {
				c.Certificate = certified(&secured.State)
			}
		}
	}
	return c
}

// open says that everybody may do everything, as often as they like.
func (s *Server) open() bool { return s.o.Access == nil && s.rates == nil }

// admit checks an operation: first whether its client has not sent too many, so that guesses at tokens count as well, and then whether it may do this.
func (s *Server) admit(g *access.Grant, from netip.Addr, k method, key []byte, now time.Time) cluster.Reason {
	switch {
	case s.rates != nil && !s.rates.admit(clientOf(g, from), now):
		return reasonRate
	case s.o.Access == nil:
		return cluster.ReasonNone
	}
	return judge(g, k, key)
}

// permitted says whether the caller may do what the exchange is about now, and answers itself when not.
func (x *exchange) permitted(key []byte) bool {
	s := x.s
	if s.open() {
		return true
	}
	var g *access.Grant
	if s.o.Access != nil {
		g = s.o.Access.Of(httpCaller(x.r))
	}
	from, _ := netip.ParseAddrPort(x.r.RemoteAddr) // zero for a request that came by no connection
	x.grant = g
	why := s.admit(g, from.Addr(), x.method, key, x.start)
	if why == cluster.ReasonNone {
		return true
	}
	if why == reasonUnauthenticated {
		x.w.Header()["Www-Authenticate"] = []string{challenge(x.r.Header.Get("Authorization") != "")}
	}
	if why != reasonRate {
		s.logDenied(x.id, overHTTP, x.method, g)
	}
	x.fail(refusedBy(why), 0, "")
	return false
}

// challenge is what a 401 says of how to authenticate (RFC 6750, 3).
func challenge(presented bool) string {
	if presented {
		return `Bearer realm="lockstep", error="invalid_token"`
	}
	return `Bearer realm="lockstep"`
}

// grpcAddress is where a call comes from.
func grpcAddress(ctx context.Context) netip.Addr {
	if p, ok := peer.FromContext(ctx); ok {
		return remoteAddress(p.Addr)
	}
	return netip.Addr{}
}

// permit checks a gRPC call or stream before its message is received. Keys are checked after that, by permitKey.
func (s *Server) permit(ctx context.Context, c *incoming) error {
	if s.open() || needs[c.method] == 0 {
		return nil
	}
	if s.o.Access != nil {
		c.grant = s.o.Access.Of(grpcCaller(ctx))
	}
	return s.deny(ctx, c, s.admit(c.grant, grpcAddress(ctx), c.method, nil, time.Now()))
}

// permitKey checks the key of a call that was permitted, and the caller again if the message took long to come.
func (s *Server) permitKey(ctx context.Context, message any) error {
	c := incomingOf(ctx)
	if s.o.Access == nil || needs[c.method] == 0 {
		return nil
	}
	if time.Since(c.began) > rightsInterval {
		c.grant = s.o.Access.Of(grpcCaller(ctx))
	}
	return s.deny(ctx, c, judgeMessage(c.grant, c.method, message))
}

// deny is the error for a reason; nil if there is none.
func (s *Server) deny(ctx context.Context, c *incoming, why cluster.Reason) error {
	if why == cluster.ReasonNone {
		return nil
	}
	if why != reasonRate {
		s.logDenied("", c.transport, c.method, c.grant)
	}
	return s.fail(ctx, c.method, refusedBy(why), 0, "")
}

// caller is who uses a stream; nil when everybody may do everything.
func (s *Server) caller(ctx context.Context) *access.Caller {
	if s.o.Access == nil {
		return nil
	}
	return s.o.Access.NewCaller(grpcCaller(ctx))
}

// permitted refuses an operation of a stream that its caller may not do.
func (p *pipeline) permitted(o *operation) bool {
	if p.s.open() {
		return true
	}
	var g *access.Grant
	if p.caller != nil {
		g = p.caller.Grant()
	}
	why := p.s.admit(g, p.from, o.method, o.op.Key, o.start)
	if why == cluster.ReasonNone {
		return true
	}
	if why != reasonRate {
		p.s.logDenied("", overPipeline, o.method, g)
	}
	o.refuse(why, "")
	return false
}

// logDenied tells who was turned away, and neither key nor value. Lines are as limited as those about failures.
func (s *Server) logDenied(id string, t transport, k method, g *access.Grant) {
	suppressed, ok := s.log.admit(time.Now())
	if !ok {
		return
	}
	name := ""
	if g != nil {
		name = g.Name
	}
	s.log.denied(id, t, k, name, suppressed)
}
