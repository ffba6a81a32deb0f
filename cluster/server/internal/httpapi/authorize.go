package httpapi

import (
	"net/http"
	"net/netip"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
)

func CredentialsOf(r *http.Request) access.Credentials {
	return access.Credentials{Token: service.BearerToken(r.Header.Get("Authorization")), Certificate: service.CertificateName(r.TLS)}
}

// authorize says whether the caller may do what the exchange is about now, and answers itself when not.
func (x *exchange) authorize(key []byte) bool {
	s := x.s
	if s.IsUnrestricted() {
		return true
	}
	var g *access.Grant
	if s.Access != nil {
		g = s.Access.Of(CredentialsOf(x.r))
	}
	from, _ := netip.ParseAddrPort(x.r.RemoteAddr) // zero for a request that came by no connection
	x.grant = g
	why := s.Admit(g, from.Addr(), x.method, key, x.start)
	if why == cluster.ReasonNone {
		return true
	}
	if why == service.ReasonUnauthenticated {
		x.w.Header()["Www-Authenticate"] = []string{authChallenge(x.r.Header.Get("Authorization") != "")}
	}
	if why != service.ReasonRateLimited {
		s.LogDenied(x.id, service.OverHTTP, x.method, g)
	}
	x.fail(service.RefusalFor(why), 0, "")
	return false
}

// authChallenge is what a 401 says of how to authenticate (RFC 6750, 3).
func authChallenge(presented bool) string {
	if presented {
		return `Bearer realm="lockstep", error="invalid_token"`
	}
	return `Bearer realm="lockstep"`
}

// authorizeRange is permitted for all keys of a range.
func (x *exchange) authorizeRange(key, end []byte) bool {
	if !x.authorize(nil) {
		return false
	}
	if x.s.Access == nil || service.AuthorizeRange(x.grant, x.method, key, end) == cluster.ReasonNone {
		return true
	}
	x.s.LogDenied(x.id, service.OverHTTP, x.method, x.grant)
	x.fail(service.FailPermissionDenied, 0, "")
	return false
}

// isStillAuthorized says whether the caller may have more of a list: the access list may have changed.
func (x *exchange) isStillAuthorized(q *rangeQuery) bool {
	return x.s.Access == nil || service.AuthorizeRange(x.s.Access.Of(CredentialsOf(x.r)), x.method, q.r.Key, q.r.End) == cluster.ReasonNone
}

// authorizeLeases checks the leases of a command, and answers itself when it is refused.
func (x *exchange) authorizeLeases(c *kv.Command) bool {
	check := service.LeaseCheck{Service: x.s.Service}
	switch why := check.Authorize(x.r.Context(), x.grant, c); why {
	case cluster.ReasonNone:
		return true
	case service.ReasonPermissionDenied:
		x.s.LogDenied(x.id, service.OverHTTP, x.method, x.grant)
		x.fail(service.FailPermissionDenied, 0, service.ForeignLeaseDetail)
	default:
		x.fail(service.RefusalFor(why), 0, "")
	}
	return false
}
