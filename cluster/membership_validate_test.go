package cluster

import (
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

func TestAddresses(t *testing.T) {
	for _, address := range []string{
		"10.0.0.4:16801", "node-4.example.com:1", "node_4:65535", "example.com.:80", "[2001:db8::1]:7",
		"[fe80::1%eth0]:7", strings.Repeat("x", 254) + ":65535",
	} {
		require.Empty(t, checkAddress(address), address)
	}
	for address, reason := range map[string]string{
		"node-4": "no port", "node-4:": "the port", "node-4:http": "the port", "node-4:0": "the port",
		"node-4:65536": "the port", "node-4:-1": "the port", "node-4:99999999999999999999": "the port", ":1": "no host",
		"http://node-4:1": "no host", "a b:1": "no host", "node\n4:1": "no host", "[::1:1": "no host",
		"::1:1": "no host", "[]:1": "no host", "a/b:1": "no host", "<b>:1": "no host",
		strings.Repeat("x", 255) + ":65535": "261 bytes long, at most 260",
	} {
		require.Contains(t, checkAddress(address), reason, address)
	}
}

// TestAChangeOfMembersIsBounded: whatever is proposed is in every snapshot from then on.
func TestAChangeOfMembersIsBounded(t *testing.T) {
	s := newScenario(t, 1, nil)
	s.campaign(1)
	add := func(request uint64, m Member) Reply {
		m.Instance = Instance{9}
		s.step(1, Event{Kind: EventChangeMember, ID: request, Change: &MemberChange{Kind: AddLearner, Member: m}})
		s.settle(map[uint64]bool{1: true})
		return s.replies[request]
	}
	long := strings.Repeat("x", 70_000) + ":1"
	before := s.nodes[1].node.log.lastDurable
	for i, m := range []Member{
		{ID: 9, Peer: long}, {ID: 9, HTTP: long}, {ID: 9, GRPC: "nowhere"}, {ID: NodeIDMax + 1},
	} {
		r := add(uint64(100+i), m)
		require.Equal(t, []any{Refused, ReasonInvalid}, []any{r.Outcome, r.Reason}, "%d", i)
	}
	s.step(1, Event{
		Kind: EventChangeMember, ID: 200, Change: &MemberChange{Kind: Remove, Member: Member{ID: 9, Peer: long}},
	})
	require.Equal(t, ReasonInvalid, s.replies[200].Reason, "what a removal carries is in the log, too")
	require.Equal(t, before, s.nodes[1].node.log.lastDurable, "nothing was proposed")

	longest := strings.Repeat("x", 254) + ":65535"
	for id := uint64(2); id <= MembersMax; id++ {
		require.Equal(t, Done, add(id, Member{ID: NodeIDMax - id, Peer: longest, HTTP: longest, GRPC: longest}).Outcome,
			"member %d", id)
	}
	require.Equal(t, ReasonMembership, add(300, Member{ID: 300}).Reason)
	require.Contains(t, s.nodes[1].node.members.Full(), "at most 64")
	s.step(1, Event{Kind: EventSnapshotWanted, Index: s.nodes[1].node.machine.Applied()})
	require.NotNil(t, s.nodes[1].snapshot)
}

// TestRemovedMembersAreBounded: ids of removed members are never forgotten, so there is room for so
// many only.
func TestRemovedMembersAreBounded(t *testing.T) {
	m := Membership{Members: testMembers(1)}
	for id := range uint64(14_400) {
		m.Removed = append(m.Removed, 1<<61+id)
	}
	require.Empty(t, m.Full())
	for id := uint64(2); m.Full() == ""; id++ {
		change := MemberChange{Kind: AddLearner, Member: Member{ID: NodeIDMax - id, Instance: Instance{1}}}
		m.apply(&change)
		change.Kind = Remove
		m.apply(&change)
	}
	require.Contains(t, m.Full(), "removed")
	last := MemberChange{Kind: AddLearner, Member: Member{ID: 1 << 60, Peer: strings.Repeat("x", AddressBytesMax)}}
	m.apply(&last)
	require.LessOrEqual(t, len(m.encode(m.confState())), kv.ClusterBytesMax)
}

// TestASnapshotOfTooManyRemovedMembers: an earlier version may have gone further. The node
// continues without a snapshot.
func TestASnapshotOfTooManyRemovedMembers(t *testing.T) {
	s := newScenario(t, 1, nil)
	s.campaign(1)
	n := s.nodes[1].node
	for id := range uint64(20_000) {
		n.members.Removed = append(n.members.Removed, 1<<61+id)
	}
	s.put(1, 1, "v")
	s.settleAll()
	s.step(1, Event{Kind: EventSnapshotWanted, Index: n.machine.Applied()})
	require.Nil(t, s.nodes[1].snapshot)
	s.put(1, 2, "w")
	s.settleAll()
	require.Equal(t, Done, s.replies[2].Outcome)
}

func TestNoLearnerIsAddedIfASnapshotCouldNotHoldIt(t *testing.T) {
	s := newScenario(t, 1, nil)
	s.campaign(1)
	m := &s.nodes[1].node.members
	for id := range uint64(14_500) {
		m.Removed = append(m.Removed, 1<<61+id)
	}
	s.step(1, Event{Kind: EventChangeMember, ID: 1, Change: &MemberChange{Kind: AddLearner, Member: testMembers(2)[0]}})
	require.Equal(t, ReasonMembership, s.replies[1].Reason)
}
