package host

import (
	"crypto"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"math/big"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
)

// A running node reads a changed revocation list, and refuses the certificate on every address.
func TestARevokedCertificateIsRefusedOnEveryAddress(t *testing.T) {
	f := certificatetest.New(t)
	ca, err := tls.LoadX509KeyPair(f.File("ca.pem"), f.File("ca-key.pem"))
	require.NoError(t, err)
	writeList := func(entries ...x509.RevocationListEntry) {
		der, err := x509.CreateRevocationList(rand.Reader,
			&x509.RevocationList{Number: big.NewInt(1), RevokedCertificateEntries: entries},
			ca.Leaf, ca.PrivateKey.(crypto.Signer))
		require.NoError(t, err)
		text := pem.EncodeToMemory(&pem.Block{Type: "X509 CRL", Bytes: der})
		require.NoError(t, os.WriteFile(f.File("crl"), text, 0o600))
	}
	writeList()
	m := newGroup(t, 1, func(c *Config) {
		withTLS(f)(c)
		c.TLS.CRL, c.EtcdAddress = f.File("crl"), "127.0.0.1:0"
	}).start().leader()
	valid, revoked := f.Pair(f.Client("app", time.Hour)), f.Pair(f.Client("app", time.Hour))
	writeList(x509.RevocationListEntry{SerialNumber: revoked.Leaf.SerialNumber, RevocationTime: time.Now()})
	eventually(t, "the list is read", func() bool { return strings.Contains(m.logs.String(), "certificate read again") })

	connect := func(address string, c tls.Certificate) error {
		client := f.ToServers(c)
		client.NextProtos = []string{"h2", "http/1.1"}
		conn, err := tls.Dial("tcp", address, client)
		require.NoError(t, err)
		defer conn.Close()
		// With TLS 1.3 a client learns of the refusal when it reads.
		_, _ = conn.Write([]byte("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\x00\x00\x00\x04\x00\x00\x00\x00\x00"))
		_, err = conn.Read(make([]byte, 1))
		return err
	}
	l := m.host.listeners
	for _, address := range []string{
		l.HTTP.Addr().String(), l.GRPC.Addr().String(), l.Etcd.Addr().String(), l.Peer.Addr().String(),
	} {
		require.NoError(t, connect(address, valid), address)
		require.ErrorContains(t, connect(address, revoked), "bad certificate", address)
	}

	// A list that is being written must not fail the readiness probes of all nodes.
	require.NoError(t, os.WriteFile(f.File("crl"), []byte("-----BEGIN X509 CRL"), 0o600))
	_, err = m.config.ToSelf()
	require.NoError(t, err)

	c := Default()
	c.TLS.Certificate, c.TLS.CA = "node.pem", f.File("crl")
	require.Equal(t, []string{"The revocation list in tls.ca has no effect. Set tls.crl to that file."},
		SecurityWarnings(&c))
	c.TLS.CRL = c.TLS.CA
	require.Empty(t, SecurityWarnings(&c))
}
