package host

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/client"
)

// The value takes longer than an attempt on its way to the leader, and again to the followers.
func TestAForwardedWriteCrossesSlowLinksBetweenNodes(t *testing.T) {
	t.Parallel()
	for _, transport := range []string{"grpc", "direct"} {
		t.Run(transport, func(t *testing.T) {
			g := newGroup(t, 3, func(c *Config) { c.PeerTransport = transport })
			g.withNetwork().rate.Store(1 << 20)
			follower := g.startStable().follower().config.GRPCAddress
			c, err := client.New(client.Config{Addresses: []string{follower}, AttemptTimeout: 400 * time.Millisecond})
			require.NoError(t, err)
			defer c.Close()
			put, err := c.Put(testContext(t), []byte("k"), make([]byte, 512<<10), client.Node(follower))
			require.NoError(t, err)
			require.EqualValues(t, 1, put.Version)
		})
	}
}
