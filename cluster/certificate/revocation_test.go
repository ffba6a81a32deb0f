package certificate_test

import (
	"bytes"
	"crypto"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"math/big"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/stretchr/testify/require"
)

func readPair(t *testing.T, f *certificatetest.Folder, name string) tls.Certificate {
	pair, err := tls.LoadX509KeyPair(f.File(name+".pem"), f.File(name+"-key.pem"))
	require.NoError(t, err)
	return pair
}

// revoke returns a revocation list of the directory's CA, in DER form. The list expired yesterday,
// which must make no difference.
func revoke(t *testing.T, f *certificatetest.Folder, revoked ...tls.Certificate) []byte {
	list := &x509.RevocationList{
		Number: big.NewInt(1), ThisUpdate: time.Now().Add(-48 * time.Hour), NextUpdate: time.Now().Add(-24 * time.Hour),
	}
	for _, c := range revoked {
		list.RevokedCertificateEntries = append(list.RevokedCertificateEntries,
			x509.RevocationListEntry{SerialNumber: c.Leaf.SerialNumber, RevocationTime: list.ThisUpdate})
	}
	ca := readPair(t, f, "ca")
	der, err := x509.CreateRevocationList(rand.Reader, list, ca.Leaf, ca.PrivateKey.(crypto.Signer))
	require.NoError(t, err)
	return der
}

func asPEM(list []byte) []byte { return pem.EncodeToMemory(&pem.Block{Type: "X509 CRL", Bytes: list}) }

// openWithLists opens a keyring of node 1 whose file "crl" holds the lists.
func openWithLists(t *testing.T, f *certificatetest.Folder, lists ...[]byte) (*certificate.Keyring, error) {
	require.NoError(t, os.WriteFile(f.File("crl"), slices.Concat(lists...), 0o600))
	s := f.Settings("node", cluster, 1)
	s.Revocations, s.VersionMin = f.File("crl"), tls.VersionTLS12
	return certificate.Open(s)
}

func TestRevokedClientsAreRefused(t *testing.T) {
	f := certificatetest.New(t)
	f.Keyring(cluster, 1)
	// The valid certificate has the same name as the revoked ones.
	client := func() tls.Certificate { return f.Pair(f.Client("app", time.Hour)) }
	valid, one, two := client(), client(), client()
	authority, err := os.ReadFile(f.File("ca.pem"))
	require.NoError(t, err)
	for name, lists := range map[string][][]byte{
		"DER":          {revoke(t, f, one, two)},
		"PEM":          {asPEM(revoke(t, f, one, two))},
		"two DER":      {revoke(t, f, one), revoke(t, f, two)},
		"two PEM":      {asPEM(revoke(t, f, one)), asPEM(revoke(t, f, two))},
		"with text":    {[]byte("Certificate Revocation List (CRL):\n"), asPEM(revoke(t, f, one, two))},
		"after its CA": {authority, asPEM(revoke(t, f, one, two))},
	} {
		k, err := openWithLists(t, f, lists...)
		require.NoError(t, err, name)
		address, outcomes := echo(t, k.ForClients())
		for _, admitted := range []*tls.Config{f.ToServers(valid), f.ToServers()} {
			_, err = dial(t, address, admitted)
			require.NoError(t, err, name)
			require.NoError(t, <-outcomes, name)
		}
		for _, revoked := range []tls.Certificate{one, two} {
			_, err = dial(t, address, f.ToServers(revoked))
			require.Error(t, err, name)
			require.ErrorContains(t, <-outcomes, "is revoked", name)
		}
	}
}

func TestRevokedPeersAreRefusedInBothDirections(t *testing.T) {
	f := certificatetest.New(t)
	two, revoked := f.Keyring(cluster, 2), readPair(t, f, "node")
	f.Keyring(cluster, 1)
	one, err := openWithLists(t, f, revoke(t, f, revoked))
	require.NoError(t, err)

	address, outcomes := echo(t, one.ForPeers())
	_, err = dial(t, address, two.ToNode(1))
	require.Error(t, err)
	require.ErrorContains(t, <-outcomes, "is revoked")

	address, _ = echo(t, two.ForPeers())
	_, err = dial(t, address, one.ToNode(2))
	require.ErrorContains(t, err, "is revoked")
}

