package host

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cluster/host/internal/config"
	"github.com/lockstepdb/lockstep/cluster/server/access"
)

// security holds the node's TLS keyring and access list, and the watchers that reload them.
type security struct {
	keyring  *certificate.Keyring // nil: plain text
	access   *access.List         // nil: every client may do everything
	watchers []*fileWatcher

	tlsFiles    *fileWatcher           // the keyring's watcher
	tlsReloaded atomic.Bool            // set by a reload, and cleared by runTLSProbes
	peerWarning atomic.Pointer[string] // nil unless the last probes found a refusal
}

// openSecurity reads the configured certificate and access file. Any error is a *ConfigError.
func openSecurity(c *Config) (s *security, err error) {
	s = &security{}
	w := newFileWatcher("certificate", c.TLS.Certificate, c.TLS.Key, c.TLS.CA, c.TLS.CRL)
	if s.keyring, err = config.OpenKeyring(c); err != nil {
		return s, err
	}
	if s.keyring != nil {
		w.load, s.tlsFiles = s.keyring.Load, w
		s.watchers = append(s.watchers, w)
	}
	file := c.Server.AccessFile
	if file == "" {
		return s, nil
	}
	w = newFileWatcher("access file", file)
	if s.access, err = access.Open(file); err != nil {
		text := errors.Unwrap(err).Error()
		if errors.Is(err, fs.ErrPermission) {
			text += fmt.Sprintf(": this process runs as user %d, who must be able to read the file and enter its "+
				"directory", os.Geteuid())
		}
		return s, &ConfigError{Field: "server.access-file", Value: file, Text: text}
	}
	w.load = s.access.Load
	s.watchers = append(s.watchers, w)
	return s, nil
}

// CheckSecurityFiles returns the error with which a node would refuse its certificates or its
// access file.
func CheckSecurityFiles(c *Config) error {
	_, err := openSecurity(c)
	return err
}

// clientTLSConfig returns the TLS configuration of the listeners for clients, or nil for plain
// text.
func (s *security) clientTLSConfig() *tls.Config {
	if s.keyring == nil {
		return nil
	}
	return s.keyring.ForClients()
}

// expiry returns when the certificate expires, in seconds since 1970, or 0 without TLS.
func (s *security) expiry() float64 {
	if s.keyring == nil {
		return 0
	}
	return float64(s.keyring.Expires().UnixNano()) / float64(time.Second)
}

// reloadFailed reports whether a changed certificate or access file could not be loaded.
func (s *security) reloadFailed() bool {
	for _, w := range s.watchers {
		if w.failure.Load() != nil {
			return true
		}
	}
	return false
}
