package host

import (
	"crypto/tls"
	"errors"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cluster/server/access"
)

// security is who may connect and what they may do, from files that are followed.
type security struct {
	keyring *certificate.Keyring // nil: plain text
	access  *access.List         // nil: everybody may do everything
	watched []*watched
}

// openSecurity reads what the configuration names. An error is a *ConfigError.
func openSecurity(c *Config) (s security, err error) {
	keyring, w, err := openKeyring(c)
	if err != nil {
		return s, err
	}
	if w != nil {
		s.keyring, s.watched = keyring, append(s.watched, w)
	}
	file := c.Server.AccessFile
	if file == "" {
		return s, nil
	}
	w = newWatched("access file", file)
	if s.access, err = access.Open(file); err != nil {
		return s, &ConfigError{"server.access-file", file, errors.Unwrap(err).Error()}
	}
	w.load = s.access.Load
	s.watched = append(s.watched, w)
	return s, nil
}

// securityWarnings reports a node that looks protected and is not. etcd requires clients'
// certificates as soon as it has an authority for them, so its operators expect the same here.
func (c *Config) securityWarnings() []string {
	checksClients := c.TLS.ClientCertificates == "required" || c.Server.AccessFile != ""
	exposed := c.EtcdAddress != "" || !loopback(c.HTTPAddress) || !loopback(c.GRPCAddress)
	if !c.TLS.on() || checksClients || !exposed {
		return nil
	}
	return []string{"TLS is on, but a client without a certificate may read and write all keys. " +
		"Set tls.client-certificates to required, or set server.access-file."}
}

// forClients is what the addresses for clients speak; nil for plain text.
func (s *security) forClients() *tls.Config {
	if s.keyring == nil {
		return nil
	}
	return s.keyring.ForClients()
}

// expiry of the certificate, in seconds since 1970; 0 without TLS.
func (s *security) expiry() float64 {
	if s.keyring == nil {
		return 0
	}
	return float64(s.keyring.Expires().UnixNano()) / float64(time.Second)
}

// reloadFailed says that something is used that is older than its files.
func (s *security) reloadFailed() bool {
	for _, w := range s.watched {
		if w.failed.Load() {
			return true
		}
	}
	return false
}
