package host

import (
	"crypto/tls"
	"errors"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cluster/host/internal/config"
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
	w := newWatched("certificate", c.TLS.Certificate, c.TLS.Key, c.TLS.CA)
	if s.keyring, err = config.OpenKeyring(c); err != nil {
		return s, err
	}
	if s.keyring != nil {
		w.load = s.keyring.Load
		s.watched = append(s.watched, w)
	}
	file := c.Server.AccessFile
	if file == "" {
		return s, nil
	}
	w = newWatched("access file", file)
	if s.access, err = access.Open(file); err != nil {
		return s, &ConfigError{Field: "server.access-file", Value: file, Text: errors.Unwrap(err).Error()}
	}
	w.load = s.access.Load
	s.watched = append(s.watched, w)
	return s, nil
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