// A list applies to the certificates of its own CA, and to all below a CA that it revokes.
func TestRevocationFollowsTheChain(t *testing.T) {
	f := certificatetest.New(t)
	f.Keyring(cluster, 1)
	issue := func(template *x509.Certificate, parent tls.Certificate) tls.Certificate {
		c := f.Pair(f.Client("only its key is used", time.Hour))
		template.NotAfter, template.BasicConstraintsValid = time.Now().Add(time.Hour), true
		if parent.Leaf == nil {
			parent = tls.Certificate{Leaf: template, PrivateKey: c.PrivateKey}
		}
		der, err := x509.CreateCertificate(rand.Reader, template, parent.Leaf, c.Leaf.PublicKey, parent.PrivateKey)
		require.NoError(t, err)
		c.Certificate = append([][]byte{der}, parent.Certificate...)
		c.Leaf, err = x509.ParseCertificate(der)
		require.NoError(t, err)
		return c
	}
	// Like the CAs of kubeadm, the root lacks the key usage for signing lists.
	root := issue(&x509.Certificate{Subject: pkix.Name{CommonName: "root"}, IsCA: true}, tls.Certificate{})
	middle := issue(&x509.Certificate{Subject: pkix.Name{CommonName: "middle"}, IsCA: true}, root)
	client := issue(&x509.Certificate{Subject: pkix.Name{CommonName: "app"}}, middle)
	trusted := slices.Concat(
		pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: readPair(t, f, "ca").Leaf.Raw}),
		pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: root.Leaf.Raw}))
	require.NoError(t, os.WriteFile(f.File("ca.pem"), trusted, 0o600))
	connect := func(list []byte) error {
		k, err := openWithLists(t, f, list)
		require.NoError(t, err)
		address, outcomes := echo(t, k.ForClients())
		_, _ = dial(t, address, f.ToServers(client))
		return <-outcomes
	}
	require.NoError(t, connect(revoke(t, f, client, middle)), "the same serial numbers, of another CA")

	root.Leaf.KeyUsage = x509.KeyUsageCRLSign // only for CreateRevocationList
	list, err := x509.CreateRevocationList(rand.Reader, &x509.RevocationList{
		Number: big.NewInt(1),
		RevokedCertificateEntries: []x509.RevocationListEntry{
			{SerialNumber: middle.Leaf.SerialNumber, RevocationTime: time.Now()}},
	}, root.Leaf, root.PrivateKey.(crypto.Signer))
	require.NoError(t, err)
	require.ErrorContains(t, connect(list), `"CN=middle"`)
}

// A node does not start with a list that it can't use. A running node keeps the previous list.
func TestUnusableRevocationLists(t *testing.T) {
	f := certificatetest.New(t)
	f.Keyring(cluster, 1)
	client := f.Pair(f.Client("app", time.Hour))
	list := revoke(t, f, client)
	running, err := openWithLists(t, f, list)
	require.NoError(t, err)
	address, outcomes := echo(t, running.ForClients())
	flipped := slices.Clone(list)
	flipped[bytes.LastIndex(list, client.Leaf.SerialNumber.Bytes())+5] ^= 1
	for name, lists := range map[string][][]byte{
		"empty":              nil,
		"text":               {[]byte("404 Not Found\n")},
		"cut DER":            {list, list[:100]},
		"cut PEM":            {asPEM(list), asPEM(list)[:100]},
		"cut PEM, then more": {asPEM(list)[:100], []byte("\n"), asPEM(list)},
		"DER, then PEM":      {list, []byte("\n"), asPEM(list)},
		"PEM, then DER":      {asPEM(list), list},
		"a flipped bit":      {flipped},
		"another CA's":       {revoke(t, certificatetest.New(t))},
	} {
		_, err := openWithLists(t, f, lists...)
		var wrong *certificate.FileError
		require.ErrorAs(t, err, &wrong, name)
		require.Equal(t, f.File("crl"), wrong.File, name)
		require.Error(t, running.Load(), name)
		_, _ = dial(t, address, f.ToServers(client))
		require.ErrorContains(t, <-outcomes, "is revoked", name)
	}
}

// A client can't evade a new list by resuming its session. As in etcd, its open connection stays.
func TestAReloadedListAppliesToNewConnections(t *testing.T) {
	for _, version := range []uint16{tls.VersionTLS12, tls.VersionTLS13} {
		f := certificatetest.New(t)
		f.Keyring(cluster, 1)
		k, err := openWithLists(t, f, revoke(t, f))
		require.NoError(t, err)
		address, _ := echo(t, k.ForClients())
		client := f.ToServers(f.Pair(f.Client("app", time.Hour)))
		client.MaxVersion, client.ClientSessionCache = version, tls.NewLRUClientSessionCache(1)
		open, err := dial(t, address, client)
		require.NoError(t, err)

		// The list also revokes the node's own certificate, which prevents only its next start.
		_, err = openWithLists(t, f, revoke(t, f, client.Certificates[0], readPair(t, f, "node")))
		require.ErrorContains(t, err, "give this node a new certificate")
		require.NoError(t, k.Load())
		_, err = dial(t, address, client)
		require.Error(t, err)
		require.NoError(t, talk(open))
	}
}
