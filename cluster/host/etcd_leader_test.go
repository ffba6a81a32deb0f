package host

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/cluster"
)

func requiringLeader(ctx context.Context) context.Context {
	return metadata.AppendToOutgoingContext(ctx, rpctypes.MetadataRequireLeaderKey, rpctypes.MetadataHasLeader)
}

func asClientv3(ctx context.Context) context.Context {
	return metadata.AppendToOutgoingContext(ctx, rpctypes.MetadataClientAPIVersionKey, "3.7")
}

// withoutQuorum starts two nodes and kills the second. It returns once the first refuses requests
// of Lockstep's own API for want of a leader.
func withoutQuorum(t *testing.T, change func(*Config)) (*group, etcdClient) {
	g := newGroup(t, 2, func(c *Config) {
		c.Raft.ElectionTicks = 20
		change(c)
	}).withEtcd().start()
	c := g.members[0].etcd()
	eventually(t, "etcd's port serves", func() bool {
		_, err := c.Put(t.Context(), &pb.PutRequest{Key: []byte("first")})
		return err == nil
	})
	g.members[1].kill()
	eventually(t, "the leader is lost", func() bool { return g.members[0].host.Status().Role.Leader == 0 })
	require.Equal(t, cluster.ReasonNoLeader, g.members[0].put("k", "").Reason)
	// An answered request counts against server.pending-max until the event loop's next turn.
	eventually(t, "no request is open", func() bool { return g.members[0].host.queue.unanswered() == 0 })
	return g, c
}

// startWaiting sends a put and a transaction that reads, and returns once the node holds both.
func (m *member) startWaiting(c etcdClient) <-chan error {
	results := make(chan error, 2)
	go func() {
		_, err := c.Put(m.t.Context(), &pb.PutRequest{Key: []byte("k")})
		results <- err
	}()
	go func() {
		_, err := c.Txn(m.t.Context(), &pb.TxnRequest{Compare: []*pb.Compare{{Key: []byte("first")}}})
		results <- err
	}()
	eventually(m.t, "both wait", func() bool {
		require.Empty(m.t, results)
		return m.host.queue.unanswered() == 2
	})
	return results
}

func TestEtcdRequestsWaitForALeader(t *testing.T) {
	t.Parallel()
	t.Run("until there is one", func(t *testing.T) {
		g, c := withoutQuorum(t, withoutRequestTimeout)
		results := g.members[0].startWaiting(c)
		_, err := c.Put(requiringLeader(t.Context()), &pb.PutRequest{Key: []byte("k")})
		require.ErrorIs(t, err, rpctypes.ErrGRPCNoLeader)
		require.Equal(t, codes.Unavailable, g.members[0].keepAliveThroughEtcd(1))
		require.Empty(t, results)

		g.members[1].start()
		require.NoError(t, <-results)
		require.NoError(t, <-results)
		got, err := c.Range(t.Context(), &pb.RangeRequest{Key: []byte("k")})
		require.NoError(t, err)
		require.EqualValues(t, 1, got.Kvs[0].Version)
	})
	t.Run("in a bounded number, and until the node stops", func(t *testing.T) {
		g, c := withoutQuorum(t, func(c *Config) {
			withoutRequestTimeout(c)
			c.Server.PendingMax = 2
		})
		results := g.members[0].startWaiting(c)
		_, err := c.Put(t.Context(), &pb.PutRequest{Key: []byte("k")})
		require.ErrorIs(t, err, rpctypes.ErrGRPCRequestTooManyRequests)
		g.members[0].stop()
		require.Equal(t, codes.Unavailable, status.Code(<-results))
		require.Equal(t, codes.Unavailable, status.Code(<-results))
		require.NotContains(t, g.members[0].logs.String(), "connections were cut")
	})
	t.Run("until the request timeout, which is a refusal", func(t *testing.T) {
		g, c := withoutQuorum(t, func(c *Config) { c.Server.RequestTimeout = Duration(time.Second) })
		eventually(t, "it is refused", func() bool { // the outcome is unknown if the node stalls
			_, err := c.Put(t.Context(), &pb.PutRequest{Key: []byte("k")})
			require.Error(t, err)
			return status.Code(err) == codes.Unavailable
		})
		require.Contains(t, g.members[0].logs.String(), "transport=etcd method=put reason=NO_LEADER")
	})
}

