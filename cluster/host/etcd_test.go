package host

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// withEtcd has the nodes serve etcd's API. They know only their ports, as if they listened on all
// interfaces.
func (g *group) withEtcd() *group {
	for _, m := range g.members {
		m.sockets.Etcd = bind(g.t)
	}
	return g
}

type etcdClient struct {
	pb.KVClient
	pb.WatchClient
	pb.LeaseClient
	pb.ClusterClient
	pb.MaintenanceClient
	pb.AuthClient
}

func (m *member) etcd() etcdClient { return m.etcdWith(insecure.NewCredentials()) }

func (m *member) etcdWith(security credentials.TransportCredentials) etcdClient {
	c, err := grpc.NewClient(m.host.listeners.Etcd.Addr().String(), grpc.WithTransportCredentials(security),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(64<<20)))
	require.NoError(m.t, err)
	m.t.Cleanup(func() { c.Close() })
	return etcdClient{
		pb.NewKVClient(c), pb.NewWatchClient(c), pb.NewLeaseClient(c), pb.NewClusterClient(c),
		pb.NewMaintenanceClient(c), pb.NewAuthClient(c),
	}
}

// receiveAll returns all messages of a stream.
func receiveAll[T any](stream interface{ Recv() (*T, error) }, err error) (all []*T, _ error) {
	for err == nil {
		var one *T
		if one, err = stream.Recv(); err == nil {
			all = append(all, one)
		}
	}
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return all, err
}

// watchFrom returns the first response with events, or the one that ends the watch.
func (c etcdClient) watchFrom(t *testing.T, q *pb.WatchCreateRequest) (r *pb.WatchResponse) {
	watch, err := c.Watch(t.Context())
	require.NoError(t, err)
	create := &pb.WatchRequest_CreateRequest{CreateRequest: q}
	require.NoError(t, watch.Send(&pb.WatchRequest{RequestUnion: create}))
	for r == nil || r.Created && !r.Canceled {
		r, err = watch.Recv()
		require.NoError(t, err)
	}
	return r
}

