package host

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	dto "github.com/prometheus/client_model/go"
	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
)

// etcdSeries returns the series of etcd's port by name and label values, as in
// "grpc_server_started_total Put etcdserverpb.KV unary". A histogram's value is its count.
func (m *member) etcdSeries() map[string]float64 {
	gathered, err := m.host.metrics.etcd.registry.Gather()
	require.NoError(m.t, err)
	all := map[string]float64{}
	for _, f := range gathered {
		for _, one := range f.GetMetric() {
			name := f.GetName()
			for _, l := range one.GetLabel() {
				name += " " + l.GetValue()
			}
			all[name] = one.GetGauge().GetValue() + one.GetCounter().GetValue() +
				float64(one.GetHistogram().GetSampleCount())
		}
	}
	return all
}

// awaitEtcdSeries waits until a series exists and has the value want.
func (m *member) awaitEtcdSeries(name string, want float64) {
	m.t.Helper()
	eventually(m.t, fmt.Sprintf("%s is %v", name, want), func() bool {
		got, ok := m.etcdSeries()[name]
		return ok && got == want
	})
}

func TestEtcdMetricsCountCalls(t *testing.T) {
	m := newGroup(t, 1, nil).withEtcd().start().leader()
	c, ctx := m.etcd(), t.Context()
	var received, sent int
	for i, key := range []string{"a", "b", "b"} {
		ctx := metadata.AppendToOutgoingContext(ctx, "client-api-version", []string{"3.5", "3.7", "UserList"}[i])
		q := &pb.PutRequest{Key: []byte(key), Value: []byte("value")}
		r, err := c.Put(ctx, q)
		require.NoError(t, err)
		received, sent = received+proto.Size(q), sent+proto.Size(r)
	}
	m.mustPut("native", "v")
	got := m.etcdSeries()
	require.Equal(t, float64(received), got["etcd_network_client_grpc_received_bytes_total"])
	require.Equal(t, float64(sent), got["etcd_network_client_grpc_sent_bytes_total"])

	_, err := c.Range(ctx, &pb.RangeRequest{Key: []byte("a"), Revision: 1000})
	require.Equal(t, codes.OutOfRange, status.Code(err))
	_, err = c.Compact(ctx, &pb.CompactionRequest{Revision: 3})
	require.NoError(t, err)
	st, err := c.Status(ctx, &pb.StatusRequest{})
	require.NoError(t, err)
	_, err = c.UserList(ctx, &pb.AuthUserListRequest{})
	require.Equal(t, codes.Unimplemented, status.Code(err))
	got = m.etcdSeries()
	for name, want := range map[string]int64{
		"grpc_server_started_total Put etcdserverpb.KV unary":                   3,
		"grpc_server_handled_total OK Put etcdserverpb.KV unary":                3,
		"grpc_server_handled_total Unavailable Put etcdserverpb.KV unary":       0,
		"grpc_server_handling_seconds Put etcdserverpb.KV unary":                3,
		"grpc_server_handled_total OutOfRange Range etcdserverpb.KV unary":      1,
		"grpc_server_started_total RangeStream etcdserverpb.KV server_stream":   0,
		"grpc_server_started_total Status etcdserverpb.Maintenance unary":       1,
		"grpc_server_started_total Alarm etcdserverpb.Maintenance unary":        0,
		"grpc_server_started_total Lock v3lockpb.Lock unary":                    0,
		"grpc_server_started_total Observe v3electionpb.Election server_stream": 0,

		"etcd_server_client_requests_total 3.7 unary":     1,
		"etcd_server_client_requests_total unknown unary": 4,
		"etcd_debugging_mvcc_keys_total":                  3,
		"etcd_debugging_mvcc_current_revision":            st.Header.Revision,
		"etcd_debugging_mvcc_compact_revision":            3,
		"etcd_mvcc_db_total_size_in_bytes":                st.DbSize,
		"etcd_mvcc_db_total_size_in_use_in_bytes":         st.DbSizeInUse,
		"etcd_server_quota_backend_bytes":                 st.DbSizeQuota,
		"etcd_server_proposals_failed_total":              0,
		"etcd_server_leader_changes_seen_total":           1,
		"etcd_server_id 1":                                1,
		"etcd_server_version " + st.Version:               1,
		"etcd_cluster_version 3.7":                        1,
	} {
		require.Contains(t, got, name)
		require.Equal(t, float64(want), got[name], name)
	}
	require.NotContains(t, got, "grpc_server_handling_seconds Lock v3lockpb.Lock unary", "a wait is no latency")
	require.Positive(t, got["etcd_disk_wal_fsync_duration_seconds"])
	require.Positive(t, got["process_resident_memory_bytes"])
	for name := range got {
		require.NotContains(t, name, "UserList", "a client has created a label value")
		require.False(t, strings.HasPrefix(name, "lockstep_"), "%s is on both pages", name)
	}

	streams, cancel := context.WithCancel(ctx)
	defer cancel()
	w, err := c.Watch(streams)
	require.NoError(t, err)
	for range 2 {
		require.NoError(t, w.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{
			CreateRequest: &pb.WatchCreateRequest{Key: []byte("a")}}}))
	}
	_, err = c.LeaseKeepAlive(streams)
	require.NoError(t, err)
	m.awaitEtcdSeries("etcd_debugging_mvcc_watcher_total", 2)
	m.awaitEtcdSeries("grpc_server_started_total Watch etcdserverpb.Watch bidi_stream", 1)
	m.awaitEtcdSeries("grpc_server_started_total LeaseKeepAlive etcdserverpb.Lease bidi_stream", 1)
	cancel()
	m.awaitEtcdSeries("grpc_server_handled_total Canceled Watch etcdserverpb.Watch bidi_stream", 1)
	m.awaitEtcdSeries("grpc_server_handled_total Canceled LeaseKeepAlive etcdserverpb.Lease bidi_stream", 1)
	m.awaitEtcdSeries("etcd_debugging_mvcc_watcher_total", 0)
	m.awaitEtcdSeries("etcd_server_client_requests_total unknown stream", 2)

	port := m.host.listeners.Etcd.Addr().String()
	fetch(t, "POST", port+"/v3/kv/put", `{"key": "YQ=="}`, "Content-Type", "application/json")
	m.awaitEtcdSeries("grpc_server_handled_total OK Put etcdserverpb.KV unary", 4)
	_, page := fetch(t, "GET", port+"/metrics", "")
	require.Contains(t, page, "\netcd_server_has_leader 1\n")
	require.Contains(t, page,
		`grpc_server_started_total{grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary"} 4`)
}