// repeatedCalls returns the calls that clientv3 repeats on another node.
func repeatedCalls(ctx context.Context, c etcdClient) map[string]func() error {
	return map[string]func() error{
		"get":     func() error { return errorOf(c.Range(ctx, &pb.RangeRequest{Key: []byte("k")})) },
		"range":   func() error { return errorOf(c.Range(ctx, &pb.RangeRequest{Key: []byte("a"), RangeEnd: []byte("z")})) },
		"members": func() error { return errorOf(c.MemberList(ctx, &pb.MemberListRequest{Linearizable: true})) },
		"grant":   func() error { return errorOf(c.LeaseGrant(ctx, &pb.LeaseGrantRequest{TTL: 5})) },
		"revoke":  func() error { return errorOf(c.LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: 1})) },
		"ttl":     func() error { return errorOf(c.LeaseTimeToLive(ctx, &pb.LeaseTimeToLiveRequest{ID: 1})) },
		"leases":  func() error { return errorOf(c.LeaseLeases(ctx, &pb.LeaseLeasesRequest{})) },
	}
}

func TestOtherClientsWaitForALeaderWhereClientv3DoesNot(t *testing.T) {
	g, c := withoutQuorum(t, withoutRequestTimeout)
	calls, results := repeatedCalls(testContext(t), c), make(chan error)
	for _, call := range calls {
		go func() { results <- call() }()
	}
	eventually(t, "all wait", func() bool { return g.members[0].host.queue.unanswered() == len(calls) })
	g.members[1].start()
	for range calls {
		if err := <-results; err != nil {
			require.ErrorIs(t, err, rpctypes.ErrGRPCLeaseNotFound)
		}
	}
}

// If these waited, a node that is cut off would hold a third of a client's reads.
func TestCallsThatClientv3RepeatsDoNotWaitForALeader(t *testing.T) {
	_, c := withoutQuorum(t, withoutRequestTimeout)
	calls, began := repeatedCalls(t.Context(), c), time.Now()
	for name := range calls {
		// Calls with one deadline would look like attempts of one call, whose delay grows.
		require.ErrorIs(t, repeatedCalls(asClientv3(testContext(t)), c)[name](), rpctypes.ErrGRPCNoLeader, name)
	}
	// Load can only add to this time.
	require.GreaterOrEqual(t, 100*time.Since(began)/time.Duration(len(calls)), 10*time.Second,
		"clientv3's 100 attempts must outlast an outage")
}

func TestEtcdStreamsThatRequireALeader(t *testing.T) {
	g := newGroup(t, 3, nil).withEtcd().start()
	m := g.follower()
	c := m.etcd()
	ctx := testContext(t)
	keepAlives, err := c.LeaseKeepAlive(requiringLeader(asClientv3(ctx)))
	require.NoError(t, err)
	strict, err := c.Watch(requiringLeader(ctx))
	require.NoError(t, err)
	patient, err := c.Watch(ctx)
	require.NoError(t, err)
	requireOpen := func(w pb.Watch_WatchClient) { // the refusal of this watch needs no leader
		create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{StartRevision: -1}}
		require.NoError(t, w.Send(&pb.WatchRequest{RequestUnion: create}))
		_, err := w.Recv()
		require.NoError(t, err)
	}
	requireOpen(strict)

	g.leader().stop()
	g.leader()
	requireOpen(strict)

	g.killExcept(m)
	_, err = strict.Recv()
	require.ErrorIs(t, err, rpctypes.ErrGRPCNoLeader)
	_, err = keepAlives.Recv()
	require.ErrorIs(t, err, rpctypes.ErrGRPCNoLeader)
	requireOpen(patient)
}
