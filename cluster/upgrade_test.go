package cluster

import (
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

// settleSoleVoter steps a single voter until its appends are durable and applied.
func settleSoleVoter(node *Node, events ...Event) {
	for e := node.Step(events...); len(e.Appends) > 0; {
		e = node.Step(Event{Kind: EventPersisted, ID: e.Appends[len(e.Appends)-1].ID})
	}
}

// newUpgradeScenario returns three nodes without a leader whose states have the given version.
func newUpgradeScenario(t *testing.T, version uint64) *scenario {
	return newScenarioAt(t, version, 3, func(c *Config) { c.Limits = kv.FoundingLimits() })
}

func TestALeaderSwitchesUnaskedWhileAMemberIsDown(t *testing.T) {
	for version := uint64(1); version < kv.BatchVersion; version++ {
		s := newUpgradeScenario(t, version)
		s.nodes[3].crashed = true
		s.campaign(1)
		want := kv.FoundingLimits()
		if version > 1 {
			want = kv.DefaultLimits() // the limits that the cluster had, and no spare bytes
		}
		for _, id := range []uint64{1, 2} {
			n := s.nodes[id].node
			require.EqualValues(t, kv.BatchVersion, n.machine.Version())
			require.Equal(t, want, n.machine.Limits())
			require.EqualValues(t, FoundingIndex+2, n.Marks().Last, "the leader's first entry, and the switch")
			require.True(t, n.Status().Ready)
		}
	}
}

// leaderBeforeUpgrade returns a single voter that has proposed the switch in the returned append.
func leaderBeforeUpgrade(t *testing.T) (*Node, Append) {
	s := newScenarioAt(t, 1, 1, nil)
	a := s.nodes[1]
	for !a.node.isReady() {
		s.tickOnce(1)
		s.persistFirst(1, min(1, len(a.appends)))
	}
	return a.node, a.appends[len(a.appends)-1]
}

func TestANodeIsNotReadyBeforeItHasAppliedTheSwitch(t *testing.T) {
	node, upgrade := leaderBeforeUpgrade(t)
	s := node.Status()
	require.True(t, s.KeepsUp && s.AwaitsUpgrade)
	require.False(t, s.Ready)
	settleSoleVoter(node, Event{Kind: EventPersisted, ID: upgrade.ID})
	s = node.Status()
	require.True(t, s.Ready)
	require.False(t, s.AwaitsUpgrade)
}

// A follower of ba2f9cc3 asks for the switch with an Upgrade, whose limits must not count.
func TestWritesBeforeTheSwitchRunInTheNewVersion(t *testing.T) {
	node, _ := leaderBeforeUpgrade(t)
	node.diskLow = true
	request := &kv.Command{Kind: kv.Upgrade, Version: kv.BatchVersion, Limits: new(kv.FoundingLimits())}
	e := node.Step(Event{Kind: EventPropose, ID: 1, Command: request},
		Event{Kind: EventPropose, ID: 2, Command: &kv.Command{Kind: kv.KeepAlive, Lease: 1}})
	e = node.Step(Event{Kind: EventPersisted, ID: e.Appends[0].ID})
	require.Len(t, e.Replies, 2)
	require.Equal(t, []any{Done, kv.OK}, []any{e.Replies[0].Outcome, e.Replies[0].Result.Status})
	require.Equal(t, kv.LeaseNotFound, e.Replies[1].Result.Status)
	require.Equal(t, kv.DefaultLimits(), node.machine.Limits())
}

func TestTheBudgetFollowsTheSmallestMember(t *testing.T) {
	node := soloNode(t)
	node.peers.update(1).memoryBytes = 900
	budget := func(events ...Event) uint64 {
		settleSoleVoter(node, events...)
		return node.machine.Limits().MemoryBytes
	}
	reports := func(peer, bytes uint64) Event { return Event{Kind: EventMemberMemory, Peer: peer, Index: bytes} }
	require.EqualValues(t, 900, budget())
	require.EqualValues(t, 900, budget(reports(7, 500)), "it is no member yet")
	node.members.Members = append(node.members.Members, Member{ID: 7, Learner: true}, Member{ID: 8})
	require.EqualValues(t, 500, budget())
	require.EqualValues(t, 500, budget(reports(7, 800)), "node 8 may be the smallest")
	require.EqualValues(t, 800, budget(reports(8, 1000)))
	node.members.Members = node.members.Members[:1]
	require.EqualValues(t, 900, budget())
}

// The floor stays below the newest revision, and while puts are refused no other one follows.
func TestADeleteFreesALowDisk(t *testing.T) {
	for _, spareBytes := range []uint64{0, 2 << 30} {
		node := soloNode(t)
		limits := kv.FoundingLimits()
		limits.HistoryBytes, limits.HistorySpareBytes = 100_000, spareBytes
		set := &kv.Command{Kind: kv.SetLimits, Limits: &limits}
		settleSoleVoter(node, Event{Kind: EventPropose, ID: 9, Command: set})
		put := &kv.Command{Kind: kv.Put, Key: []byte("k"), Value: make([]byte, 500_000)}
		settleSoleVoter(node, Event{Kind: EventPropose, ID: 1, Command: put})
		settleSoleVoter(node, Event{Kind: EventDiskReserve, Failed: true},
			Event{Kind: EventPropose, ID: 2, Command: &kv.Command{Kind: kv.Delete, Key: put.Key}})
		require.Less(t, node.machine.SnapshotBytes(), int64(1000), spareBytes)
	}
}
