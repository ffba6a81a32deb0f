package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestStatusByNumberFollowsAReplacement(t *testing.T) {
	members, _ := Founding(testMembers(1, 2, 3))
	s := Status{ID: 2, Role: Role{State: Leader, Leader: 2}, Membership: members}
	old, fresh := s.Membership.Members[0].Instance, Instance{0xaa, 0xbb}
	successor := SuccessorID(1, fresh)
	require.Equal(t, s, s.ByNumber())

	for _, step := range []struct {
		change    MemberChange
		peerState string
		want      ReplacementStatus
		instance  Instance
		learner   bool
	}{
		{MemberChange{Replace, Member{ID: 1}}, "probe", ReplacementStatus{1, ReplacementWaiting, old}, old, false},
		{MemberChange{addSuccessor, Member{ID: successor, Instance: fresh}}, "snapshot",
			ReplacementStatus{1, ReplacementSnapshot, old}, fresh, true},
		{MemberChange{}, "replicate", ReplacementStatus{1, ReplacementCatchingUp, old}, fresh, true},
		{MemberChange{Remove, Member{ID: 1}}, "replicate",
			ReplacementStatus{Node: 1, State: ReplacementPromoting}, fresh, true},
		{MemberChange{Promote, Member{ID: successor}}, "replicate",
			ReplacementStatus{Node: 1, State: ReplacementComplete}, fresh, false},
	} {
		s.Membership.apply(&step.change)
		s.Peers, s.Slow = nil, nil
		for _, m := range s.Membership.Members {
			p := PeerStatus{ID: m.ID, State: "probe"}
			if m.ID == successor {
				p.State = step.peerState
			}
			if m.ID != s.ID {
				s.Peers, s.Slow = append(s.Peers, p), append(s.Slow, SlowNode{ID: m.ID})
			}
		}
		before := s.Membership.clone()
		got := s.ByNumber()
		require.Equal(t, before, s.Membership)
		require.Equal(t, []ReplacementStatus{step.want}, got.Replacements)
		require.Equal(t, []PeerStatus{{ID: 1, State: step.peerState}, {ID: 3, State: "probe"}}, got.Peers)
		require.Equal(t, []SlowNode{{ID: 1}, {ID: 3}}, got.Slow)
		require.Empty(t, got.Membership.Removed)
		require.Len(t, got.Membership.Members, 3)
		first := got.Membership.Members[0]
		require.Equal(t, []any{uint64(1), step.instance, step.learner}, []any{first.ID, first.Instance, first.Learner})
	}

	s.ID, s.Role.Leader = successor, successor
	got := s.ByNumber()
	require.Equal(t, []uint64{1, 1}, []uint64{got.ID, got.Role.Leader})
	s.Membership.apply(&MemberChange{Remove, Member{ID: successor}})
	require.Equal(t, []uint64{1}, s.ByNumber().Membership.Removed)
}

// A directory that has returned may lead before its successor is dropped. Clients must not see a
// learner as the leader.
func TestStatusByNumberShowsAPredecessorThatLeads(t *testing.T) {
	members, _ := Founding(testMembers(1, 2, 3))
	s := Status{ID: 2, Role: Role{Leader: 1}, Membership: members}
	s.Membership.apply(&MemberChange{addSuccessor, Member{ID: SuccessorID(1, Instance{9}), Instance: Instance{9}}})
	require.Equal(t, s.Membership.Members[:3], s.ByNumber().Membership.Members)
}

func TestStatusByNumberShowsAPredecessorToItself(t *testing.T) {
	members, _ := Founding(testMembers(1, 2, 3))
	s := Status{ID: 1, Role: Role{Leader: 2}, Membership: members}
	s.Membership.apply(&MemberChange{addSuccessor, Member{ID: SuccessorID(1, Instance{9}), Instance: Instance{9}}})
	require.Equal(t, s.Membership.Members[:3], s.ByNumber().Membership.Members)
}

func TestAReplyUsesNumbers(t *testing.T) {
	r := Reply{Leader: SuccessorID(2, Instance{9})}
	r.UseNumbers()
	require.Equal(t, Reply{Leader: 2}, r)
}