func TestEtcdClientsOfAFollower(t *testing.T) {
	g := newGroup(t, 4, func(c *Config) {
		c.Server.Writes, c.Server.FollowerReads = server.WritesRedirect, false
	}).withEtcd().withJoiners(1)
	joiner := g.members[3]
	follower := g.start().follower()
	c, ctx := follower.etcd(), t.Context()

	t.Run("serializable reads see what the node has acknowledged", func(t *testing.T) {
		for range 20 {
			put, err := c.Put(ctx, &pb.PutRequest{Key: []byte("k")})
			require.NoError(t, err)
			got, err := c.Range(ctx, &pb.RangeRequest{Key: []byte("k"), Serializable: true})
			require.NoError(t, err)
			require.Equal(t, put.Header.Revision, got.Header.Revision)
		}
	})
	t.Run("a transaction that only reads is not in the log", func(t *testing.T) {
		before := g.leader().host.Machine().Applied()
		got, err := c.Txn(ctx, &pb.TxnRequest{Compare: []*pb.Compare{{Key: []byte("k")}},
			Failure: []*pb.RequestOp{
				{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: []byte("k")}}},
			}})
		require.NoError(t, err)
		require.EqualValues(t, 20, got.Responses[0].GetResponseRange().Kvs[0].Version)
		require.Equal(t, before, g.leader().host.Machine().Applied())
	})
	t.Run("values of 1.5 MiB, and more previous ones than the store returns", func(t *testing.T) {
		for i := range 3 {
			_, err := c.Put(ctx, &pb.PutRequest{Key: []byte{'l', byte(i)}, Value: make([]byte, 3<<19)})
			require.NoError(t, err)
		}
		_, err := c.Put(ctx, &pb.PutRequest{Key: []byte("l"), Value: make([]byte, 3<<19+1)})
		require.ErrorIs(t, err, rpctypes.ErrGRPCRequestTooLarge)
		deleted, err := c.DeleteRange(ctx, &pb.DeleteRangeRequest{
			Key: []byte("l"), RangeEnd: []byte("m"), PrevKv: true,
		})
		require.NoError(t, err)
		require.Len(t, deleted.PrevKvs, 3)
	})
	t.Run("a watch from the compacted revision gets its delete", func(t *testing.T) {
		deleted, err := c.DeleteRange(ctx, &pb.DeleteRangeRequest{Key: []byte("k")})
		require.NoError(t, err)
		floor := deleted.Header.Revision
		_, err = c.Compact(ctx, &pb.CompactionRequest{Revision: floor})
		require.NoError(t, err)
		from := func(revision int64) *pb.WatchResponse {
			q := &pb.WatchCreateRequest{Key: []byte("k"), StartRevision: revision, PrevKv: true}
			return c.watchFrom(t, q)
		}
		require.Equal(t, floor, from(floor-1).CompactRevision)
		events := from(floor).Events
		require.Len(t, events, 1)
		require.Equal(t, mvccpb.Event_DELETE, events[0].Type)
		require.Nil(t, events[0].PrevKv)
	})
	t.Run("all nodes know the client URL of one that joined", func(t *testing.T) {
		eventually(t, "it is added", func() bool {
			_, err := c.MemberAdd(ctx, &pb.MemberAddRequest{
				PeerURLs: []string{"http://" + joiner.config.PeerAddress}, IsLearner: true,
			})
			// by an attempt with an unknown outcome
			return err == nil || errors.Is(err, rpctypes.ErrGRPCPeerURLExist)
		})
		var want []string
		for _, m := range g.members {
			want = append(want, "http://"+m.host.listeners.Etcd.Addr().String())
		}
		for _, m := range g.members {
			c := m.etcd()
			eventually(t, "all URLs are listed", func() bool {
				list, err := c.MemberList(ctx, &pb.MemberListRequest{})
				if status.Code(err) != codes.Unavailable { // as it is until the joiner is ready
					require.NoError(t, err)
				}
				var got []string
				for _, one := range list.GetMembers() {
					got = append(got, one.ClientURLs...)
				}
				return slices.Equal(want, got)
			})
		}
	})
	t.Run("without a quorum serializable reads work, unless they require a leader", func(t *testing.T) {
		g.killExcept(follower)
		eventually(t, "it knows no leader", func() bool { return follower.host.Status().Role.Leader == 0 })
		q := &pb.RangeRequest{Key: []byte("k"), Serializable: true}
		_, err := c.Range(ctx, q)
		require.NoError(t, err)
		strict := metadata.AppendToOutgoingContext(ctx, rpctypes.MetadataRequireLeaderKey, rpctypes.MetadataHasLeader)
		_, err = c.Range(strict, q)
		require.ErrorIs(t, err, rpctypes.ErrGRPCNoLeader)
		_, err = receiveAll[pb.WatchResponse](c.Watch(strict))
		require.ErrorIs(t, err, rpctypes.ErrGRPCNoLeader)
	})
}

