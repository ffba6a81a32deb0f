package certs

import (
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/client/endpoint"
	"github.com/lockstepdb/lockstep/internal/lib/lazy"
	"golang.org/x/net/idna"
)

// dnsLabel matches one dot-separated part of a host name.
const dnsLabel = `[a-zA-Z0-9_]([a-zA-Z0-9_-]{0,61}[a-zA-Z0-9_])?`

var (
	// hostNamePattern matches a DNS name, which may begin with a wildcard.
	hostNamePattern = lazy.Regexp(`^(\*\.)?(` + dnsLabel + `\.)*` + dnsLabel + `$`)
	// numericLastLabel matches a name that ends in a number. Only an IP address may do that.
	numericLastLabel = lazy.Regexp(`(^|\.)[0-9]+$`)
)

// parseHost returns the DNS name or IP address to put in a certificate. text may be a complete
// address with scheme and port.
func parseHost(text string) (string, error) {
	host := text
	if _, err := netip.ParseAddr(text); err != nil {
		e, err := endpoint.Parse(text, "1")
		if err != nil {
			return "", invalidHostError(text)
		}
		host = e.Address[:strings.LastIndexByte(e.Address, ':')]
		host = strings.TrimSuffix(strings.TrimPrefix(host, "["), "]")
	}
	if ip, err := netip.ParseAddr(host); err == nil {
		return ip.WithZone("").String(), nil // an IPv6 zone is local to one machine
	}
	host = strings.TrimSuffix(host, ".")
	if strings.ContainsFunc(host, func(r rune) bool { return r > '~' }) {
		var err error
		if host, err = idna.Lookup.ToASCII(host); err != nil {
			return "", invalidHostError(text)
		}
	}
	if len(host) > 253 || !hostNamePattern().MatchString(host) || numericLastLabel().MatchString(host) {
		return "", invalidHostError(text)
	}
	return host, nil
}

func invalidHostError(text string) error {
	return fmt.Errorf("%q is no host name or IP address: write it like db.example.org or 10.0.0.1", text)
}

// hasNetworkCertificate reports whether a node's certificate in dir has a host other than loopback.
func hasNetworkCertificate(dir string) bool {
	files, _ := fs.Glob(os.DirFS(dir), "node-*.pem")
	return slices.ContainsFunc(files, func(file string) bool {
		text, _ := fs.ReadFile(os.DirFS(dir), file)
		block, _ := pem.Decode(text)
		if block == nil {
			return false
		}
		c, err := x509.ParseCertificate(block.Bytes)
		return err == nil && (slices.ContainsFunc(c.DNSNames, func(name string) bool { return name != "localhost" }) ||
			slices.ContainsFunc(c.IPAddresses, func(ip net.IP) bool { return !ip.IsLoopback() }))
	})
}
