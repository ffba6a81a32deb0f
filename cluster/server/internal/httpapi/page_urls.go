package httpapi

import (
	"net"
	"net/netip"
	"net/url"
	"strings"
)

// statusPageURL returns the URL of this node's status page for a visitor whose request had the
// header Host: requestHost. It returns "" if the node has no such page or the visitor can't reach
// it.
func (s *Server) statusPageURL(requestHost string) string {
	return rootURL("http", s.AdminAddresses[s.Backend.Status().ID], requestHost)
}

// httpURL is like statusPageURL, for the root of this node's HTTP address.
func (s *Server) httpURL(requestHost string) string {
	status, scheme := s.Backend.Status(), "http"
	if s.TLS != nil {
		scheme = "https"
	}
	self, _ := status.Membership.Find(status.ID)
	return rootURL(scheme, self.HTTP, requestHost)
}

// rootURL returns the URL of the path "/" at one of this node's addresses, which is given as
// host:port. If the node listens on all interfaces, the URL has the host by which the visitor has
// reached it. The result is "" if the address is on loopback and the visitor is not, since the link
// would then lead to the visitor's own machine.
func rootURL(scheme, address, requestHost string) string {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return ""
	}
	visited := (&url.URL{Host: requestHost}).Hostname()
	ip, _ := netip.ParseAddr(host)
	switch {
	case host == "" || ip.IsUnspecified():
		host = visited
	case isLoopbackHost(host) && !isLoopbackHost(visited):
		return ""
	}
	if host == "" {
		return ""
	}
	return (&url.URL{Scheme: scheme, Host: net.JoinHostPort(host, port), Path: "/"}).String()
}

func isLoopbackHost(host string) bool {
	ip, _ := netip.ParseAddr(host)
	// Browsers take 0.0.0.0 for their own machine.
	return ip.IsLoopback() || ip.IsUnspecified() || strings.EqualFold(host, "localhost")
}
