package server

import (
	"net/http"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

func TestConcurrentRefreshesKeepTheKeyAndOneLease(t *testing.T) {
	g := start(t, nil)
	g.node.mu.Lock()
	g.node.upgrade(kv.KeyTTLVersion)
	before := g.node.Machine().Applied()
	g.node.mu.Unlock()
	const requests = 24
	var all sync.WaitGroup
	for i := range requests {
		all.Go(func() {
			header := [...]string{"", "Lockstep-Request-Key: a", "Lockstep-Request-Key: b"}[i%3]
			r, body := g.send("PUT /v1/k?ttl=24h", header, "v")
			assert.Less(t, r.StatusCode, 300, body)
			assert.NotEmpty(t, r.Header.Get(headerLease))
		})
	}
	all.Wait()
	m := g.node.Machine()
	item, _, found := m.Get([]byte("k"))
	require.True(t, found)
	require.Equal(t, []uint64{item.Lease}, m.LeaseIDs(0, 0))
	require.EqualValues(t, requests/3+2, item.Version, "copies take effect once")
	require.Equal(t, before+requests, m.Applied(), "each request is one command")
}

func TestPutWithTTLOnGRPC(t *testing.T) {
	g := start(t, nil)
	ctx, c := background(t), kvpb.NewTTLClient(g.dial())
	q := &kvpb.PutWithTTLRequest{Key: []byte("k"), TtlMillis: 10_000}
	_, err := c.Put(ctx, q)
	require.Equal(t, codes.Unimplemented, status.Code(err))
	require.ErrorContains(t, err, service.SwitchToVersion4)
	require.EqualValues(t, 1, g.node.Machine().Version(), "the way back stays open")

	g.node.mu.Lock()
	g.node.upgrade(kv.KeyTTLVersion)
	g.node.mu.Unlock()
	r, err := c.Put(ctx, q)
	require.NoError(t, err)
	require.Equal(t, []uint64{r.Lease}, g.node.Machine().LeaseIDs(0, 0))
	for _, ttl := range []uint64{0, kv.LeaseMillisMax + 1} {
		_, err = c.Put(ctx, &kvpb.PutWithTTLRequest{Key: []byte("k"), TtlMillis: ttl})
		require.Equal(t, codes.InvalidArgument, status.Code(err))
		require.Regexp(t, `\bttl_millis`, err)
	}
}

// These run below kv.KeyTTLVersion, where the request is a grant followed by a put.
func TestRepeatedPutWithTTL(t *testing.T) {
	put := func(g *testServer, ttl string, status int) (lease string) {
		r, body := g.send("PUT /v1/a?ttl="+ttl, "Lockstep-Request-Key: k\nIf-None-Match: *", "v")
		require.Equal(g.t, status, r.StatusCode, body)
		return r.Header.Get(headerLease)
	}
	status := func(g *testServer, request string) int {
		r, _ := g.send(request, "", "-")
		return r.StatusCode
	}
	intercept := func(g *testServer, f func(*Request) (cluster.Reply, bool)) {
		g.node.mu.Lock()
		defer g.node.mu.Unlock()
		g.node.forced = f
	}
	t.Run("the lease of a refused attempt is renewed before it gets the key", func(t *testing.T) {
		g := start(t, nil)
		var renewed atomic.Bool
		intercept(g, func(r *Request) (cluster.Reply, bool) {
			if r.Command.Kind == kv.KeepAlive {
				renewed.Store(true)
			}
			return cluster.Reply{Outcome: cluster.Done, Result: kv.Result{Status: kv.RequestKeysFull}},
				r.Command.Kind == kv.Put && !renewed.Load()
		})
		put(g, "10s", http.StatusInsufficientStorage)
		put(g, "10s", http.StatusCreated)
	})
	t.Run("a lease that has ended does not come back", func(t *testing.T) {
		g := start(t, nil)
		lease := put(g, "10s", http.StatusCreated)
		require.Equal(t, http.StatusOK, status(g, "DELETE /leases/"+lease))
		require.Equal(t, lease, put(g, "10s", http.StatusCreated))
		require.Equal(t, http.StatusNotFound, status(g, "POST /leases/"+lease+"/keep-alive"))
	})
	t.Run("a copy that overtakes the put keeps the key", func(t *testing.T) {
		g := start(t, nil)
		intercept(g, func(r *Request) (cluster.Reply, bool) {
			if r.Command.Kind == kv.Put {
				g.node.apply(&r.Command)
			}
			return cluster.Reply{}, false
		})
		put(g, "10s", http.StatusCreated)
		require.Equal(t, http.StatusOK, status(g, "GET /v1/a"))
	})
	t.Run("a failed condition leaves no lease", func(t *testing.T) {
		g := start(t, nil)
		g.node.write("a", "taken")
		put(g, "1h", http.StatusPreconditionFailed)
		eventually(t, "it is revoked", func() bool { return g.node.Machine().LeaseCount() == 0 })
		put(g, "1h", http.StatusPreconditionFailed)
		require.Equal(t, http.StatusOK, status(g, "GET /leases"))
		require.Equal(t, 1, g.node.Machine().LeaseCount(), "that of a copy stays: a later copy may use it")
	})
	t.Run("another ttl is another request", func(t *testing.T) {
		g := start(t, nil)
		put(g, "10s", http.StatusCreated)
		put(g, "1h", http.StatusConflict)
		require.Equal(t, http.StatusOK, status(g, "GET /v1/a"))
	})
}

// The key was not written, so the client may retry.
func TestAPutWithTTLIsRefusedIfItsGrantIsUnknown(t *testing.T) {
	g := start(t, nil)
	g.node.answerBy(func(r *Request) (cluster.Reply, bool) {
		return cluster.Reply{Outcome: cluster.Unknown, Reason: cluster.ReasonExpired}, r.Command.Kind == kv.GrantLease
	})
	r, body := g.send("PUT /v1/a?ttl=10s", "", "v")
	require.Equal(t, "NO_LEADER", problemOf(t, r, body).Reason)
	require.Zero(t, g.node.machine.Stats().Keys)
}
