package server

import (
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

func TestTheAPIsReportContradictions(t *testing.T) {
	g := start(t, nil)
	_, health := g.send("GET /healthz", "", "-")
	require.NotContains(t, health, "contradictions")

	c := cluster.Contradiction{Kind: cluster.DivergedLogs, Peer: 2, Index: 7}
	g.node.set(func(s *cluster.Status) { s.Contradictions = []cluster.Contradiction{c} })
	st, err := kvpb.NewClusterClient(g.dial()).Status(background(t), &kvpb.StatusRequest{})
	require.NoError(t, err)
	require.Len(t, st.Contradictions, 1)
	got := st.Contradictions[0]
	require.Equal(t, []any{"diverged_logs", c.Peer, c.Index, c.String()},
		[]any{got.Kind, got.Peer, got.Index, got.Message})
	_, health = g.send("GET /healthz", "", "-")
	require.Contains(t, health, `"contradictions":[{"kind":"diverged_logs","peer":2,"index":7,"message":"`)
}

func TestEtcdsStatusReportsAContradiction(t *testing.T) {
	_, g := startWithEtcd(t, nil)
	g.node.set(func(s *cluster.Status) {
		s.Contradictions = []cluster.Contradiction{{Kind: cluster.OutdatedPeer, Peer: 2}}
	})
	st, err := etcdpb.NewMaintenanceClient(g.dial()).Status(background(t), &etcdpb.StatusRequest{})
	require.NoError(t, err)
	require.Equal(t, []string{"contradiction: outdated_peer; run `lockstep status`"}, st.Errors)
}
