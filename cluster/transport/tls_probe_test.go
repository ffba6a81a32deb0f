package transport

import (
	"crypto/tls"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
)

// reloadedNode is an endpoint whose certificate and CAs a test replaces.
type reloadedNode struct {
	*endpoint
	log      *logBuffer
	settings certificate.Settings
}

// install gives the node a certificate from the first CA, and lets it trust all of them.
func (n *reloadedNode) install(t *testing.T, cas ...*certificatetest.Folder) {
	issued, err := cas[0].Node("c", n.settings.Node, nil, time.Hour)
	require.NoError(t, err)
	var trusted []byte
	for _, ca := range cas {
		text, err := os.ReadFile(ca.File("ca.pem"))
		require.NoError(t, err)
		trusted = append(trusted, text...)
	}
	require.NoError(t, os.WriteFile(n.settings.Certificate, issued.Certificate, 0o600))
	require.NoError(t, os.WriteFile(n.settings.Key, issued.Key, 0o600))
	require.NoError(t, os.WriteFile(n.settings.Authorities, trusted, 0o600))
	if n.endpoint != nil {
		require.NoError(t, n.keyring.Load())
	}
}

func newReloadedNode(t *testing.T, id uint64, version uint16, ca *certificatetest.Folder) *reloadedNode {
	n := &reloadedNode{settings: certificatetest.New(t).Settings("node", "c", id)}
	n.settings.VersionMin = version
	n.install(t, ca)
	k, err := certificate.Open(n.settings)
	require.NoError(t, err)
	n.endpoint, n.log = newTLSEndpoint(t, id, k)
	return n
}

func TestAProbeFindsWhoRefusesACertificate(t *testing.T) {
	old, next := certificatetest.New(t), certificatetest.New(t)
	a, b := newReloadedNode(t, 1, tls.VersionTLS13, old), newReloadedNode(t, 2, tls.VersionTLS12, old)
	connect(a.endpoint, b.endpoint)
	awaitLinks(t, a.endpoint, b.endpoint)
	awaitLinks(t, b.endpoint, a.endpoint)
	logged, connects := b.log.String(), b.Stats()[Control].Connects
	probe := func() (refusal error) {
		eventually(t, "the probe gets an answer", func() bool {
			var accepted bool
			accepted, refusal = a.ProbeTLS(background(t), 2)
			return accepted || refusal != nil
		})
		return refusal
	}
	require.NoError(t, probe())
	a.install(t, next, old)
	require.ErrorContains(t, probe(), "node 2 refuses the certificate of this node")
	a.install(t, next)
	require.ErrorContains(t, probe(), "this node refuses the certificate of node 2")
	b.install(t, next, old)
	require.NoError(t, probe())
	require.Equal(t, logged, b.log.String())
	require.Equal(t, connects, b.Stats()[Control].Connects)

	// Neither a peer that is down nor another node at its address is a refusal.
	b.Close()
	stranger := newReloadedNode(t, 3, tls.VersionTLS13, old)
	for _, address := range []string{b.address, stranger.address} {
		a.SetPeers(map[uint64]string{4: address})
		accepted, refusal := a.ProbeTLS(background(t), 4)
		require.False(t, accepted)
		require.NoError(t, refusal)
	}
}
