package server

import (
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// alarmLines returns the number of log lines about a limit.
func (g *testServer) alarmLines() int {
	return strings.Count(g.logged.String(), `level=WARN msg="a limit that all clients share is reached"`)
}

// lastingWarnings returns the warnings about limits that need no recent refusal.
func (g *testServer) lastingWarnings() string {
	return strings.Join(g.LimitWarnings(time.Now().Add(time.Hour)), "\n")
}

func TestLeakedWatchesLockOutOnlyTheirConnection(t *testing.T) {
	t.Parallel()
	own, etcd := startWithEtcd(t, func(o *Options) { o.MemoryLimit, o.Access = 24<<20, newAccessList(t) })
	ctx, token := contextWithToken(t, adminToken), "Bearer "+adminToken
	leaker := etcd.dial()
	leak, err := etcdpb.NewWatchClient(leaker).Watch(contextWithToken(t, readerToken))
	require.NoError(t, err)
	isRefused := func(stream etcdpb.Watch_WatchClient, key string) bool {
		require.NoError(t, stream.Send(etcdWatchOf(key)))
		r, err := stream.Recv()
		require.NoError(t, err)
		return r.Canceled
	}
	for own.Streams.Usage().Bytes < own.Streams.Limit {
		require.Empty(t, own.LimitWarnings(time.Now()))
		require.False(t, isRefused(leak, strings.Repeat("k", 1000)))
	}
	require.Zero(t, own.alarmLines())
	require.True(t, isRefused(leak, "k"))

	other, err := etcdpb.NewWatchClient(etcd.dial()).Watch(ctx)
	require.NoError(t, err)
	require.False(t, isRefused(other, "k"))
	next(t, own.watch(ctx, &kvpb.WatchRequest{Key: []byte("k")}))
	r, _ := own.get(ctx, "/watch?key=k", "Authorization: "+token)
	require.Equal(t, http.StatusOK, r.StatusCode)
	gateway := &gatewayClient{testServer: etcd, client: &http.Client{Transport: &http.Transport{}}}
	r = gateway.open("POST /v3/watch", `{"create_request":{"key":"aw=="}}`, "Authorization", token)
	defer r.Body.Close()
	first := make([]byte, 1000)
	n, _ := r.Body.Read(first)
	require.Contains(t, string(first[:n]), `"created":true`)
	require.NotContains(t, string(first[:n]), "cancel")
	require.True(t, isRefused(leak, "k"))

	warnings := func() []string {
		s, err := kvpb.NewClusterClient(own.dial()).Status(ctx, &kvpb.StatusRequest{})
		require.NoError(t, err)
		return s.Warnings
	}
	const limit = `watches and other long calls have reached their limit of 2 MiB \(a part of memory-limit\); `
	require.Regexp(t, "^"+limit+`the largest holder is "reader" at 127.0.0.1:\d+, with 9\d% on 1 connection$`,
		strings.Join(warnings(), "\n"))
	require.Regexp(t, limit, own.lastingWarnings())
	require.Regexp(t, limit+"the largest holder is", own.logged.String())
	require.Equal(t, 1, own.alarmLines())
	q, _ := http.NewRequest("GET", own.adminURL, nil)
	q.Header.Set("Accept", "text/html")
	q.Close = true
	page, err := http.DefaultClient.Do(q)
	require.NoError(t, err)
	defer page.Body.Close()
	html, _ := io.ReadAll(page.Body)
	require.Contains(t, string(html), "the largest holder is &#34;reader&#34; at")

	leaker.Close()
	eventually(t, "the leak has ended", func() bool { return own.Streams.Usage().Bytes < own.Streams.Limit/2 })
	require.Empty(t, warnings())
}

func TestSmallCallsPassWhileAnotherClientHoldsAllMemory(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.MemoryLimit = 128 << 20 })
	for _, q := range []*admission.Quota{g.Calls, g.Streams, g.Operations} {
		other := admission.Hold{Quota: q, Connection: new(admission.Connection)}
		other.Add(q.Limit + q.Limit/4)
		defer other.Close()
	}
	g.Admission.Bytes().Take(g.InflightBytesMax)
	defer g.Admission.Bytes().Release(g.InflightBytesMax)

	key, put := []byte("k"), kvpb.OperationKind_OPERATION_KIND_PUT
	_, err := g.kv().Put(background(t), &kvpb.PutRequest{Key: key})
	require.NoError(t, err)
	_, err = g.kv().Get(background(t), &kvpb.GetRequest{Key: key})
	require.NoError(t, err)
	require.Zero(t, pipelined(t, g, &kvpb.Operation{Kind: put, Key: key}).Reason)
	large := &kvpb.Operation{Kind: put, Key: key, Value: make([]byte, admission.SmallBytesMax)}
	require.Equal(t, kvpb.Reason_REASON_OVERLOADED, pipelined(t, g, large).Reason)
	require.Len(t, g.LimitWarnings(time.Now()), 4)
	require.Equal(t, 4, g.alarmLines())
}

