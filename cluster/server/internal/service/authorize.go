package service

import (
	"crypto/tls"
	"net/netip"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// Authorize says whether a caller may do something with a key; nil: with none. An empty key is refused for that, later.
func Authorize(g *access.Grant, k Method, key []byte) *Failure {
	switch {
	case g == nil:
		return FailUnauthenticated
	case methods[k].flags&allKeys != 0 && !g.AllowsKey(methods[k].role, nil): // they are about all keys, and the grant is for those with a prefix
		return FailPermissionDenied
	case len(key) == 0 && g.Allows(methods[k].role), len(key) > 0 && g.AllowsKey(methods[k].role, key):
		return nil
	}
	return FailPermissionDenied
}

// AuthorizeRange says whether a caller may do something with all keys of a range.
func AuthorizeRange(g *access.Grant, k Method, key, end []byte) *Failure {
	switch {
	case g == nil:
		return FailUnauthenticated
	case len(key) == 0 && g.Allows(methods[k].role), len(key) > 0 && g.AllowsRange(methods[k].role, key, end): // an empty key is refused for that, later
		return nil
	}
	return FailPermissionDenied
}

// AuthorizeTxn says whether a caller may do everything that a transaction might: which branch takes effect tells what its compares saw.
func AuthorizeTxn(g *access.Grant, t *kvpb.Transaction) *Failure {
	if g == nil {
		return FailUnauthenticated
	}
	for _, c := range t.GetCompares() {
		if f := AuthorizeRange(g, MethodRange, c.Key, c.RangeEnd); f != nil {
			return f
		}
	}
	for _, branch := range [][]*kvpb.TxnOperation{t.GetSuccess(), t.GetFailure()} {
		for _, o := range branch {
			if f := authorizeOperation(g, o); f != nil {
				return f
			}
		}
	}
	return Authorize(g, MethodTxn, nil)
}

func authorizeOperation(g *access.Grant, o *kvpb.TxnOperation) *Failure {
	switch o := o.Operation.(type) {
	case *kvpb.TxnOperation_Put:
		return Authorize(g, MethodPut, o.Put.GetKey())
	case *kvpb.TxnOperation_Delete:
		return AuthorizeRange(g, MethodDelete, o.Delete.GetKey(), o.Delete.GetRangeEnd())
	case *kvpb.TxnOperation_Range:
		return AuthorizeRange(g, MethodRange, o.Range.GetKey(), o.Range.GetRangeEnd())
	case *kvpb.TxnOperation_Transaction:
		return AuthorizeTxn(g, o.Transaction)
	}
	return nil // it is refused for that, later
}

// IgnoreReadersSession takes session and request key from the transaction of a caller that may not
// write. Both are in tables that all callers share, where it could use up the numbers of a writer's
// session, or the request keys. Its transactions only read, so they may take effect twice. Refusing
// them would break clients that send a request key with every transaction.
func (s *Service) IgnoreReadersSession(g *access.Grant, c *kv.Command) {
	if s.Access != nil && !g.Allows(access.Write) {
		c.Session, c.Sequence, c.Acknowledged, c.RequestKey = 0, 0, 0, nil
	}
}

// BearerToken takes the token out of an Authorization header. One of another scheme is taken as it is: nobody has such a token, and the caller must not
// pass for one who shows none.
func BearerToken(authorization string) string {
	const scheme = "Bearer "
	if len(authorization) > len(scheme) && strings.EqualFold(authorization[:len(scheme)], scheme) {
		return authorization[len(scheme):]
	}
	return authorization
}

// CertificateName is the name in a client's certificate, which the TLS handshake has verified.
func CertificateName(s *tls.ConnectionState) string {
	if s == nil || len(s.PeerCertificates) == 0 {
		return ""
	}
	return s.PeerCertificates[0].Subject.CommonName
}

// IsUnrestricted says that everybody may do everything, as often as they like.
func (s *Service) IsUnrestricted() bool { return s.Access == nil && s.RateLimiter == nil }

// Admit checks an operation on a key, or on none if key is nil. It checks the client's rate first,
// so that guessed tokens count as well, and then its permissions.
func (s *Service) Admit(o Origin, from netip.Addr, key []byte, now time.Time) *Failure {
	switch {
	case s.RateLimiter != nil && !s.RateLimiter.Allow(admission.ClientOf(o.Grant, from), now):
		return FailRateLimited
	case s.Access == nil:
		return nil
	}
	return s.Log.Denied(o, Authorize(o.Grant, o.Method, key))
}
