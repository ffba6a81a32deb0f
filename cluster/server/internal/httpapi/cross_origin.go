package httpapi

import (
	"net"
	"net/netip"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// checkOrigin refuses a forged cross-site request. It returns false if it has responded.
func (x *exchange) checkOrigin() bool {
	return x.s.IsOriginAllowed(x.r) || x.check(service.FailCrossOrigin)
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
