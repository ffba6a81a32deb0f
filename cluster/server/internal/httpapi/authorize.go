package httpapi

import (
	"cmp"
	"net/http"
	"net/netip"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// headerToken has the token of a client whose Authorization header belongs to a proxy.
const headerToken = "Lockstep-Token"

// CredentialsOf returns the token and the certificate name of a request.
func CredentialsOf(r *http.Request) access.Credentials {
	return access.Credentials{
		Token:       cmp.Or(r.Header.Get(headerToken), service.BearerToken(r.Header.Get("Authorization"))),
		Certificate: service.CertificateName(r.TLS),
	}
}

// authorize checks the client's rate, and whether it may use the method on a key, or on none if key
// is nil. It returns false if it has responded.
func (x *exchange) authorize(key []byte) bool {
	if x.s.IsUnrestricted() {
		return true
	}
	if x.s.Access != nil {
		presented := CredentialsOf(x.r)
		x.Grant, x.Certificate = x.s.Access.Of(presented), presented.Certificate
		admission.ConnectionOf(x.r).SetCaller(x.Grant)
	}
	from, _ := netip.ParseAddrPort(x.r.RemoteAddr) // zero for a request without a connection
	f := x.s.Admit(x.Origin, from.Addr(), key, x.start)
	if f == service.FailUnauthenticated && x.r.Header[headerToken] != nil {
		// A browser would take 401 for a refusal of the proxy's password, and forget that password.
		forbidden := *f
		forbidden.Status = http.StatusForbidden
		f = &forbidden
	} else if f == service.FailUnauthenticated {
		challenge := `Bearer realm="lockstep"` // RFC 6750, section 3
		if x.r.Header.Get("Authorization") != "" {
			challenge += `, error="invalid_token"`
		}
		x.w.Header().Set("Www-Authenticate", challenge)
	}
	return x.check(f)
}

// authorizeRange is authorize for all keys of a range.
func (x *exchange) authorizeRange(key, end []byte) bool {
	return x.authorize(nil) &&
		(x.s.Access == nil || x.check(x.s.Log.Denied(x.Origin, service.AuthorizeRange(x.Grant, x.Method, key, end))))
}

// isStillAuthorized reports whether the caller may still read the range. It is called between the
// pages of a response, since the access list may have been reloaded.
func (x *exchange) isStillAuthorized(q *rangeQuery) bool {
	return x.s.Access == nil || service.AuthorizeRange(x.s.Access.Of(CredentialsOf(x.r)), x.Method, q.r.Key,
		q.r.End) == nil
}
