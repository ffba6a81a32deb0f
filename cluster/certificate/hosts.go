package certificate

import (
	"crypto/tls"
	"net"
	"slices"
	"strings"
)

// usedHostsMax bounds Keyring.usedHosts, since a wildcard covers any number of names.
const usedHostsMax = 64

// RecordHost records that clients reach the node at a DNS name or IP address, for LostHosts. It
// ignores a host that the current certificate does not cover, since no client relies on that one.
func (k *Keyring) RecordHost(host string) {
	host = strings.ToLower(host)
	k.mu.Lock()
	defer k.mu.Unlock()
	if len(k.usedHosts) < usedHostsMax && !slices.Contains(k.usedHosts, host) && k.covers(host) {
		k.usedHosts = append(k.usedHosts, host)
	}
}

// LostHosts returns the recorded hosts that the current certificate no longer covers.
func (k *Keyring) LostHosts() []string {
	k.mu.Lock()
	defer k.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(k.usedHosts), k.covers)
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
