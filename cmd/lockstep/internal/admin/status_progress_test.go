package admin

import (
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/testutil/closed"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

// Node 4 is a deposed leader, whose stall no longer matters.
func TestStatusWarnsOfStallsAndSucceeds(t *testing.T) {
	addresses := startFakes(t,
		&fakeNode{status: &kvpb.StatusResponse{Node: 1, Term: 4, Leader: 1, StallNanos: 7_250_000_000}},
		&fakeNode{status: &kvpb.StatusResponse{Node: 2, Term: 4, Leader: 1, CannotForward: true}},
		&fakeNode{status: &kvpb.StatusResponse{Node: 3, Term: 4, Leader: 1}},
		&fakeNode{status: &kvpb.StatusResponse{Node: 4, Term: 3, Leader: 4, StallNanos: 9e9}},
	)
	s, err := queryEndpoints(t, addresses[0])
	require.NoError(t, err)
	var out strings.Builder
	s.writeWarnings(&out)
	require.Equal(t, "warning: the leader, node 1, has committed nothing for 7.3s: check the MTU and the firewalls "+
		"between the nodes, and the followers' disks and memory\n"+
		"warning: node 2 can't forward writes to the leader: check the MTU and the firewalls between the nodes\n",
		out.String())
}

func TestTheAdviceWithoutALeaderFitsWhoAnswers(t *testing.T) {
	dead := closed.Address(t)
	for name, c := range map[string]struct {
		change func(members []*kvpb.Member)
		advice string
	}{
		"all answer":  {func([]*kvpb.Member) {}, "check the links"},
		"one is down": {func(m []*kvpb.Member) { m[2].GrpcAddress = dead }, "check the links"},
		"two are down": {
			func(m []*kvpb.Member) { m[1].GrpcAddress, m[2].GrpcAddress = dead, dead }, "start more nodes",
		},
		"a learner does not count": {
			func(m []*kvpb.Member) { m[1].Learner, m[2].GrpcAddress = true, dead }, "start more nodes",
		},
		"addresses are unknown": {
			func(m []*kvpb.Member) { m[1].GrpcAddress, m[2].GrpcAddress = "", "" }, "name all nodes",
		},
	} {
		t.Run(name, func(t *testing.T) {
			var nodes []*fakeNode
			for id := range uint64(3) {
				nodes = append(nodes, &fakeNode{status: &kvpb.StatusResponse{Node: id + 1, Term: 2}})
			}
			addresses := startFakes(t, nodes...)
			c.change(nodes[0].members)
			_, err := queryEndpoints(t, addresses[0])
			require.ErrorContains(t, err, c.advice)
			require.Equal(t, exit.Failure, exit.CodeOf(err))
		})
	}
}
