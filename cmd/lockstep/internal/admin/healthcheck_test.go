package admin

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/stretchr/testify/require"
)

func TestAsk(t *testing.T) {
	node := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == string(readinessPath) {
			http.Error(w, "no leader is known", http.StatusServiceUnavailable)
		}
	}))
	address := &host.Config{HTTPAddress: strings.TrimPrefix(node.URL, "http://"), TLS: host.Default().TLS}
	require.NoError(t, checkHealth(withinMinute(t), address, livenessPath))
	err := checkHealth(withinMinute(t), address, readinessPath)
	require.Equal(t, exit.Failure, exit.CodeOf(err))
	require.ErrorContains(t, err, "no leader is known")

	node.Close()
	err = checkHealth(withinMinute(t), address, livenessPath)
	require.Equal(t, exit.Unavailable, exit.CodeOf(err))
	require.ErrorContains(t, err, "refused")
}

// A node that requires client certificates is queried with its own certificate. A node with another
// id does not pass for the configured node.
func TestAskOverMutualTLS(t *testing.T) {
	folder := certificatetest.New(t)
	folder.Keyring("demo", 1)
	c := host.Default()
	c.Cluster, c.Node, c.DataDir = "demo", 1, t.TempDir()+"/node"
	c.HTTPAddress, c.GRPCAddress, c.PeerAddress, c.AdminAddress = "127.0.0.1:0", "127.0.0.1:0", "127.0.0.1:0", ""
	c.TLS.Certificate, c.TLS.Key, c.TLS.CA, c.TLS.ClientCertificates =
		folder.File("node.pem"), folder.File("node-key.pem"), folder.File("ca.pem"), "required"
	h, err := host.Open(c, host.Dependencies{})
	require.NoError(t, err)
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- h.Run(ctx) }()
	t.Cleanup(func() { stop(); require.NoError(t, <-ended) })
	c.HTTPAddress, _, _, _ = h.Addresses()

	require.NoError(t, checkHealth(withinMinute(t), &c, livenessPath))
	require.Eventually(t, func() bool {
		return checkHealth(withinMinute(t), &c, readinessPath) == nil
	}, time.Minute, 10*time.Millisecond)

	plain := c
	plain.TLS = host.Default().TLS
	require.Error(t, checkHealth(withinMinute(t), &plain, livenessPath))

	folder.Keyring("demo", 2)
	c.Node = 2
	err = checkHealth(withinMinute(t), &c, livenessPath)
	require.ErrorContains(t, err, "identifies lockstep:demo/node/1")
	expired, err := folder.Node("demo", 2, certificatetest.Hosts, -time.Minute)
	folder.Write("node", expired, err)
	require.Equal(t, exit.Unavailable, exit.CodeOf(checkHealth(withinMinute(t), &c, livenessPath)))
	c.TLS.CA = "nowhere.pem"
	require.Equal(t, exit.Usage, exit.CodeOf(checkHealth(withinMinute(t), &c, livenessPath)))
}

func TestReachable(t *testing.T) {
	for listen, want := range map[string]string{
		"0.0.0.0:8081": "127.0.0.1:8081", ":8081": "127.0.0.1:8081", "[::]:8081": "[::1]:8081",
		"10.0.0.1:8081": "10.0.0.1:8081", "node-1:8081": "node-1:8081",
	} {
		require.Equal(t, want, localDialAddress(listen), listen)
	}
}
