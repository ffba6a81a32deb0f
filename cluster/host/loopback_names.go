package host

import (
	"context"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/lookup"
)

// loopbackWarning returns a warning if a host name in a listen address has resolved to loopback,
// although other machines are meant to connect, and otherwise "". Debian's /etc/hosts maps the
// machine's own name to 127.0.1.1.
func loopbackWarning(c *Config, l Listeners, resolve lookup.Func) string {
	var found []string
	machine, _ := os.Hostname()
	hasMachineName := false
	for _, s := range l.settings(c) {
		if *s.at == nil || !lookup.HasName(s.address) {
			continue
		}
		name, _, _ := net.SplitHostPort(strings.ToLower(s.address))
		ip, _, _ := net.SplitHostPort((*s.at).Addr().String())
		if isLoopbackIP(ip) && !strings.Contains(name, "localhost") && !strings.Contains(name, "loopback") {
			found = append(found, fmt.Sprintf("%s %s is %s", s.name, name, ip))
			hasMachineName = hasMachineName || strings.HasPrefix(name+".", strings.ToLower(machine)+".")
		}
	}
	isRemote := func(p Peer) bool {
		host, _, _ := net.SplitHostPort(p.Peer)
		ips, _ := resolve(context.Background(), host)
		return !slices.ContainsFunc(ips, isLoopbackIP)
	}
	// A single node has no peers to compare with. The machine's name is meant for other machines.
	isSingleByName := len(c.Peers) == 1 && hasMachineName
	if len(found) == 0 || (!isSingleByName && !slices.ContainsFunc(c.Peers, isRemote)) {
		return ""
	}
	return "A name to listen on resolves to loopback, so other machines can't connect: " + strings.Join(found, ", ") +
		". Listen on an IP address of the network or on 0.0.0.0, or correct the name in /etc/hosts."
}

func isLoopbackIP(ip string) bool { return net.ParseIP(ip).IsLoopback() }
