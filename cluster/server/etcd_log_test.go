package server

import (
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

func TestFailuresAndPanicsOfEtcdCallsNameTheirTransport(t *testing.T) {
	// There is no admin address, since its status page would read the missing machine too.
	l := Listeners{HTTP: listen(t), GRPC: listen(t), Etcd: listen(t)}
	g := startOn(t, nil, l)
	g.grpcAddr = l.Etcd.Addr().String()
	client, read := etcdpb.NewKVClient(g.dial()), &etcdpb.RangeRequest{Key: []byte("k")}
	machine := g.node.machine
	g.node.machine = nil
	_, err := client.Range(t.Context(), read)
	g.node.machine = machine
	require.Error(t, err)
	require.Regexp(t, `panic in a request handler.* transport=etcd`, g.logged.String())

	g.node.refuse(cluster.ReasonNoLeader)
	_, err = client.Range(t.Context(), read)
	require.Error(t, err)
	require.Regexp(t, `request failed.* transport=etcd`, g.logged.String())
	require.NotContains(t, g.logged.String(), "transport=grpc")
}
