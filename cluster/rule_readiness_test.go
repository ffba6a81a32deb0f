package cluster

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

func (s *scenario) ready(id uint64) bool { return s.nodes[id].node.Status().Ready }

// advanceTicks ticks the named nodes, and delivers all messages among them after each tick.
func (s *scenario) advanceTicks(ticks int, ids ...uint64) {
	among := map[uint64]bool{}
	for _, id := range ids {
		among[id] = true
	}
	for range ticks {
		for _, id := range ids {
			s.tickOnce(id)
			if s.nodes[id].snapshot != nil {
				s.saveSnapshot(id)
			}
		}
		s.settle(among)
	}
}

func TestReadyAlone(t *testing.T) {
	s := newScenario(t, 1, nil)
	s.settle(map[uint64]bool{1: true})
	require.False(t, s.ready(1), "nothing leads")
	s.campaign(1)
	require.True(t, s.ready(1))
}

// TestReadyFollowsTheLeadersCommit: a node that comes back far behind is not ready before it has
// what the leader had committed when it asked. Its own commit index looks current all the time.
func TestReadyFollowsTheLeadersCommit(t *testing.T) {
	for name, c := range map[string]struct{ tail uint64 }{"by entries": {10_000}, "by snapshot": {2}} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t, 3, func(config *Config) { config.TailEntries, config.SnapshotEntries = c.tail, 20 })
			s.campaign(1)
			require.True(t, s.ready(1) && s.ready(2) && s.ready(3))
			s.nodes[3].crashed = true
			for i := range uint64(50) {
				s.put(1, 10+i, fmt.Sprint(i))
				s.settle(map[uint64]bool{1: true, 2: true})
				if s.nodes[1].snapshot != nil {
					s.saveSnapshot(1)
				}
			}
			s.network = nil
			s.start(3)
			s.step(1, Event{Kind: EventUnreachable, Peer: 3})
			// It hears from its leader, and is asked nothing that would bring it further.
			for range 3 {
				s.tickOnce(1)
				for _, m := range append(s.pick(1, 3, raftpb.MsgHeartbeat), s.pick(1, 3, raftpb.MsgReadIndexResp)...) {
					s.deliverOne(m)
				}
				for _, m := range append(s.pick(3, 1, raftpb.MsgReadIndex), s.pick(3, 1, raftpb.MsgHeartbeatResp)...) {
					s.deliverOne(m)
				}
				require.False(t, s.ready(3))
			}
			n := s.nodes[3].node
			require.Equal(t, uint64(1), n.role.Leader)
			require.Equal(t, s.nodes[1].node.commit, n.readiness.index, "it knows how far its leader is")
			for i := 0; n.machine.Applied() < n.readiness.index; i++ {
				require.Less(t, i, 50)
				require.False(t, s.ready(3))
				s.advanceTicks(1, 1, 2, 3)
			}
			s.advanceTicks(1, 1, 2, 3)
			require.True(t, s.ready(3))
		})
	}
}

// TestReadyEndsWhenANodeFallsBehind: heartbeats arrive, entries do not.
func TestReadyEndsWhenANodeFallsBehind(t *testing.T) {
	s := newScenario(t, 3, nil)
	s.campaign(1)
	elections := s.nodes[1].config.ElectionTicks
	for i := 0; s.ready(3); i++ {
		require.LessOrEqual(t, i, (readyIntervalElections+readyTimeoutElections)*elections, "it never notices")
		s.put(1, uint64(100+i), "v")
		s.tickOnce(1)
		s.tickOnce(2)
		s.tickOnce(3)
		for range 4 {
			s.pick(1, 3, raftpb.MsgApp)
			s.settle(map[uint64]bool{1: true, 2: true})
			for _, m := range append(s.pick(1, 3, raftpb.MsgHeartbeat), s.pick(1, 3, raftpb.MsgReadIndexResp)...) {
				s.deliverOne(m)
			}
			for _, m := range append(s.pick(3, 1, raftpb.MsgReadIndex), s.pick(3, 1, raftpb.MsgHeartbeatResp)...) {
				s.deliverOne(m)
			}
		}
	}
	require.Equal(t, uint64(1), s.nodes[3].node.role.Leader)
	s.advanceTicks(2, 1, 2, 3)
	require.True(t, s.ready(3), "it has caught up")
}

