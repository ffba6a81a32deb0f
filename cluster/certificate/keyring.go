package certificate

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/textfile"
)

// Settings of a Keyring.
type Settings struct {
	Cluster string // together with Node, whom the certificate must speak for
	Node    uint64

	Certificate string // PEM file: the node's certificate, then those between it and the authority
	Key         string // PEM file: the certificate's private key
	Authorities string // PEM file: who may sign the certificates of nodes and clients

	// Clients says whether clients show certificates: tls.NoClientCert, tls.VerifyClientCertIfGiven or tls.RequireAndVerifyClientCert.
	Clients    tls.ClientAuthType
	VersionMin uint16 // tls.VersionTLS13 or tls.VersionTLS12
}

// FileError is a file that can't be used.
type FileError struct {
	File string
	Err  error
}

func (e *FileError) Error() string { return fmt.Sprintf("%s: %v", e.File, e.Err) }

func (e *FileError) Unwrap() error { return e.Err }

// ExpiredError is a certificate that can't be used now, because it, or one that it was signed with, has expired or is not valid yet. It could
// be used at another time: nothing else is wrong with it.
type ExpiredError struct{ Err error }

func (e *ExpiredError) Error() string { return e.Err.Error() }

func (e *ExpiredError) Unwrap() error { return e.Err }

// Keyring holds a node's certificate and the authorities that it trusts. All methods but Load may be called from anywhere.
type Keyring struct {
	settings Settings
	current  atomic.Pointer[keys]
}

// keys are what one Load has read. They never change.
type keys struct {
	certificate     tls.Certificate
	authorities     *x509.CertPool
	begins, expires time.Time   // of the certificate and those that it was signed with
	peers, clients  *tls.Config // of the listening side
}

// Open reads the files. The error is a *FileError.
func Open(s Settings) (*Keyring, error) {
	k := &Keyring{settings: s}
	return k, k.Load()
}

// Load reads the files again. Handshakes from now on use what it read; connections that exist go on. When it fails nothing changes.
func (k *Keyring) Load() error {
	s := &k.settings
	authorities, err := readAuthorities(s.Authorities)
	if err != nil {
		return &FileError{s.Authorities, err}
	}
	certificate, err := readPair(s.Certificate, s.Key)
	if err != nil {
		return err
	}
	expires, err := s.usable(certificate, authorities, time.Now())
	if err != nil {
		return &FileError{s.Certificate, err}
	}
	n := &keys{certificate: certificate, authorities: authorities, begins: certificate.Leaf.NotBefore, expires: expires}
	n.peers = s.listening(n, tls.RequireAndVerifyClientCert)
	n.clients = s.listening(n, s.Clients)
	k.current.Store(n)
	return nil
}

