package server

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

func TestTheAPIsReportReplacementsAndSlowNodes(t *testing.T) {
	g := start(t, func(o *Options) { o.Waiting = func() string { return "its log is damaged" } })
	c, ctx := kvpb.NewClusterClient(g.dial()), background(t)
	old := cluster.Instance{7}
	for state, name := range map[cluster.ReplacementState]string{
		cluster.ReplacementWaiting: "WAITING", cluster.ReplacementSnapshot: "SNAPSHOT",
		cluster.ReplacementCatchingUp: "CATCHING_UP", cluster.ReplacementPromoting: "PROMOTING",
		cluster.ReplacementComplete: "UNSPECIFIED",
	} {
		g.node.set(func(s *cluster.Status) {
			s.Replacements = []cluster.ReplacementStatus{{Node: 2, State: state, Old: old}}
		})
		r, err := c.Members(ctx, &kvpb.MembersRequest{})
		require.NoError(t, err)
		require.Nil(t, r.Members[0].Replacement)
		require.Equal(t, "REPLACEMENT_STATE_"+name, r.Members[1].Replacement.GetState().String())
		require.Equal(t, state == cluster.ReplacementComplete, r.Members[1].Successor)
		if state == cluster.ReplacementCatchingUp {
			require.Equal(t, old[:], r.Members[1].Replacement.OldInstance)
			require.EqualValues(t, 5, r.Members[1].Replacement.MatchIndex)
		}
	}

	g.node.set(func(s *cluster.Status) {
		s.Ready, s.Role.Leader = false, 0
		s.Replacements = []cluster.ReplacementStatus{{Node: 2, State: cluster.ReplacementCatchingUp}}
		s.Slow = []cluster.SlowNode{
			{ID: 1, Cause: cluster.SlowDisk, Nanos: 300, UsualNanos: 2}, {ID: 2, Cause: cluster.SlowCPU},
			{ID: 3, Cause: cluster.SlowLink},
		}
	})
	st, err := c.Status(ctx, &kvpb.StatusRequest{})
	require.NoError(t, err)
	require.Equal(t, "its log is damaged", st.Waiting)
	require.Len(t, st.SlowNodes, 3)
	g.node.refuse(cluster.ReasonNoLeader)
	_, err = g.kv().Get(ctx, &kvpb.GetRequest{Key: []byte("k")})
	require.ErrorContains(t, err, "waits to be replaced: its log is damaged")
	_, problem := g.send("GET /v1/k", "", "-")
	require.Contains(t, problem, "waits to be replaced: its log is damaged")
	_, health := g.send("GET /healthz", "", "-")
	require.Contains(t, health, `"reason":"its log is damaged"`)
	require.Contains(t, health, `"slow_nodes":[{"node":1,"cause":"disk","nanos":300,"usual_nanos":2},`+
		`{"node":2,"cause":"cpu","nanos":0,"usual_nanos":0},{"node":3,"cause":"link","nanos":0,"usual_nanos":0}],`+
		`"replacements":[{"node":2,"state":"catching_up"}],"waiting":"its log is damaged"`)
}

func TestARefusedReplacementIsExplained(t *testing.T) {
	g := start(t, nil)
	g.node.set(func(s *cluster.Status) {
		s.Membership.Members = append(s.Membership.Members, cluster.Member{ID: 1 << 32})
	})
	var reason atomic.Uint32
	g.node.change = func(_ context.Context, c cluster.MemberChange) error {
		if c.Kind != cluster.Replace {
			return nil
		}
		return &cluster.Rejection{Outcome: cluster.Refused, Reason: cluster.Reason(reason.Load())}
	}
	client := kvpb.NewClusterClient(g.dial())
	for _, c := range []struct {
		node   uint64
		reason cluster.Reason
		says   string
	}{
		{2, cluster.ReasonBehind, "still hears from the member"},
		{2, cluster.ReasonMembership, "see `lockstep member list`"},
		{2, cluster.ReasonOverloaded, "one step at a time"},
		{9, cluster.ReasonMembership, "no such member: node 9"},
		{1 << 32, cluster.ReasonMembership, "an id up to 4294967295"},
	} {
		reason.Store(uint32(c.reason))
		_, err := client.ChangeMember(background(t), &kvpb.ChangeMemberRequest{
			Change: kvpb.MemberChange_MEMBER_CHANGE_REPLACE, Member: &kvpb.Member{Node: c.node},
		})
		require.ErrorContains(t, err, c.says)
	}
}
