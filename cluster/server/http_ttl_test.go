package server

import (
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

func TestRepeatedPutWithTTL(t *testing.T) {
	put := func(g *rig, ttl string, status int) (lease string) {
		r, body := g.send("PUT /v1/a?ttl="+ttl, "Lockstep-Request-Key: k\nIf-None-Match: *", "v")
		require.Equal(g.t, status, r.StatusCode, body)
		return r.Header.Get(headerLease)
	}
	status := func(g *rig, request string) int {
		r, _ := g.send(request, "", "-")
		return r.StatusCode
	}
	intercept := func(g *rig, f func(*Request) (cluster.Reply, bool)) {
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
			return cluster.Reply{Outcome: cluster.Done, Result: kv.Result{Status: kv.RequestKeysFull}}, r.Command.Kind == kv.Put && !renewed.Load()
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
