package server

import (
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"
)

// clientv3 ends a watch for good if it arrives at "no leader" during a hand-over.
func TestAClientThatRequiresALeaderWaitsForAnElection(t *testing.T) {
	_, g := startWithEtcd(t, nil)
	client := etcdpb.NewWatchClient(g.dial())
	watch := func(md ...string) error {
		stream, err := client.Watch(metadata.AppendToOutgoingContext(t.Context(), md...))
		require.NoError(t, err)
		create := &etcdpb.WatchRequest_CreateRequest{CreateRequest: &etcdpb.WatchCreateRequest{}}
		_ = stream.Send(&etcdpb.WatchRequest{RequestUnion: create}) // Recv has the error
		_, err = stream.Recv()
		return err
	}
	require.NoError(t, watch())
	strict := []string{rpctypes.MetadataRequireLeaderKey, rpctypes.MetadataHasLeader}

	g.node.set(func(s *cluster.Status) { s.Role.Leader = 0 }) // but there is one before a read ends
	require.NoError(t, watch(strict...))

	g.node.force(cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader})
	require.ErrorIs(t, watch(strict...), rpctypes.ErrGRPCNoLeader)
}
