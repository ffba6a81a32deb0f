package certs

import (
	"crypto/tls"
	"os"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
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
