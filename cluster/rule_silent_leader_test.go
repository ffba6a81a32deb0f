package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLearnerForgetsASilentLeader(t *testing.T) {
	s := newScenario(t, 1, nil)
	s.campaign(1)
	s.nodes[2] = &testNode{config: testConfig(2), disk: disk{files: map[SnapshotMark][][]byte{}}}
	s.start(2)
	s.step(1, Event{Kind: EventChangeMember, ID: 1, Change: &MemberChange{Kind: AddLearner, Member: testMembers(2)[0]}})
	s.advanceTicks(4, 1, 2)
	learner, limit := s.nodes[2].node, silentLeaderElections*s.nodes[2].config.ElectionTicks
	following := Role{State: Learner, Term: learner.term, Leader: 1}

	for range 3 * limit {
		s.tickOnce(2)
		require.Equal(t, following, learner.role, "heartbeats arrive")
		s.advanceTicks(1, 1)
		s.settleAll()
	}
	s.advanceTicks(limit-1, 2)
	require.Equal(t, following, learner.role, "a voter might still wait")
	s.advanceTicks(1, 2)
	require.Equal(t, Role{State: Learner, Term: following.Term}, learner.role)
	s.advanceTicks(1, 1, 2)
	require.Equal(t, following, learner.role, "the leader is back")
}
