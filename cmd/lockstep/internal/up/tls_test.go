package up

import (
	"bytes"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTLSIsRememberedWithItsCertificates(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "data")
	require.NoDirExists(t, tlsDir(dir))
	first := claimDirectory(t, dir, overrides{Nodes: 2, TLS: new(true)})
	require.FileExists(t, filepath.Join(dir, "tls", "node-2.pem"))
	again := claimDirectory(t, dir, overrides{})
	require.Equal(t, first.manifest, again.manifest)

	p, err := newPlan(again.manifest, dir)
	require.NoError(t, err)
	require.Subset(t, p.serveArgs(p.Nodes[1]), []string{"--tls-certificate", filepath.Join(dir, "tls", "node-2.pem")})
	for i := range p.Nodes {
		p.Nodes[i].PID = 1
	}
	_, err = p.dialOptions()
	require.NoError(t, err)
	var out bytes.Buffer
	(&textReporter{out: &out, command: "lockstep"}).printReady(p, 1)
	require.Contains(t, out.String(), "curl --cacert "+filepath.Join(dir, "tls", "ca.pem")+
		" -i https://127.0.0.1:8082/v1/greeting")
	require.Contains(t, out.String(), "lockstep status --tls-ca "+filepath.Join(dir, "tls", "ca.pem"))

	plain := claimDirectory(t, dir, overrides{TLS: new(false)})
	p, err = newPlan(plain.manifest, dir)
	require.NoError(t, err)
	require.NotContains(t, p.serveArgs(p.Nodes[1]), "--tls-certificate")
}
