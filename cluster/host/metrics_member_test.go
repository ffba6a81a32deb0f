package host

import (
	"fmt"
	"slices"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/transport"
)

// nonZeroSeries gathers metrics as a scrape does, which fails if a series appears twice.
func nonZeroSeries(t *testing.T, metrics []*polledMetric) (lines []string) {
	registry := prometheus.NewPedanticRegistry()
	registry.MustRegister(pollingCollector{poll: func(*Host) []*polledMetric { return metrics }})
	gathered, err := registry.Gather()
	require.NoError(t, err)
	for _, f := range gathered {
		for _, m := range f.GetMetric() {
			line := f.GetName()
			for _, l := range m.GetLabel() {
				line += " " + l.GetName() + "=" + l.GetValue()
			}
			if value := m.GetGauge().GetValue() + m.GetCounter().GetValue(); value != 0 {
				lines = append(lines, fmt.Sprint(line, " ", value))
			}
		}
	}
	return lines
}

func TestANodeAndItsSuccessorShareTheirSeries(t *testing.T) {
	successor, kind := cluster.SuccessorID(3, cluster.Instance{1, 2, 3}), transport.LinkKinds[0]
	links := []transport.PeerStats{
		{Peer: 3, Kind: kind, SentBytes: 100}, {Peer: successor, Kind: kind, SentBytes: 5, Connected: true},
	}
	require.Equal(t, []string{
		"etcd_network_peer_sent_bytes_total To=3 105",
		"lockstep_peer_connected link=" + kind.String() + " peer=3 1",
		"lockstep_peer_sent_bytes_total link=" + kind.String() + " peer=3 105",
	}, nonZeroSeries(t, slices.Concat(linkMetrics(links), etcdPeerMetrics(links))))
	require.Equal(t, map[uint64]float64{2: 0, 3: -.02}, driftsByNumber(map[uint64]float64{2: 0, 3: 0, successor: -.02}))
}

func TestMetricsNameSlowAndReplacedMembers(t *testing.T) {
	require.Equal(t, []string{
		"lockstep_contradictions kind=earlier_cluster 1",
		"lockstep_member_replacement member=3 state=catching_up 1", "lockstep_member_slow cause=cpu member=2 1",
	}, nonZeroSeries(t, memberMetrics(&cluster.Status{
		Membership:     cluster.Membership{Members: []cluster.Member{{ID: 1}, {ID: 2}, {ID: 3}}},
		Slow:           []cluster.SlowNode{{ID: 2, Cause: cluster.SlowCPU}},
		Contradictions: []cluster.Contradiction{{Kind: cluster.EarlierCluster, Peer: 4}},
		Replacements: []cluster.ReplacementStatus{
			{Node: 1, State: cluster.ReplacementComplete}, {Node: 3, State: cluster.ReplacementCatchingUp},
		},
	})))
}
