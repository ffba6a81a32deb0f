package host

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/testutil/closed"
)

// A caller that stops waiting for a membership change gets an unknown outcome, since the change may
// still be made.
func TestWhoStopsWaitingLearnsNoOutcome(t *testing.T) {
	g := newGroup(t, 2, nil).start()
	m := g.leader()
	g.killExcept(m)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	err := m.host.ChangeMember(ctx, cluster.MemberChange{
		Kind: cluster.AddLearner, Member: cluster.Member{ID: 3, Instance: cluster.Instance{3}, Peer: closed.Address(t)},
	})
	var r *cluster.Rejection
	require.ErrorAs(t, err, &r)
	require.Equal(t, cluster.Unknown, r.Outcome)
	require.Equal(t, cluster.ReasonExpired, r.Reason)
}