func TestConnectionsAtTheirLimitWarn(t *testing.T) {
	t.Parallel()
	g := start(t, func(o *Options) { o.ConnectionsMax = 2 })
	for range 2 {
		require.Empty(t, g.lastingWarnings())
		g.get(background(t), "/watch?key=k")
	}
	conn, err := net.Dial("tcp", g.http)
	require.NoError(t, err)
	defer conn.Close()
	_, err = conn.Read(make([]byte, 1))
	require.Error(t, err)
	const want = `connections to the http port have reached their limit of 2 \(server.connections-max.*` +
		`127.0.0.1:\d+, with 100% on 2 connections`
	require.Regexp(t, want, g.lastingWarnings())
	require.Regexp(t, want, g.logged.String())
}

// A limit of the backend warns if it is reached, and not if a failure has another cause.
func TestLimitsOfTheBackendWarn(t *testing.T) {
	t.Parallel()
	var pending atomic.Int64
	limit := func(g *testServer, change func(*kv.Limits)) {
		limits := kv.DefaultLimits()
		change(&limits)
		g.node.answer(&Request{Kind: Write, Command: kv.Command{Kind: kv.SetLimits, Limits: &limits}})
	}
	putFails := func(reply cluster.Reply) func(*testServer) {
		return func(g *testServer) {
			g.node.force(reply)
			defer g.node.answerBy(nil)
			put := &kvpb.Operation{Kind: kvpb.OperationKind_OPERATION_KIND_PUT, Key: []byte("k")}
			require.NotZero(g.t, pipelined(g.t.(*testing.T), g, put).Reason)
		}
	}
	applied := func(s kv.Status) cluster.Reply {
		return cluster.Reply{Outcome: cluster.Done, Result: kv.Result{Status: s}}
	}
	for setting, test := range map[string]struct {
		fill, fail func(*testServer)
		lasts      bool
	}{
		"server.pending-max": {
			func(*testServer) { pending.Store(7) },
			putFails(cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded}), true,
		},
		"server.watchers-max": {
			func(g *testServer) { g.get(background(g.t), "/watch?key=k") },
			func(g *testServer) {
				g.node.set(func(*cluster.Status) { g.node.watch = watch.ErrFull })
				defer g.node.set(func(*cluster.Status) { g.node.watch = nil })
				_, err := g.watch(background(g.t), &kvpb.WatchRequest{Key: []byte("k")}).Recv()
				require.Error(g.t, err)
			}, true,
		},
		"kv.leases-max": {
			func(g *testServer) { limit(g, func(l *kv.Limits) { l.Leases = 1 }); g.node.grant5() },
			putFails(applied(kv.LeasesFull)), true,
		},
		"kv.request-keys-max": {
			func(g *testServer) {
				limit(g, func(l *kv.Limits) { l.RequestKeys = 1 })
				g.node.answer(&Request{Kind: Write, Command: kv.Command{Kind: kv.Put, Key: []byte("k"),
					RequestKey: []byte("r")}})
			},
			putFails(applied(kv.RequestKeysFull)), true,
		},
		"kv.sessions-max": {
			func(g *testServer) {
				for i := range byte(20) {
					open := kv.Command{Kind: kv.OpenSession, Nonce: [kv.NonceBytes]byte{i}}
					g.node.answer(&Request{Kind: Write, Command: open})
				}
				require.Empty(g.t, g.LimitWarnings(time.Now()), "evicting abandoned sessions is normal")
			},
			putFails(applied(kv.SessionExpired)), false,
		},
	} {
		t.Run(setting, func(t *testing.T) {
			t.Parallel()
			g := start(t, func(o *Options) {
				o.PendingMax, o.WatchersMax = 7, 1
				if setting == "server.pending-max" {
					o.Pending = func() int { return int(pending.Load()) }
				}
			})
			test.fail(g)
			require.Empty(t, g.LimitWarnings(time.Now()))
			require.Zero(t, g.alarmLines())

			test.fill(g)
			before := time.Now()
			test.fail(g)
			test.fail(g)
			require.Equal(t, 1, g.alarmLines())
			require.Contains(t, g.logged.String(), setting)
			require.Contains(t, strings.Join(g.LimitWarnings(before), "\n"), setting)
			require.Equal(t, test.lasts, g.lastingWarnings() != "")
		})
	}
}
