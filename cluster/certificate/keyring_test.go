package certificate_test

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io"
	"net"
	"os"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/stretchr/testify/require"
)

// nodes of the tests belong to this cluster.
const cluster = "c"

// echo answers on a listener what it is sent, and tells how each handshake came out.
func echo(t *testing.T, c *tls.Config) (address string, handshakes <-chan error) {
	l, err := tls.Listen("tcp", "127.0.0.1:0", c)
	require.NoError(t, err)
	t.Cleanup(func() { l.Close() })
	outcomes := make(chan error, 16)
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer conn.Close()
				outcomes <- conn.(*tls.Conn).Handshake()
				_, _ = io.Copy(conn, conn)
			}()
		}
	}()
	return l.Addr().String(), outcomes
}

// talk sends a byte and waits for it to come back: with TLS 1.3 a client learns only then that it
// was refused.
func talk(c net.Conn) error {
	_ = c.SetDeadline(time.Now().Add(time.Minute))
	if _, err := c.Write([]byte{7}); err != nil {
		return err
	}
	_, err := io.ReadFull(c, make([]byte, 1))
	return err
}

func dial(t *testing.T, address string, c *tls.Config) (net.Conn, error) {
	conn, err := tls.Dial("tcp", address, c)
	if err != nil {
		return nil, err
	}
	t.Cleanup(func() { conn.Close() })
	return conn, talk(conn)
}

func TestANodeIsKnownByItsCertificate(t *testing.T) {
	ours, theirs := certificatetest.New(t), certificatetest.New(t)
	one, two := ours.Keyring(cluster, 1), ours.Keyring(cluster, 2)
	address, outcomes := echo(t, two.ForPeers())
	_, err := dial(t, address, one.ToNode(2))
	require.NoError(t, err)
	require.NoError(t, <-outcomes)

	_, err = dial(t, address, one.ToNode(3))
	require.ErrorContains(t, err, "identifies lockstep:c/node/2, not lockstep:c/node/3")
	require.Error(t, <-outcomes)

	_, err = dial(t, address, theirs.Keyring(cluster, 1).ToNode(2))
	require.ErrorAs(t, err, new(x509.UnknownAuthorityError))
	require.Error(t, <-outcomes)
}

func TestPeersMustShowACertificate(t *testing.T) {
	p, other := certificatetest.New(t), certificatetest.New(t)
	k := p.Keyring(cluster, 2)
	for _, test := range []struct {
		name    string
		shown   []tls.Certificate
		refusal string
	}{
		{"none", nil, "didn't provide a certificate"},
		{"expired", []tls.Certificate{p.Pair(p.Node(cluster, 1, nil, -time.Minute))}, "expired"},
		{"another authority's", []tls.Certificate{other.Pair(other.Node(cluster, 1, nil, time.Hour))},
			"unknown authority"},
	} {
		t.Run(test.name, func(t *testing.T) {
			address, outcomes := echo(t, k.ForPeers())
			_, err := dial(t, address, &tls.Config{InsecureSkipVerify: true, Certificates: test.shown})
			require.Error(t, err)
			require.ErrorContains(t, <-outcomes, test.refusal)
		})
	}
}

func TestAnExpiredNodeIsNotTalkedTo(t *testing.T) {
	p := certificatetest.New(t)
	address, _ := echo(t, &tls.Config{Certificates: []tls.Certificate{p.Pair(p.Node(cluster, 2, nil, -time.Minute))}})
	_, err := dial(t, address, p.Keyring(cluster, 1).ToNode(2))
	require.ErrorContains(t, err, "expired")
}

func TestOldVersionsAreRefused(t *testing.T) {
	p := certificatetest.New(t)
	k := p.Keyring(cluster, 1)
	old := &tls.Config{InsecureSkipVerify: true, MaxVersion: tls.VersionTLS12}
	address, _ := echo(t, k.ForClients())
	_, err := dial(t, address, old)
	require.ErrorContains(t, err, "protocol version")
	s := p.Settings("node", cluster, 1)
	s.VersionMin = tls.VersionTLS12
	k, err = certificate.Open(s)
	require.NoError(t, err)
	address, _ = echo(t, k.ForClients())
	_, err = dial(t, address, old)
	require.NoError(t, err)
}

func issue(p *certificatetest.Folder, name string, lasts time.Duration) {
	issued, err := p.Node(cluster, 1, certificatetest.Hosts, lasts)
	p.Write(name, issued, err)
}

