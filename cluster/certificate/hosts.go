package certificate

import (
	"crypto/tls"
	"net"
	"slices"
	"strings"
	"sync"
)

// usedHostsMax bounds usedHosts, since a wildcard covers any number of names.
const usedHostsMax = 64

// usedHosts holds the hosts that Keyring.RecordHost has recorded.
type usedHosts struct {
	mu    sync.Mutex
	hosts []string
}

// RecordHost records that clients reach the node at a DNS name or IP address, for LostHosts. It
// ignores a host that the current certificate does not cover, since no client relies on that one.
func (k *Keyring) RecordHost(host string) {
	host = strings.ToLower(host)
	k.used.mu.Lock()
	defer k.used.mu.Unlock()
	if len(k.used.hosts) < usedHostsMax && !slices.Contains(k.used.hosts, host) && k.covers(host) {
		k.used.hosts = append(k.used.hosts, host)
	}
}

// LostHosts returns the recorded hosts that the current certificate no longer covers.
func (k *Keyring) LostHosts() []string {
	k.used.mu.Lock()
	defer k.used.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(k.used.hosts), k.covers)
}

func (k *Keyring) covers(host string) bool {
	return k.current.Load().certificate.Leaf.VerifyHostname(host) == nil
}

// dialledHost returns the host that a client has dialled. TLS sends no name for an IP address.
func dialledHost(hello *tls.ClientHelloInfo) string {
	if hello.ServerName != "" {
		return hello.ServerName
	}
	host, _, _ := net.SplitHostPort(hello.Conn.LocalAddr().String())
	return host
}