func TestEtcdClientsOfOneNode(t *testing.T) {
	const keys = 17_000 // more than are read without a reservation
	m := newGroup(t, 1, func(c *Config) { c.KV.DataBytesMax = 2 << 20 }).withEtcd().start().leader()
	c, ctx := m.etcd(), t.Context()
	m.fill("k", keys, 1)

	t.Run("ranges and their streams, without a history and with one", func(t *testing.T) {
		for range 2 {
			for limit, want := range map[int64]int{0: keys, 4096: 4096, 4097: 4097} {
				q := &pb.RangeRequest{Key: []byte("k"), RangeEnd: []byte("l"), Limit: limit}
				all, err := c.Range(ctx, q)
				require.NoError(t, err)
				require.Len(t, all.Kvs, want)
				parts, err := receiveAll[pb.RangeStreamResponse](c.RangeStream(ctx, q))
				require.NoError(t, err)
				n := 0
				for _, part := range parts {
					require.Equal(t, all.Kvs[n].Key, part.RangeResponse.Kvs[0].Key)
					n += len(part.RangeResponse.Kvs)
				}
				last := parts[len(parts)-1].RangeResponse
				require.Equal(t, []any{want, int64(keys), want < keys}, []any{n, last.Count, last.More})
			}
			_, err := c.Put(ctx, &pb.PutRequest{Key: []byte("a")})
			require.NoError(t, err)
		}
	})
	t.Run("a snapshot is a backup", func(t *testing.T) {
		parts, err := receiveAll[pb.SnapshotResponse](c.Snapshot(ctx, &pb.SnapshotRequest{}))
		require.NoError(t, err)
		var saved []byte
		for _, part := range parts {
			saved = append(saved, part.Blob...)
		}
		require.Equal(t, 32, len(saved)%512, "etcdctl keeps no other file")
		read := func(b []byte) (Content, error) {
			file := filepath.Join(t.TempDir(), "snapshot.db")
			require.NoError(t, os.WriteFile(file, b, 0o600))
			return ReadBackup(m.config, vfs.OS(), file, func(string, int64, int64) {})
		}
		content, err := read(saved)
		require.NoError(t, err)
		require.Equal(t, keys+1, content.Keys)
		saved[len(saved)-1]++
		_, err = read(saved)
		require.Error(t, err)
	})
	t.Run("keep-alives are answered in order", func(t *testing.T) {
		_, err := c.LeaseGrant(ctx, &pb.LeaseGrantRequest{ID: 1, TTL: 600})
		require.NoError(t, err)
		stream, err := c.LeaseKeepAlive(ctx)
		require.NoError(t, err)
		for i := range int64(600) {
			require.NoError(t, stream.Send(&pb.LeaseKeepAliveRequest{ID: i % 3}))
		}
		all, err := receiveAll[pb.LeaseKeepAliveResponse](stream, stream.CloseSend())
		require.NoError(t, err)
		require.Len(t, all, 600)
		for i, r := range all {
			require.Equal(t, [][2]int64{{0, 0}, {1, 600}, {2, 0}}[i%3], [2]int64{r.ID, r.TTL})
		}
	})
	t.Run("too many operations", func(t *testing.T) {
		_, err := c.Txn(ctx, &pb.TxnRequest{Success: slices.Repeat([]*pb.RequestOp{{}}, 10_000)})
		require.ErrorIs(t, err, rpctypes.ErrGRPCTooManyOps)
	})
	t.Run("the alarm comes and goes", func(t *testing.T) {
		var err error
		for i := 0; err == nil; i++ {
			_, err = c.Put(ctx, &pb.PutRequest{Key: fmt.Append(nil, "z", i), Value: bytes.Repeat([]byte("x"), 50_000)})
		}
		require.ErrorIs(t, err, rpctypes.ErrGRPCNoSpace)
		for _, want := range []int{1, 0} {
			got, err := c.Alarm(ctx, &pb.AlarmRequest{})
			require.NoError(t, err)
			require.Len(t, got.Alarms, want)
			_, err = c.DeleteRange(ctx, &pb.DeleteRangeRequest{Key: []byte("z"), RangeEnd: []byte{0}})
			require.NoError(t, err)
		}
	})
	t.Run("metrics have etcd's codes", func(t *testing.T) {
		families, err := m.registry.Gather()
		require.NoError(t, err)
		var series []string
		for _, f := range families {
			for _, one := range f.Metric {
				if f.GetName() == "lockstep_requests_total" {
					series = append(series, one.Label[2].GetValue()+" "+one.Label[1].GetValue()+" "+
						one.Label[0].GetValue())
				}
			}
		}
		require.Subset(t, series, []string{"etcd range OK", "etcd list OK", "etcd txn INVALID_ARGUMENT"})
	})
}

