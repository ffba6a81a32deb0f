package server

import (
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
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

// After a move from etcd, a client that is missing from the access list must be easy to find.
func TestADenialNamesTheUnlistedCertificate(t *testing.T) {
	f := certificatetest.New(t)
	_, g := startWithEtcd(t, func(o *Options) { o.TLS, o.Access = f.Keyring("demo", 1).ForClients(), newAccessList(t) })
	bob := credentials.NewTLS(f.ToServers(f.Pair(f.Client("bob", time.Hour))))
	client := etcdpb.NewKVClient(g.dial(grpc.WithTransportCredentials(bob)))
	_, err := client.Range(t.Context(), &etcdpb.RangeRequest{Key: []byte("k")})
	require.Error(t, err)
	require.Regexp(t, `request denied.* certificate=bob`, g.logged.String())
}
