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