func TestReadyOfALearner(t *testing.T) {
	s := newScenario(t, 1, nil)
	s.campaign(1)
	s.nodes[2] = &testNode{config: testConfig(2), disk: disk{files: map[SnapshotMark][][]byte{}}}
	s.start(2)
	require.False(t, s.ready(2), "nobody knows it")
	s.step(1, Event{Kind: EventChangeMember, ID: 1, Change: &MemberChange{Kind: AddLearner, Member: testMembers(2)[0]}})
	s.settle(map[uint64]bool{1: true, 2: true})
	require.False(t, s.ready(2), "the snapshot that it needs is not written yet")
	s.advanceTicks(3, 1, 2)
	require.Equal(t, Learner, s.nodes[2].node.role.State)
	require.True(t, s.ready(2))
}

func TestReadyNeedsAQuorum(t *testing.T) {
	s := newScenario(t, 3, nil)
	s.campaign(1)
	s.advanceTicks(2*s.nodes[1].config.ElectionTicks+1, 1)
	require.False(t, s.ready(1), "a leader that nobody answers")
	s.advanceTicks(2*s.nodes[3].config.ElectionTicks+1, 3)
	require.False(t, s.ready(3), "a follower without a leader")
}

// TestReadyCostsLittle: an idle cluster stays ready, and its checks are few compared with its
// heartbeats.
func TestReadyCostsLittle(t *testing.T) {
	s := newScenario(t, 3, nil)
	s.campaign(1)
	s.advanceTicks(1, 1, 2, 3)
	elections, questions := 20, 0
	for range elections * s.nodes[1].config.ElectionTicks {
		for _, id := range s.ids() {
			s.tickOnce(id)
		}
		for _, m := range s.network {
			if m.GetType() == raftpb.MsgReadIndex {
				questions++
			}
		}
		s.settleAll()
		require.True(t, s.ready(1) && s.ready(2) && s.ready(3))
	}
	require.Equal(t, 2*elections/readyIntervalElections, questions, "of two followers")
}

// TestReadySurvivesALostQuestion: it is asked again.
func TestReadySurvivesALostQuestion(t *testing.T) {
	s := newScenario(t, 3, nil)
	s.campaign(1)
	for i := 0; len(s.pick(2, 1, raftpb.MsgReadIndex)) == 0; i++ {
		require.Less(t, i, 100)
		s.settleAll()
		s.everyTick()
	}
	for range 4 * s.nodes[1].config.ElectionTicks {
		s.advanceTicks(1, 1, 2, 3)
		require.True(t, s.ready(2))
	}
}

// TestReadsGoOnSoonAfterACut: what a follower says does not reach its leader for a while, though it
// hears it. It used to wait longer with each question that was not answered, at last for 12.8 s: so
// long it was not ready, and answered no read, after all was well again.
func TestReadsGoOnSoonAfterACut(t *testing.T) {
	for name, reads := range map[string]bool{"idle": false, "with reads": true} {
		t.Run(name, func(t *testing.T) {
			s := newHangScenario(t, 3)
			s.advanceTicks(electionTicks)
			require.True(t, s.ready(3))
			s.lost = func(m *raftpb.Message) bool { return m.GetFrom() == 3 }
			for i := range uint64(80 * electionTicks) {
				if reads && i%10 == 0 {
					s.readAt(3, 1000+i)
				}
				s.advanceTicks(1)
			}
			require.EqualValues(t, 1, s.leader(3))
			require.False(t, s.ready(3))
			s.lost = nil
			s.readAt(3, 5000)
			s.advanceTicks(2 * s.nodes[3].config.ReadRetryTicks)
			require.Equal(t, Done, s.replies[5000].Outcome)
			s.advanceTicks(s.nodes[3].config.ReadRetryTicks)
			require.True(t, s.ready(3))
		})
	}
}

// TestReadyWhereAnswersAreSlow: a round trip takes longer than ReadRetryTicks.
func TestReadyWhereAnswersAreSlow(t *testing.T) {
	s := newScenario(t, 3, func(c *Config) { c.ReadRetryTicks, c.ElectionTicks, c.RequestTicks = 1, 10, 100 })
	s.campaign(1)
	const lag = 3 // ticks each way
	var late [lag][]*raftpb.Message
	for tick := range 200 {
		s.everyTick()
		now := late[tick%lag]
		late[tick%lag], s.network = s.network, nil
		for _, m := range now {
			s.deliverOne(m)
		}
		require.True(t, tick < 20 || s.ready(3), "at tick %d", tick)
	}
}
