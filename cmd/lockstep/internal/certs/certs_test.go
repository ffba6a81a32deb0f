package certs

import (
	"cmp"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"os"
	"sync"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

func options(dir string) Options {
	return Options{
		Dir: dir, Cluster: "c", Nodes: []uint64{1, 2}, Clients: []string{"alice"}, Hosts: []string{"localhost"},
		Validity: time.Hour,
	}
}

func TestNodesTakeWhatIsMade(t *testing.T) {
	dir := t.TempDir() + "/certs"
	made, err := Generate(options(dir))
	require.NoError(t, err)
	require.Equal(t, []string{"ca", "node-1", "node-2", "alice"}, made)
	later := options(dir)
	later.Nodes, later.Clients = []uint64{3}, nil
	made, err = Generate(later)
	require.NoError(t, err)
	require.Equal(t, []string{"node-3"}, made, "the authority was there")
	for _, id := range []uint64{1, 2, 3} {
		file, key := Files(dir, NodeName(id))
		_, err := certificate.Open(certificate.Settings{
			Cluster: "c", Node: id, Certificate: file, Key: key, Authorities: CAFile(dir), VersionMin: tls.VersionTLS13,
		})
		require.NoError(t, err)
		s, err := os.Stat(key)
		require.NoError(t, err)
		require.Equal(t, os.FileMode(0o600), s.Mode().Perm())
	}
}

// writeAuthority writes a CA with an RSA key, as kubeadm does. With a nil parent it is a root.
func writeAuthority(t *testing.T, c, parent *x509.Certificate, key *rsa.PrivateKey) (file, keyFile string) {
	c.BasicConstraintsValid = true
	der, err := x509.CreateCertificate(rand.Reader, c, cmp.Or(parent, c), key.Public(), key)
	require.NoError(t, err)
	file, keyFile = Files(t.TempDir(), "authority")
	require.NoError(t, os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600))
	require.NoError(t, os.WriteFile(keyFile,
		pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}), 0o600))
	return file, keyFile
}

func TestAnExistingAuthoritySigns(t *testing.T) {
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	require.NoError(t, err)
	template := func(name string, isCA bool, validity time.Duration) *x509.Certificate {
		return &x509.Certificate{Subject: pkix.Name{CommonName: name}, IsCA: isCA, NotAfter: time.Now().Add(validity)}
	}
	root := template("root", true, time.Hour)
	trusted, _ := writeAuthority(t, root, nil, key)
	for _, c := range []struct {
		signer  *x509.Certificate
		refusal string
	}{
		{root, ""},
		{template("intermediate", true, time.Hour), ""},
		{template("server", false, time.Hour), "no authority"},
		{template("old", true, -time.Hour), "expired"},
	} {
		o := options(t.TempDir() + "/certs")
		o.CA, o.CAKey = writeAuthority(t, c.signer, root, key)
		made, err := Generate(o)
		if c.refusal != "" {
			require.ErrorContains(t, err, c.refusal)
			require.Equal(t, exit.Usage, exit.CodeOf(err))
			require.NoDirExists(t, o.Dir)
			continue
		}
		require.NoError(t, err)
		require.Equal(t, []string{"node-1", "node-2", "alice"}, made)
		file, keyFile := Files(o.Dir, NodeName(1))
		_, err = certificate.Open(certificate.Settings{
			Cluster: "c", Node: 1, Certificate: file, Key: keyFile, Authorities: trusted, VersionMin: tls.VersionTLS13,
		})
		require.NoError(t, err, c.signer.Subject)
	}
}

func TestNothingIsWrittenOver(t *testing.T) {
	dir := t.TempDir()
	_, key := Files(dir, "alice")
	require.NoError(t, os.WriteFile(key, []byte("mine"), 0o600))
	_, err := Generate(options(dir))
	require.Equal(t, exit.Failure, exit.CodeOf(err))
	require.ErrorContains(t, err, "alice.pem or its key exists already")
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, entries, 1, "nothing was made")
}

func TestNamesThatAreNoFiles(t *testing.T) {
	for _, name := range []string{"", "../x", "a/b", ".hidden", "ca", "node-1"} {
		o := options(t.TempDir())
		o.Clients = []string{name}
		_, err := Generate(o)
		require.Equal(t, exit.Usage, exit.CodeOf(err), name)
	}
}

func TestADamagedAuthorityIsToldSo(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(CAFile(dir), []byte("x"), 0o600))
	_, err := Generate(options(dir))
	require.Equal(t, exit.BadData, exit.CodeOf(err))
}

func TestConcurrentCommandsShareOneAuthority(t *testing.T) {
	dir, errs := t.TempDir(), make([]error, 8)
	var commands sync.WaitGroup
	for i := range errs {
		o := options(dir)
		o.Nodes, o.Clients = []uint64{uint64(1 + i/2)}, nil
		commands.Go(func() { _, errs[i] = Generate(o) })
	}
	commands.Wait()
	for i := range uint64(len(errs) / 2) {
		require.True(t, (errs[2*i] == nil) != (errs[2*i+1] == nil), "one of each pair succeeds: %v", errs)
		file, key := Files(dir, NodeName(i+1))
		_, err := certificate.Open(certificate.Settings{
			Cluster: "c", Node: i + 1, Certificate: file, Key: key, Authorities: CAFile(dir),
			VersionMin: tls.VersionTLS13,
		})
		require.NoError(t, err)
	}
}
