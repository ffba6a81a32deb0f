package host

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/watch"
)

// rawWatchStream is a stream of a client that does not resume its watches.
type rawWatchStream struct {
	pb.Watch_WatchClient
	t *testing.T
}

// watchThroughEtcd opens a stream with one watch, whose id is 0.
func (m *member) watchThroughEtcd(ctx context.Context, t *testing.T) rawWatchStream {
	stream, err := m.etcd().Watch(ctx)
	require.NoError(t, err)
	s := rawWatchStream{stream, t}
	s.create(0)
	return s
}

func (s rawWatchStream) call(q *pb.WatchRequest) *pb.WatchResponse {
	require.NoError(s.t, s.Send(q))
	r, err := s.Recv()
	require.NoError(s.t, err)
	return r
}

// create watches the prefix "w" from a revision.
func (s rawWatchStream) create(from int64) *pb.WatchResponse {
	q := &pb.WatchCreateRequest{Key: []byte("w"), RangeEnd: []byte("x"), StartRevision: from}
	r := s.call(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: q}})
	require.True(s.t, r.Created && !r.Canceled, "%v", r)
	return r
}

func TestEtcdWatchesOutlastAnOutage(t *testing.T) {
	g := newGroup(t, 3, func(c *Config) {
		c.Raft.ElectionTicks, c.Raft.TailBytes, c.Raft.TailEntries = 12, 64<<10, 10
	}).withEtcd()
	network := g.withNetwork()
	m, ctx := g.start().follower(), testContext(t)
	plain := m.watchThroughEtcd(ctx, t)
	strict := m.watchThroughEtcd(requiringLeader(ctx), t)
	clientv3 := m.watchThroughEtcd(asClientv3(ctx), t)
	own := m.watch(watch.Request{Key: []byte("w")})
	before := plain.create(0)

	network.isolated.Store(m)
	require.ErrorIs(t, errorOf(strict.Recv()), rpctypes.ErrGRPCNoLeader)
	require.ErrorIs(t, errorOf(clientv3.Recv()), rpctypes.ErrGRPCStopped)
	var ended error
	for ended == nil {
		_, ended = own.Next(ctx)
	}
	require.Equal(t, &cluster.Rejection{Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader}, ended)
	g.leader().fill("w", 200, 1000)

	revision := before.Header.Revision
	cancel := &pb.WatchRequest_CancelRequest{CancelRequest: &pb.WatchCancelRequest{WatchId: before.WatchId}}
	require.True(t, plain.call(&pb.WatchRequest{RequestUnion: cancel}).Canceled)
	during := plain.create(0)
	require.Equal(t, revision, during.Header.Revision)
	progress := &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}}
	require.Equal(t, revision, plain.call(&pb.WatchRequest{RequestUnion: progress}).Header.Revision)
	ahead := plain.create(revision + 100)

	network.isolated.Store(nil)
	m.awaitLog("snapshot installed")
	g.leader().mustPut("w-last", "")
	last := int64(g.leader().host.Machine().Revision()) + 1
	next := map[int64]int64{0: revision + 1, during.WatchId: revision + 1, ahead.WatchId: revision + 100}
	for min(next[0], next[during.WatchId], next[ahead.WatchId]) <= last {
		r, err := plain.Recv()
		require.NoError(t, err)
		require.NotEmpty(t, r.Events, "%v", r)
		for _, e := range r.Events {
			require.Equal(t, next[r.WatchId], e.Kv.ModRevision, "watch %d", r.WatchId)
			next[r.WatchId]++
		}
	}
}

func TestEtcdWatchesEndWithTheirNode(t *testing.T) {
	t.Parallel()
	t.Run("stopped during an outage", func(t *testing.T) {
		g, _ := withoutQuorum(t, func(*Config) {})
		stream := g.members[0].watchThroughEtcd(testContext(t), t)
		g.members[0].stop()
		require.ErrorIs(t, errorOf(stream.Recv()), rpctypes.ErrGRPCStopped)
	})
	t.Run("removed", func(t *testing.T) {
		g := newGroup(t, 3, nil).withEtcd().start()
		m := g.follower()
		stream := m.watchThroughEtcd(testContext(t), t)
		g.change(cluster.Remove, m.asMember())
		require.Equal(t, codes.Unavailable, status.Code(errorOf(stream.Recv())))
	})
}

// Seed 100168 of complete nodes: a node that was only busy said "server stopped".
func TestAnEtcdWatchThatFindsNoRoomSaysSo(t *testing.T) {
	g, c := withoutQuorum(t, func(c *Config) {
		withoutRequestTimeout(c)
		c.Server.PendingMax = 2
	})
	g.members[0].startWaiting(c)
	stream, err := c.Watch(asClientv3(testContext(t)))
	require.NoError(t, err)
	create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte("w")}}
	require.NoError(t, stream.Send(&pb.WatchRequest{RequestUnion: create}))

	_, err = stream.Recv()
	require.Equal(t, codes.Unavailable, status.Code(err), "clientv3 cancels its watches after other codes")
	require.ErrorIs(t, rpctypes.Error(err), rpctypes.ErrTooManyRequests)
}

func TestAResumedWatchNeedsNoOtherNode(t *testing.T) {
	g := newGroup(t, 3, nil).withEtcd()
	m, ctx := g.start().follower(), testContext(t)
	put, err := m.etcd().Put(ctx, &pb.PutRequest{Key: []byte("w")})
	require.NoError(t, err)
	streams := []rawWatchStream{m.watchThroughEtcd(ctx, t), m.watchThroughEtcd(asClientv3(ctx), t)}
	eventually(t, "it keeps up", func() bool { return m.host.Status().KeepsUp })

	// While the inbox is locked, the node can't begin a read.
	m.host.queue.mu.Lock()
	defer m.host.queue.mu.Unlock()
	for _, s := range streams {
		created := s.create(put.Header.Revision)
		r, err := s.Recv()
		require.NoError(t, err)
		require.Equal(t, created.WatchId, r.WatchId)
		require.Len(t, r.Events, 1)
	}
	changes, _ := nextChanges(t, m.watch(watch.Request{Key: []byte("w"), From: m.host.Machine().Revision()}), 1)
	require.Len(t, changes, 1)
}
