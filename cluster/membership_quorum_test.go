package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Raft counts a peer as recently active for up to an election timeout after its link has broken.
func TestARemovalDoesNotCountOnUnreachableVoters(t *testing.T) {
	s := newScenario(t, 5, nil)
	s.campaign(1)
	remove := func(request uint64) Reply {
		change := &MemberChange{Kind: Remove, Member: Member{ID: 3}}
		s.step(1, Event{Kind: EventChangeMember, ID: request, Change: change})
		s.settleAll()
		return s.replies[request]
	}
	for _, id := range []uint64{4, 5} {
		s.nodes[id].crashed = true
		s.step(1, Event{Kind: EventUnreachable, Peer: id})
	}
	require.Equal(t, 4, s.activeVoters())
	require.Equal(t, ReasonQuorum, remove(1).Reason)

	s.nodes[4].crashed = false
	s.tickOnce(1)
	s.settleAll()
	require.Equal(t, Done, remove(2).Outcome, "a heartbeat is enough to count a voter again")
}

// A leader checks a change before it proposes it, and every node checks it again when it applies
// it. The test edits the membership in between, so that only the second check fails.
func TestAChangeThatNoLongerFitsIsRefused(t *testing.T) {
	s := newScenario(t, 3, nil)
	s.campaign(1)
	change := &MemberChange{Kind: AddLearner, Member: Member{ID: 4, Peer: "n4:1", Instance: Instance{4}}}
	s.step(1, Event{Kind: EventChangeMember, ID: 1, Change: change})
	require.NotContains(t, s.replies, uint64(1), "the change is proposed")
	for id := uint64(1); id <= 3; id++ {
		s.nodes[id].node.members.Removed = []uint64{4}
	}
	s.settleAll()
	require.Equal(t, Refused, s.replies[1].Outcome)
	require.Equal(t, ReasonMembership, s.replies[1].Reason)
	require.Len(t, s.nodes[1].node.members.Members, 3)
}
