package httpapi

import (
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// This file has CORS, and the protection against cross-site request forgery. A browser sends the
// requests of any web page, even from inside a network that the page's author cannot reach. The
// admin address and all POST requests need a check of the origin. Writes of keys don't, since a
// browser sends a CORS preflight before a cross-origin PUT or DELETE. Clients other than browsers
// are not affected.

// isOriginAllowed reports whether a request is safe from cross-site request forgery: it only reads,
// is not from a browser, or comes from a page of this server or of an allowed origin.
func (s *Server) isOriginAllowed(r *http.Request) bool {
	var others http.CrossOriginProtection
	return others.Check(r) == nil || slices.Contains(s.CORSOrigins, "*") ||
		slices.Contains(s.CORSOrigins, r.Header.Get("Origin"))
}

// checkOrigin refuses a request that isOriginAllowed rejects. It returns false if it has responded.
func (x *exchange) checkOrigin() bool {
	if x.s.isOriginAllowed(x.r) {
		return true
	}
	x.fail(service.FailPermissionDenied.WithDetail(
		"A web page sent this, and its origin is not in server.cors-origins."))
	return false
}

// isAdminHost reports whether the admin address accepts a Host header while it is on loopback. The
// owner of any other name can point it at loopback, and the browser would then treat the owner's
// page as the server's own (DNS rebinding).
func (s *Server) isAdminHost(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	host = strings.ToLower(strings.TrimSuffix(strings.Trim(host, "[]"), "."))
	_, err := netip.ParseAddr(host)
	return err == nil || host == "" || host == "localhost" || strings.HasSuffix(host, ".localhost") ||
		slices.ContainsFunc(s.AdminNames, func(name string) bool { return strings.EqualFold(name, host) })
}

// Methods and headers that a CORS preflight allows and exposes.
const (
	corsMethods = "GET, HEAD, PUT, DELETE, POST"
	corsHeaders = "Authorization, Content-Type, If-Match, If-None-Match, Lockstep-Session, Lockstep-Sequence, " +
		"Lockstep-Acknowledged, Lockstep-Nonce, Lockstep-Request-Key, Last-Event-ID, X-Request-Id, Traceparent, Tracestate"
	corsExposes = "ETag, Location, Retry-After, Lockstep-Revision, Lockstep-Create-Revision, Lockstep-Version, " +
		"Lockstep-Lease, Lockstep-Session, Lockstep-Instance, X-Request-Id"
)

// handleCORS adds the CORS headers for an allowed origin. It returns true if the request was a
// preflight, which it has answered.
func (x *exchange) handleCORS() bool {
	allowed := x.s.CORSOrigins
	if len(allowed) == 0 {
		return false
	}
	h := x.w.Header()
	h.Add("Vary", "Origin")
	origin := x.r.Header.Get("Origin")
	if origin == "" || !slices.Contains(allowed, origin) && !slices.Contains(allowed, "*") {
		return false
	}
	h.Set("Access-Control-Allow-Origin", origin)
	h.Set("Access-Control-Expose-Headers", corsExposes)
	if x.r.Method != http.MethodOptions || x.r.Header.Get("Access-Control-Request-Method") == "" {
		return false
	}
	h.Set("Access-Control-Allow-Methods", corsMethods)
	h.Set("Access-Control-Allow-Headers", corsHeaders)
	h.Set("Access-Control-Max-Age", "600")
	x.writeHeader(http.StatusNoContent)
	return true
}