func TestEtcdClientsAndTheAccessList(t *testing.T) {
	file := filepath.Join(t.TempDir(), "access.yaml")
	require.NoError(t, os.WriteFile(file,
		fmt.Appendf(nil, `[{name: a, role: write, prefix: a/, token: %q}, {name: root, role: admin, token: %q}]`,
			access.Hash("a"), access.Hash("root")), 0o600))
	c := newGroup(t, 1, func(c *Config) { c.Server.AccessFile = file }).withEtcd().start().leader().etcd()
	as := func(token string) context.Context {
		return metadata.AppendToOutgoingContext(t.Context(), rpctypes.TokenFieldNameGRPC, token)
	}
	require.ErrorIs(t, errorOf(c.Authenticate(t.Context(), &pb.AuthenticateRequest{Name: "a", Password: "wrong"})),
		rpctypes.ErrGRPCAuthFailed)
	login, err := c.Authenticate(t.Context(), &pb.AuthenticateRequest{Name: "a", Password: "a"})
	require.NoError(t, err)
	own, other := &pb.RangeRequest{Key: []byte("a/"), RangeEnd: []byte("a0")},
		&pb.RangeRequest{Key: []byte("a/"), RangeEnd: []byte{0}}
	require.NoError(t, errorOf(receiveAll[pb.RangeStreamResponse](c.RangeStream(as(login.Token), own))))
	require.NoError(t, errorOf(c.LeaseGrant(as("root"), &pb.LeaseGrantRequest{ID: 1, TTL: 600})))
	require.NoError(t, errorOf(c.Put(as("root"), &pb.PutRequest{Key: []byte("b"), Lease: 1})))
	attach := &pb.PutRequest{Key: []byte("a/k"), Lease: 1}
	renew := func(ctx context.Context) error {
		stream, err := c.LeaseKeepAlive(ctx)
		require.NoError(t, err)
		_ = stream.Send(&pb.LeaseKeepAliveRequest{ID: 1}) // Recv has the error
		return errorOf(stream.Recv())
	}
	require.NoError(t, renew(as("root")))

	for ctx, want := range map[context.Context]error{
		t.Context(): rpctypes.ErrGRPCUserEmpty, as("wrong"): rpctypes.ErrGRPCInvalidAuthToken,
		as(login.Token): rpctypes.ErrGRPCPermissionDenied,
	} {
		for name, err := range map[string]error{
			"Range":       errorOf(c.Range(ctx, other)),
			"RangeStream": errorOf(receiveAll[pb.RangeStreamResponse](c.RangeStream(ctx, other))),
			"Put":         errorOf(c.Put(ctx, &pb.PutRequest{Key: []byte("b")})),
			"DeleteRange": errorOf(c.DeleteRange(ctx,
				&pb.DeleteRangeRequest{Key: other.Key, RangeEnd: other.RangeEnd})),
			"Txn":        errorOf(c.Txn(ctx, &pb.TxnRequest{Compare: []*pb.Compare{{Key: []byte("b")}}})),
			"Compact":    errorOf(c.Compact(ctx, &pb.CompactionRequest{Revision: 2})),
			"Put, lease": errorOf(c.Put(ctx, attach)),
			"Txn, lease": errorOf(c.Txn(ctx,
				&pb.TxnRequest{Success: []*pb.RequestOp{{Request: &pb.RequestOp_RequestPut{RequestPut: attach}}}})),
			"LeaseKeepAlive":  renew(ctx),
			"LeaseRevoke":     errorOf(c.LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: 1})),
			"LeaseTimeToLive": errorOf(c.LeaseTimeToLive(ctx, &pb.LeaseTimeToLiveRequest{ID: 1, Keys: true})),
			"LeaseLeases":     errorOf(c.LeaseLeases(ctx, &pb.LeaseLeasesRequest{})),
			"HashKV":          errorOf(c.HashKV(ctx, &pb.HashKVRequest{})),
			"Snapshot":        errorOf(receiveAll[pb.SnapshotResponse](c.Snapshot(ctx, &pb.SnapshotRequest{}))),
			"MoveLeader":      errorOf(c.MoveLeader(ctx, &pb.MoveLeaderRequest{TargetID: 1})),
			"MemberRemove":    errorOf(c.MemberRemove(ctx, &pb.MemberRemoveRequest{ID: 2})),
		} {
			require.ErrorIs(t, err, want, name)
		}
	}
	watch, err := c.Watch(as(login.Token))
	require.NoError(t, err)
	for r, want := range map[*pb.RangeRequest]string{own: "", other: rpctypes.ErrGRPCPermissionDenied.Error()} {
		require.NoError(t, watch.Send(&pb.WatchRequest{
			RequestUnion: &pb.WatchRequest_CreateRequest{
				CreateRequest: &pb.WatchCreateRequest{Key: r.Key, RangeEnd: r.RangeEnd},
			},
		}))
		created, err := watch.Recv()
		require.NoError(t, err)
		require.Equal(t, want, created.CancelReason)
	}
	require.ErrorContains(t, errorOf(c.UserList(as("root"), &pb.AuthUserListRequest{})), "access list")
}

