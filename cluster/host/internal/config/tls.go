package config

import (
	"bytes"
	"crypto/tls"
	"errors"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/internal/lib/textfile"
)

// clientCertificates and tlsVersions map the values of tls.client-certificates and tls.version-min.
var (
	clientCertificates = map[string]tls.ClientAuthType{
		"none": tls.NoClientCert, "optional": tls.VerifyClientCertIfGiven, "required": tls.RequireAndVerifyClientCert}
	tlsVersions = map[string]uint16{"1.2": tls.VersionTLS12, "1.3": tls.VersionTLS13}
)

// enabled reports whether the addresses for clients and peers use TLS.
func (t *TLSConfig) enabled() bool { return t.Certificate != "" }

func (c *Config) validateTLS() error {
	t := &c.TLS
	files := []struct{ field, file string }{{"tls.certificate", t.Certificate}, {"tls.key", t.Key}, {"tls.ca", t.CA}}
	for _, f := range files {
		if f.file == "" && (t.Certificate != "" || t.Key != "" || t.CA != "") {
			return &ConfigError{f.field, f.file, "tls.certificate, tls.key and tls.ca are set together, " +
				"or none of them: `lockstep certs` makes the files"}
		}
	}
	const needsTLS = "it needs TLS: set tls.certificate, tls.key and tls.ca, or remove it"
	if t.CRL != "" && !t.enabled() {
		return &ConfigError{"tls.crl", t.CRL, needsTLS}
	}
	if t.ClientCertificates == "required" && !t.enabled() {
		return &ConfigError{"tls.client-certificates", t.ClientCertificates, needsTLS}
	}
	if _, ok := clientCertificates[t.ClientCertificates]; !ok {
		return &ConfigError{"tls.client-certificates", t.ClientCertificates, "one of none, optional, required"}
	}
	if _, ok := tlsVersions[t.VersionMin]; !ok {
		return &ConfigError{"tls.version-min", t.VersionMin, "one of 1.2, 1.3"}
	}
	return nil
}

// ExpiredError reports that the configured certificate has expired or is not valid yet, but is
// otherwise correct. The node can start without a change of settings once the files are replaced or
// the clock is corrected. It wraps a *ConfigError.
type ExpiredError struct{ Setting *ConfigError }

func (e *ExpiredError) Error() string { return e.Setting.Error() }

func (e *ExpiredError) Unwrap() error { return e.Setting }

// OpenKeyring reads the files of the section tls. It returns nil without TLS.
func OpenKeyring(c *Config) (*certificate.Keyring, error) {
	t := &c.TLS
	if !t.enabled() {
		return nil, nil
	}
	k, err := certificate.Open(certificate.Settings{
		Cluster: c.Cluster, Node: c.Node, Certificate: t.Certificate, Key: t.Key, Authorities: t.CA, Revocations: t.CRL,
		Clients: clientCertificates[t.ClientCertificates], VersionMin: tlsVersions[t.VersionMin],
	})
	if wrong := (*certificate.FileError)(nil); errors.As(err, &wrong) {
		field := map[string]string{
			t.CRL: "tls.crl", t.Key: "tls.key", t.CA: "tls.ca", t.Certificate: "tls.certificate",
		}[wrong.File]
		bad := &ConfigError{field, wrong.File, wrong.Err.Error()}
		if expired := (*certificate.ExpiredError)(nil); errors.As(err, &expired) {
			return nil, &ExpiredError{bad}
		}
		return nil, bad
	}
	return k, err
}

// ToSelf returns the TLS configuration with which a health probe on the node's machine connects to
// the node's addresses for clients. The probe presents the node's own certificate, and requires a
// certificate of the same node. The result is nil without TLS. Any error is a *ConfigError.
func (c *Config) ToSelf() (*tls.Config, error) {
	if err := c.validateTLS(); err != nil {
		return nil, err
	}
	// A node keeps its previous revocation list if the file is damaged, so its probe must not fail.
	probe := *c
	probe.TLS.CRL = ""
	k, err := OpenKeyring(&probe)
	if k == nil || err != nil {
		return nil, err
	}
	return k.ToNode(c.Node), nil
}

// AuthenticatesClients reports whether a client needs a certificate or a token.
func (c *Config) AuthenticatesClients() bool {
	return c.Server.AccessFile != "" || (c.TLS.enabled() && c.TLS.ClientCertificates == "required")
}

// validateAuthentication refuses TLS that admits every client on a network. etcd requires client
// certificates as soon as it has a CA for them, so its operators expect the same here. The setting
// insecure is no consent, since a node in a container needs it for its admin address.
func (c *Config) validateAuthentication() error {
	if !c.TLS.enabled() || c.AuthenticatesClients() || c.Server.AllowAnonymous {
		return nil
	}
	for _, address := range []string{c.HTTPAddress, c.GRPCAddress, c.EtcdAddress} {
		if address != "" && !isLoopback(address) {
			return &ConfigError{"tls.client-certificates", c.TLS.ClientCertificates, "every client that reaches " +
				address + " could read and write all keys: set it to required, or set server.access-file; " +
				"to admit every client, set server.allow-anonymous"}
		}
	}
	return nil
}

// SecurityWarnings warns of a revocation list in the CA file, where some other servers expect it.
func SecurityWarnings(c *Config) []string {
	if !c.TLS.enabled() || c.TLS.CRL != "" {
		return nil
	}
	// OpenKeyring reports a file that can't be read.
	if text, _ := textfile.ReadFile(c.TLS.CA); bytes.Contains(text, []byte("BEGIN X509 CRL")) {
		return []string{"The revocation list in tls.ca has no effect. Set tls.crl to that file."}
	}
	return nil
}