func TestFilesThatCanNotBeUsed(t *testing.T) {
	p, other := certificatetest.New(t), certificatetest.New(t)
	issue(p, "node", time.Hour)
	issue(p, "expired", -time.Minute)
	issue(other, "node", time.Hour)
	client, err := p.Client("alice", time.Hour)
	p.Write("client", client, err)
	require.NoError(t, os.WriteFile(p.File("text"), []byte("hello"), 0o600))
	for name, test := range map[string]struct {
		change func(*certificate.Settings)
		file   string
		text   string
	}{
		"no file": {func(s *certificate.Settings) {
			s.Certificate = p.File("absent")
		}, p.File("absent"), "no such file"},
		"no authority": {func(s *certificate.Settings) {
			s.Authorities = p.File("text")
		}, p.File("text"), "no certificate in PEM form"},
		"no key": {func(s *certificate.Settings) { s.Key = p.File("text") }, p.File("text"),
			"no key in PEM form"},
		"another key": {func(s *certificate.Settings) {
			s.Key = p.File("ca-key.pem")
		}, p.File("node.pem"), "private key does not match"},
		"another node": {func(s *certificate.Settings) { s.Node = 2 }, p.File("node.pem"),
			"not lockstep:c/node/2"},
		"another authority": {func(s *certificate.Settings) {
			s.Authorities = other.File("ca.pem")
		}, p.File("node.pem"), "peers would refuse it"},
		"expired": {func(s *certificate.Settings) {
			s.Certificate, s.Key = p.File("expired.pem"), p.File("expired-key.pem")
		}, p.File("expired.pem"),
			"expired"},
		"for clients only": {func(s *certificate.Settings) {
			s.Certificate, s.Key = p.File("client.pem"), p.File("client-key.pem")
		}, p.File("client.pem"),
			"incompatible key usage"},
	} {
		t.Run(name, func(t *testing.T) {
			s := p.Settings("node", cluster, 1)
			test.change(&s)
			_, err := certificate.Open(s)
			var named *certificate.FileError
			require.True(t, errors.As(err, &named), "%v", err)
			require.Equal(t, test.file, named.File)
			require.ErrorContains(t, err, test.text)
		})
	}
}

// ExpiredError is only for a certificate that would be valid at another time, since a supervisor
// retries a start after that error.
func TestWhatHasExpired(t *testing.T) {
	p := certificatetest.New(t)
	issue(p, "current", time.Hour)
	issue(p, "expired", -time.Minute)
	client, err := p.Client("alice", -time.Minute)
	p.Write("client", client, err)
	brief, issued, err := certificate.NewAuthority("brief", -time.Minute)
	p.Write("brief", issued, err)
	issued, err = brief.Node(cluster, 1, certificatetest.Hosts, time.Hour)
	p.Write("outlives", issued, err)
	for name, test := range map[string]struct {
		file, authority string
		node            uint64
		expired         bool
	}{
		"expired":                  {"expired", "ca", 1, true},
		"the authority expired":    {"outlives", "brief", 1, true},
		"expired, of another node": {"expired", "ca", 2, false},
		"expired, of a client":     {"client", "ca", 1, false},
		"of another authority":     {"current", "brief", 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := p.Settings(test.file, cluster, test.node)
			s.Authorities = p.File(test.authority + ".pem")
			_, err := certificate.Open(s)
			require.Error(t, err)
			var expired *certificate.ExpiredError
			require.Equal(t, test.expired, errors.As(err, &expired), "%v", err)
		})
	}
}

// A certificate is of no use any more once its authority expires.
func TestTheAuthorityMayExpireFirst(t *testing.T) {
	p := certificatetest.New(t)
	authority, issued, err := certificate.NewAuthority("brief", time.Hour)
	p.Write("ca", issued, err)
	issued, err = authority.Node(cluster, 1, certificatetest.Hosts, 100*time.Hour)
	p.Write("node", issued, err)
	k, err := certificate.Open(p.Settings("node", cluster, 1))
	require.NoError(t, err)
	require.WithinDuration(t, time.Now().Add(time.Hour), k.Expires(), 30*time.Minute)
}

// New files count for new connections. Old connections live on, and files that are broken change
// nothing.
func TestLoadUnderAConnection(t *testing.T) {
	p := certificatetest.New(t)
	k := p.Keyring(cluster, 1)
	address, _ := echo(t, k.ForPeers())
	shown := func(c net.Conn) time.Time { return c.(*tls.Conn).ConnectionState().PeerCertificates[0].NotAfter }
	old, err := dial(t, address, k.ToNode(1))
	require.NoError(t, err)

	issue(p, "node", 2*time.Hour)
	require.NoError(t, k.Load())
	renewed, err := dial(t, address, k.ToNode(1))
	require.NoError(t, err)
	require.Greater(t, shown(renewed).Sub(shown(old)), 50*time.Minute)
	require.Equal(t, shown(renewed), k.Expires())
	require.NoError(t, talk(old))

	require.NoError(t, os.WriteFile(p.File("node.pem"), []byte("half a fi"), 0o600))
	require.Error(t, k.Load())
	again, err := dial(t, address, k.ToNode(1))
	require.NoError(t, err)
	require.Equal(t, shown(renewed), shown(again))

	issue(p, "node", time.Hour)
	_, next, err := certificate.NewAuthority("next", time.Hour)
	p.Write("ca", next, err)
	require.ErrorContains(t, k.Load(), "unknown authority")
}
