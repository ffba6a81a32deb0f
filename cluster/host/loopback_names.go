package host

import (
	"fmt"
	"net"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/lookup"
)

// loopbackWarning returns a warning if a host name in a listen address has resolved to loopback
// although it does not say so, and otherwise "". Debian's /etc/hosts maps the machine's own name to
// 127.0.1.1. The admin address is exempt, since loopback is the safest place for it.
func loopbackWarning(c *Config, l Listeners) string {
	var found []string
	for _, s := range l.settings(c) {
		if *s.at == nil || s.at == &l.Admin || !lookup.HasName(s.address) {
			continue
		}
		name, _, _ := net.SplitHostPort(strings.ToLower(s.address))
		ip, _, _ := net.SplitHostPort((*s.at).Addr().String())
		saysSo := strings.Contains(name, "localhost") || strings.Contains(name, "loopback")
		if net.ParseIP(ip).IsLoopback() && !saysSo {
			found = append(found, fmt.Sprintf("%s %s is %s", s.name, name, ip))
		}
	}
	if len(found) == 0 {
		return ""
	}
	return "A name to listen on resolves to loopback, so other machines can't connect: " + strings.Join(found, ", ") +
		". Listen on an IP address, or correct the name in /etc/hosts."
}
