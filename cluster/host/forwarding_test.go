package host

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/kv"
)

// Writes and reads at a node that keeps running do not fail because leadership moves on purpose.
func TestNothingFailsWhileLeadershipMoves(t *testing.T) {
	g := newGroup(t, 3, nil).start()
	g.leader()
	at := g.members[0]
	at.awaitReady()
	var moving atomic.Bool
	moving.Store(true)
	var wait sync.WaitGroup
	for w := range 4 {
		wait.Go(func() {
			for i := 0; moving.Load(); i++ {
				key := fmt.Sprintf("%d-%d", w, i)
				r := at.submitWithin(&server.Request{
					Kind: server.Write, Command: kv.Command{Kind: kv.Put, Key: []byte(key), Condition: kv.MustNotExist},
				}, testTimeout)
				require.Equal(t, cluster.Done, r.Outcome, "%v", r.Reason)
				require.Equal(t, kv.OK, r.Result.Status, "it took effect once")
				r = at.submitWithin(&server.Request{Kind: server.Read}, testTimeout)
				require.Equal(t, cluster.Done, r.Outcome, "%v", r.Reason)
			}
		})
	}
	ctx := testContext(t)
	for i := range 9 {
		// a busy machine may not manage it in time: then nothing moves
		_ = at.host.Transfer(ctx, uint64(i%3)+1)
	}
	moving.Store(false)
	wait.Wait()
}

// A node without a majority says so soon, and does not hold requests until their deadlines.
func TestWithoutAMajorityRequestsEndSoon(t *testing.T) {
	g := newGroup(t, 3, nil).start()
	g.leader()
	// A node that has yet to hear of the leader knows none either. It could then forward the write
	// to the dead leader, and a forwarded write waits until its deadline.
	left := g.members[0]
	left.awaitReady()
	g.killExcept(left)
	eventually(t, "it knows no leader", func() bool { return left.host.Status().Role.Leader == 0 })
	began := time.Now()
	for _, kind := range []server.RequestKind{server.Write, server.Read} {
		r := left.submitWithin(&server.Request{Kind: kind, Command: kv.Command{Kind: kv.Put, Key: []byte("k")}},
			2*testTimeout)
		require.Equal(t, cluster.Refused, r.Outcome)
		require.Equal(t, cluster.ReasonNoLeader, r.Reason)
	}
	require.Less(t, time.Since(began), testTimeout)
}

func TestOnlyANodeThatForwardsWritesNeedsItsForwardingLink(t *testing.T) {
	for name, c := range map[string]struct {
		writes        string
		etcd, reports bool
	}{
		"forward":            {server.WritesForward, false, true},
		"auto":               {server.WritesAuto, false, true},
		"redirect":           {server.WritesRedirect, false, false},
		"redirect with etcd": {server.WritesRedirect, true, true},
	} {
		h := &Host{queue: newQueue(1)}
		h.config.Server.Writes = c.writes
		if c.etcd {
			h.listeners.Etcd = bind(t)
		}
		h.queue.open(nil)
		transportHandler{h}.ObserveForwardLink(2, true)
		require.Equal(t, c.reports, len(h.queue.close(cluster.ReasonStopping).Events) == 1, name)
	}
}

// The server finds this method by a type assertion.
var _ interface{ Cancel(*server.Request) } = (*Host)(nil)