// readAuthorities takes every certificate of a PEM file.
func readAuthorities(file string) (*x509.CertPool, error) {
	text, err := readFile(file)
	if err != nil {
		return nil, err
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(text) {
		return nil, errors.New("it holds no certificate in PEM form")
	}
	return pool, nil
}

// readPair reads a certificate with its chain, and its key.
func readPair(file, keyFile string) (tls.Certificate, error) {
	text, err := readFile(file)
	if err != nil {
		return tls.Certificate{}, &FileError{file, err}
	}
	key, err := readFile(keyFile)
	if err != nil {
		return tls.Certificate{}, &FileError{keyFile, err}
	}
	if block, _ := pem.Decode(key); block == nil {
		return tls.Certificate{}, &FileError{keyFile, errors.New("it holds no key in PEM form")}
	}
	pair, err := tls.X509KeyPair(text, key)
	if err != nil {
		return tls.Certificate{}, &FileError{file, fmt.Errorf("with the key %s: %w", keyFile, err)}
	}
	return pair, nil
}

// readFile drops the path that the operating system's errors repeat.
func readFile(file string) ([]byte, error) {
	text, err := textfile.ReadFile(file)
	if e := (*os.PathError)(nil); errors.As(err, &e) {
		err = e.Err
	}
	return text, err
}

// usable checks a certificate as a peer will, which is better now than when all of them refuse it, and returns until when it can be used.
func (s *Settings) usable(c tls.Certificate, authorities *x509.CertPool, now time.Time) (until time.Time, err error) {
	until, misnamed := c.Leaf.NotAfter, speaksFor(c.Leaf, s.Cluster, s.Node)
	for _, use := range []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth} {
		ends, err := verify(c.Leaf, between(c), authorities, use, now)
		if err == nil {
			until = earlier(until, ends)
			continue
		}
		refused := fmt.Errorf("%w; peers would refuse it (a node needs a certificate for servers and clients that an authority in %s signed)", err, s.Authorities)
		for _, other := range []time.Time{c.Leaf.NotBefore, c.Leaf.NotAfter} {
			if _, err := verify(c.Leaf, between(c), authorities, use, other); err == nil && misnamed == nil {
				return until, &ExpiredError{refused}
			}
		}
		return until, refused
	}
	return until, misnamed
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// between are the certificates behind the first one. Those that can't be parsed are of no use to anybody.
func between(c tls.Certificate) []*x509.Certificate {
	var all []*x509.Certificate
	for _, der := range c.Certificate[1:] {
		if parsed, err := x509.ParseCertificate(der); err == nil {
			all = append(all, parsed)
		}
	}
	return all
}

// verify returns until when the authorities vouch for a certificate: as long as no other of one chain expires.
func verify(leaf *x509.Certificate, rest []*x509.Certificate, authorities *x509.CertPool, use x509.ExtKeyUsage, now time.Time) (until time.Time, err error) {
	o := x509.VerifyOptions{Roots: authorities, Intermediates: x509.NewCertPool(), KeyUsages: []x509.ExtKeyUsage{use}, CurrentTime: now}
	for _, c := range rest {
		o.Intermediates.AddCert(c)
	}
	chains, err := leaf.Verify(o)
	for _, chain := range chains {
		ends := leaf.NotAfter
		for _, c := range chain {
			ends = earlier(ends, c.NotAfter)
		}
		if ends.After(until) {
			until = ends
		}
	}
	return until, err
}

// listening is the configuration of an address under one set of keys.
func (s *Settings) listening(k *keys, clients tls.ClientAuthType) *tls.Config {
	return &tls.Config{MinVersion: s.VersionMin, Certificates: []tls.Certificate{k.certificate}, ClientCAs: k.authorities, ClientAuth: clients,
		SessionTicketsDisabled: true}
}

// ForPeers is the configuration of the address for peers. Each must show a certificate; Speaks judges its name once the peer has said who it is.
func (k *Keyring) ForPeers() *tls.Config {
	return k.following(func(now *keys) *tls.Config { return now.peers })
}

// ForClients is the configuration of an address for clients.
func (k *Keyring) ForClients() *tls.Config {
	return k.following(func(now *keys) *tls.Config { return now.clients })
}

// following chooses the keys of the moment at each handshake.
func (k *Keyring) following(choose func(*keys) *tls.Config) *tls.Config {
	return &tls.Config{MinVersion: k.settings.VersionMin, SessionTicketsDisabled: true,
		GetConfigForClient: func(*tls.ClientHelloInfo) (*tls.Config, error) { return choose(k.current.Load()), nil }}
}

// ToNode is the configuration for connecting to a node, which has to prove that it is that one.
func (k *Keyring) ToNode(node uint64) *tls.Config {
	return &tls.Config{
		MinVersion: k.settings.VersionMin,
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			return &k.current.Load().certificate, nil
		},
		// This turns off only the comparison with the address, and with it the rest of the standard verification, which VerifyConnection does
		// instead: a node is known by its id, wherever it runs.
		InsecureSkipVerify: true,
		VerifyConnection: func(s tls.ConnectionState) error {
			shown := s.PeerCertificates
			if _, err := verify(shown[0], shown[1:], k.current.Load().authorities, x509.ExtKeyUsageServerAuth, time.Now()); err != nil {
				return err
			}
			return k.Speaks(shown[0], node)
		},
	}
}

// Speaks is nil when a certificate, verified before, may speak for a node of this cluster.
func (k *Keyring) Speaks(c *x509.Certificate, node uint64) error {
	return speaksFor(c, k.settings.Cluster, node)
}

// Expires is when the certificate in use can't be used any more: it, or one that it was signed with, expires.
func (k *Keyring) Expires() time.Time { return k.current.Load().expires }

// Begins is from when on the certificate in use is valid.
func (k *Keyring) Begins() time.Time { return k.current.Load().begins }