// clientv3 opens a stream again after UNAVAILABLE, and gives up its watches after any other
// refusal.
func TestEtcdWatchesAboveTheRateAreNotLost(t *testing.T) {
	c := newGroup(t, 1, func(c *Config) { c.Server.RateMax, c.Server.RateBurst = 50, 1 }).withEtcd().start().
		leader().etcd()
	create := func(stream pb.Watch_WatchClient) error {
		// Recv has the error
		_ = stream.Send(&pb.WatchRequest{
			RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte("k")}},
		})
		r, err := stream.Recv()
		require.Empty(t, r.GetCancelReason())
		return err
	}
	for range 3 {
		var stream pb.Watch_WatchClient
		eventually(t, "a stream is admitted", func() bool {
			var err error
			stream, err = c.Watch(t.Context())
			require.NoError(t, err)
			err = create(stream)
			require.Contains(t, []codes.Code{codes.OK, codes.Unavailable}, status.Code(err))
			return err == nil
		})
		for range 3 {
			require.NoError(t, create(stream))
		}
	}
}

func TestEtcdClientsSpeakTLS(t *testing.T) {
	f, other, ctx := certificatetest.New(t), certificatetest.New(t), t.Context()
	file := filepath.Join(t.TempDir(), "access.yaml")
	require.NoError(t, os.WriteFile(file,
		[]byte(`[{name: alice, role: write, prefix: a/, certificate: alice}]`), 0o600))
	m := newGroup(t, 1, func(c *Config) {
		withTLS(f)(c)
		c.TLS.ClientCertificates, c.Server.AccessFile = "required", file
	}).withEtcd().start().leader()
	as := func(issuer *certificatetest.Folder, name string, lasts time.Duration) etcdClient {
		return m.etcdWith(credentials.NewTLS(f.ToServers(issuer.Pair(issuer.Client(name, lasts)))))
	}
	put := func(c etcdClient, key string) error {
		_, err := c.Put(ctx, &pb.PutRequest{Key: []byte(key)})
		return err
	}
	alice := as(f, "alice", time.Hour)
	require.NoError(t, put(alice, "a/1"))
	require.ErrorIs(t, put(alice, "b"), rpctypes.ErrGRPCPermissionDenied)
	require.ErrorIs(t, put(as(f, "bob", time.Hour), "a/2"), rpctypes.ErrGRPCUserEmpty)
	for name, c := range map[string]etcdClient{"plain text": m.etcd(),
		"no certificate": m.etcdWith(credentials.NewTLS(f.ToServers())), "expired": as(f, "alice", -time.Minute),
		"another authority": as(other, "alice", time.Hour)} {
		require.Equal(t, codes.Unavailable, status.Code(put(c, "a/2")), name)
	}
	parts, err := receiveAll[pb.RangeStreamResponse](
		alice.RangeStream(ctx, &pb.RangeRequest{Key: []byte("a/"), RangeEnd: []byte("a0")}))
	require.NoError(t, err)
	require.EqualValues(t, 1, parts[0].RangeResponse.Count)
	list, err := alice.MemberList(ctx, &pb.MemberListRequest{})
	require.NoError(t, err)
	require.Equal(t, []string{"https://" + m.host.listeners.Etcd.Addr().String()}, list.Members[0].ClientURLs)
}
