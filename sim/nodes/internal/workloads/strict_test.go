package workloads

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/host"
)

func TestAnErrorNeedsACause(t *testing.T) {
	redirected, limited := errors.New("status 307"), errors.New("etcdserver: too many requests")
	unknown := errors.New("etcdserver: request timed out")
	watchers := errors.New(`{"type":"api.md#watchers-full","status":429}`)
	probe := errors.New("status 503: [-]linearizable_read failed: A queue of this node is full")
	for _, test := range []struct {
		name                string
		strict, smallLimits bool
		smallReadBudget     bool
		writes              string
		err                 error
		fails               bool
	}{
		{name: "a timeout during the faults", err: context.DeadlineExceeded},
		{name: "a wrong answer during the faults", err: errors.Join(limited, wrongAnswer{limited}), fails: true},
		{name: "a timeout without faults", strict: true, smallLimits: true, err: context.DeadlineExceeded, fails: true},
		{name: "a redirect that is configured", strict: true, writes: "redirect", err: redirected},
		{name: "a redirect that is not", strict: true, writes: "forward", err: redirected, fails: true},
		{name: "a small limit", strict: true, smallLimits: true, err: limited},
		{name: "a small limit on watchers", strict: true, smallLimits: true, err: watchers},
		{name: "the default limit on watchers", strict: true, err: watchers, fails: true},
		{name: "a small limit on a health probe", strict: true, smallLimits: true, err: probe},
		{name: "a default limit on a health probe", strict: true, err: probe, fails: true},
		{name: "the end of an idle connection", strict: true, smallLimits: true, err: net.ErrClosed},
		{name: "the end of a connection without a limit", strict: true, err: net.ErrClosed, fails: true},
		{name: "a default limit", strict: true, err: limited, fails: true},
		{name: "a limit on the read after a write", strict: true, smallLimits: true, smallReadBudget: true, err: unknown},
		{name: "no read after the write", strict: true, smallLimits: true, err: unknown, fails: true},
		{name: "no limit on that read", strict: true, smallReadBudget: true, err: unknown, fails: true},
	} {
		mark := func(_ time.Time, _, text string) string { return text }
		c := New(Cluster{Config: host.Default(), MarkFailure: mark, SmallLimits: test.smallLimits}, nil)
		c.Config.Server.Writes, c.Config.Server.ConnectionsMax = test.writes, 10
		c.SmallReadBudget = test.smallReadBudget
		c.strict.Store(test.strict)
		c.checkError("a call", test.err)
		require.Equal(t, test.fails, c.hasFailed(), test.name)
	}
}

func TestTimeoutsAndLateAnswersAreMissedBounds(t *testing.T) {
	mark := func(_ time.Time, _, text string) string { return text }
	c := New(Cluster{Config: host.Default(), MarkFailure: mark}, nil)
	c.strict.Store(true)
	c.checkError("a call", net.ErrClosed)
	c.checkError("a call", context.DeadlineExceeded)
	c.checkError("a call", lateAnswer{net.ErrClosed})
	require.Len(t, c.failures, 3)
	require.Equal(t, c.failures[1:], c.Bounds())
}

func TestAFollowerNeedsASnapshotBeforeItIsSent(t *testing.T) {
	needs := func(first uint64, p cluster.PeerStatus) bool {
		return followerNeedsSnapshot(cluster.Status{FirstIndex: first, Peers: []cluster.PeerStatus{p}})
	}
	require.False(t, needs(781, cluster.PeerStatus{State: "replicate", Match: 779, Next: 781}))
	require.True(t, needs(784, cluster.PeerStatus{State: "probe", Match: 780, Next: 781}))
	require.True(t, needs(796, cluster.PeerStatus{State: "snapshot", Match: 780, Next: 796}))
}
