package httpapi

import (
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// A browser sends what a page asks for, from inside of networks that the page's author can't reach. This file has what guards the admin address and
// sessions against pages; keys are safe, since browsers ask before they send a PUT or DELETE to another origin. Other clients don't meet these checks.

// isOriginAllowed says whether a request that changes something comes from no page at all, from one of this server's own, or from an allowed origin.
func (s *Server) isOriginAllowed(r *http.Request) bool {
	var others http.CrossOriginProtection
	return others.Check(r) == nil || slices.Contains(s.CORSOrigins, "*") || slices.Contains(s.CORSOrigins, r.Header.Get("Origin"))
}

// checkOrigin refuses requests of other pages.
func (x *exchange) checkOrigin() bool {
	if x.s.isOriginAllowed(x.r) {
		return true
	}
	x.fail(service.FailPermissionDenied.WithDetail("A web page sent this, and its origin is not in server.cors-origins."))
	return false
}

// isAdminHost says whether the admin address answers under a host name. The owner of any other name can make it lead to loopback, where its page then
// passes for the server's own (DNS rebinding).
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
	corsHeaders = "Authorization, Content-Type, If-Match, If-None-Match, Lockstep-Session, Lockstep-Sequence, Lockstep-Acknowledged, Lockstep-Nonce, Lockstep-Request-Key, Last-Event-ID, X-Request-Id, Traceparent, Tracestate"
	corsExposes = "ETag, Location, Retry-After, Lockstep-Revision, Lockstep-Create-Revision, Lockstep-Version, Lockstep-Lease, Lockstep-Session, Lockstep-Instance, X-Request-Id"
)

// handleCORS adds the headers for an allowed origin, and says whether it answered a preflight.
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