func TestEtcdMetricsShowTheLossOfAQuorum(t *testing.T) {
	short := func(c *Config) { c.Server.RequestTimeout = Duration(200 * time.Millisecond) }
	g := newGroup(t, 2, short).withEtcd().start()
	lead, other := g.leader(), g.follower()
	other.mustPut("k", "v")
	peer := " " + etcdMemberID(other.id)
	eventually(t, "a ping is answered", func() bool {
		return lead.etcdSeries()["etcd_network_peer_round_trip_time_seconds"+peer] > 0
	})
	got := lead.etcdSeries()
	require.Equal(t, 1.0, got["etcd_server_has_leader"])
	require.Equal(t, 1.0, got["etcd_server_is_leader"]+other.etcdSeries()["etcd_server_is_leader"])
	require.Positive(t, got["etcd_server_proposals_applied_total"])
	require.GreaterOrEqual(t, got["etcd_server_proposals_committed_total"], got["etcd_server_proposals_applied_total"])
	require.Positive(t, got["etcd_network_peer_sent_bytes_total"+peer])
	require.Positive(t, got["etcd_network_peer_received_bytes_total"+peer])

	c := lead.etcd()
	_, err := c.Status(t.Context(), &pb.StatusRequest{}, grpc.WaitForReady(true))
	require.NoError(t, err)
	other.kill()
	lead.awaitEtcdSeries("etcd_server_has_leader", 0)
	_, err = c.Put(t.Context(), &pb.PutRequest{Key: []byte("k")})
	require.Equal(t, codes.Unavailable, status.Code(err))
	_, err = c.Range(t.Context(), &pb.RangeRequest{Key: []byte("k")}) // a read is no proposal
	require.Equal(t, codes.Unavailable, status.Code(err))
	after := lead.etcdSeries()
	require.Equal(t, 1.0, after["grpc_server_handled_total Unavailable Put etcdserverpb.KV unary"])
	require.Zero(t, after["etcd_server_is_leader"])
	require.Equal(t, got["etcd_server_proposals_failed_total"]+1, after["etcd_server_proposals_failed_total"])
	require.Greater(t, after["etcd_network_peer_sent_failures_total"+peer],
		got["etcd_network_peer_sent_failures_total"+peer])
}

func TestEtcdMetricsWhileTheDiskHangs(t *testing.T) {
	g := newGroup(t, 1, nil).withEtcd()
	gate := g.withHangingDisks()[1]
	m := g.start().leader()
	c, put := m.etcd(), &pb.PutRequest{Key: []byte("k")}
	_, err := c.Put(t.Context(), put, grpc.WaitForReady(true))
	require.NoError(t, err)
	gate.Lock()
	defer gate.Unlock()

	ctx, cancel := context.WithCancel(t.Context())
	go c.Put(ctx, put)
	m.awaitEtcdSeries("grpc_server_started_total Put etcdserverpb.KV unary", 2)
	m.awaitEtcdSeries("etcd_server_proposals_pending", 1)
	cancel()
	m.awaitEtcdSeries("grpc_server_handled_total Canceled Put etcdserverpb.KV unary", 1)
}

// recorderFunc is a Recorder that runs on the event loop, and so can stop it.
type recorderFunc func()

func (f recorderFunc) Record([]cluster.Event) { f() }

func TestEtcdMetricsWhileTheEventLoopHangs(t *testing.T) {
	g := newGroup(t, 1, nil).withEtcd()
	var hang, hangs atomic.Bool
	resume := make(chan struct{})
	defer close(resume)
	g.members[0].deps.Recorder = recorderFunc(func() {
		if hang.Load() {
			hangs.Store(true)
			<-resume
		}
	})
	m := g.start().leader()
	m.mustPut("k", "v")
	hang.Store(true)
	eventually(t, "the event loop hangs", hangs.Load)
	require.Equal(t, 1.0, m.etcdSeries()["etcd_debugging_mvcc_keys_total"])
}

func TestOnlyTheAskedNodeCountsAFailedProposal(t *testing.T) {
	forwarded := &server.Request{Caller: new(forwardedRequest)}
	for owner, want := range map[any]float64{new(server.Request): 1, forwarded: 0, new(func(cluster.Reply)): 0} {
		m, r := newEtcdMetrics(), new(replica.Response)
		r.Kind, r.Owner, r.Reply.Outcome = replica.Write, owner, cluster.Unknown
		m.observeFailure(r)
		var got dto.Metric
		require.NoError(t, m.failedProposals.Write(&got))
		require.Equal(t, want, got.Counter.GetValue(), "%T", owner)
	}
}
