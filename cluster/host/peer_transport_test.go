package host

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
)

// Nodes 1 and 3 choose direct links, and node 2 has the default.
func TestNodesWithDifferentPeerTransportsShareACluster(t *testing.T) {
	t.Parallel()
	for _, secured := range []bool{false, true} {
		t.Run(fmt.Sprint("TLS ", secured), func(t *testing.T) {
			certificates := certificatetest.New(t)
			g := newGroup(t, 3, func(c *Config) {
				if secured {
					withTLS(certificates)(c)
				}
				if c.Node != 2 {
					c.PeerTransport = "direct"
				}
			}).start()
			g.leader()
			for _, m := range g.members {
				m.awaitReady()
				m.mustPut("k", fmt.Sprint(m.id))
				value, _ := g.members[m.id%3].get("k")
				require.Equal(t, fmt.Sprint(m.id), value)
			}
			for _, link := range []struct{ from, to, direct int }{{1, 3, 1}, {3, 1, 1}, {1, 2, 0}, {2, 1, 0}} {
				m := g.members[link.from-1]
				labels := fmt.Sprintf(`{link="bulk",peer="%d"}`, link.to)
				eventually(t, fmt.Sprintf("the metrics show %+v", link), func() bool {
					metrics := m.metrics()
					return strings.Contains(metrics, "lockstep_peer_connected"+labels+" 1") &&
						strings.Contains(metrics, fmt.Sprint("lockstep_peer_direct", labels, " ", link.direct))
				})
			}
			require.Contains(t, g.members[0].logs.String(), "the links to a peer use gRPC")
			require.NotContains(t, g.members[1].logs.String(), "the links to a peer use gRPC")
		})
	}
}

func TestAnUnknownPeerTransportIsRefused(t *testing.T) {
	c := Default()
	c.Node, c.DataDir, c.PeerTransport = 1, t.TempDir(), "tcp"
	require.EqualError(t, c.Validate(), `peer-transport is "tcp": one of grpc, direct`)
}
