package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// electWithoutResponses makes node 1 the leader, and stops before any peer has responded to its
// first messages.
func (s *scenario) electWithoutResponses(t *testing.T) {
	for range electionTicks {
		s.tickOnce(1)
	}
	for range 10 { // votes and what they wait for
		if s.nodes[1].node.role.State == Leader {
			break
		}
		for _, id := range s.ids() {
			s.persistFirst(id, len(s.nodes[id].appends))
		}
		now := s.network
		s.network = nil
		for _, m := range now {
			s.deliverOne(m)
		}
	}
	require.Equal(t, Leader, s.nodes[1].node.role.State)
}

// clearRecentActive makes node 1 the leader, and ticks it until raft has reset its record of active
// peers.
func (s *scenario) clearRecentActive(t *testing.T) {
	s.campaign(1)
	for range 3 * electionTicks {
		s.tickOnce(1)
		if s.activeVoters() == 0 {
			return
		}
		s.settleAll()
	}
	require.Fail(t, "raft never forgets who answered")
}

// activeVoters returns how many other voters node 1 has recently heard from.
func (s *scenario) activeVoters() (n int) {
	s.nodes[1].node.raw.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) {
		if id != 1 && kind != raft.ProgressTypeLearner && pr.RecentActive {
			n++
		}
	})
	return n
}

func (s *scenario) transferFrom1(request uint64) {
	s.step(1, Event{Kind: EventTransfer, ID: request})
}

// A graceful stop may come at any time, also when the leader has heard from no peer yet.
func TestATransferWaitsForAVoterThatAnswers(t *testing.T) {
	for name, c := range map[string]struct {
		nodes int
		begin func(*scenario, *testing.T)
		down  []uint64
	}{
		"just elected":              {nodes: 3, begin: (*scenario).electWithoutResponses},
		"just elected, of two":      {nodes: 2, begin: (*scenario).electWithoutResponses},
		"just elected, one is down": {nodes: 3, begin: (*scenario).electWithoutResponses, down: []uint64{2}},
		"forgotten":                 {nodes: 3, begin: (*scenario).clearRecentActive},
		"forgotten, of two":         {nodes: 2, begin: (*scenario).clearRecentActive},
		"forgotten, one is down":    {nodes: 3, begin: (*scenario).clearRecentActive, down: []uint64{2}},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t, c.nodes, nil)
			c.begin(s, t)
			for _, id := range c.down {
				s.nodes[id].crashed = true
			}
			require.Zero(t, s.activeVoters())
			s.transferFrom1(1)
			require.NotContains(t, s.replies, uint64(1))
			require.Equal(t, 1, s.nodes[1].node.Queues().Transfers)
			s.transferFrom1(2)
			require.Equal(t, Reply{ID: 2, Outcome: Refused, Reason: ReasonTransferring, Leader: 1}, s.replies[2])

			s.put(1, 3, "meanwhile")
			s.settleAll()
			require.Equal(t, Done, s.replies[3].Outcome, "writes go on while it waits")
			s.tickOnce(1)
			s.settleAll()
			require.Equal(t, Done, s.replies[1].Outcome)
			require.NotContains(t, append(c.down, 0, 1), s.replies[1].Leader)
			require.Zero(t, s.nodes[1].node.Queues().Transfers)
		})
	}
}

// The first one to answer may be far behind: leadership would stand still until it has caught up.
func TestATransferThatWaitedGoesToTheFurthest(t *testing.T) {
	s := newScenario(t, 3, nil)
	s.campaign(1)
	s.nodes[2].crashed = true
	s.put(1, 1, "a")
	s.settleAll()
	s.nodes[2].crashed = false
	for s.activeVoters() > 0 {
		s.network = nil
		s.tickOnce(1)
	}
	s.transferFrom1(2)
	for _, id := range []uint64{2, 3} {
		s.step(1, Event{Kind: EventReceive, Message: &raftpb.Message{
			Type: raftpb.MsgHeartbeatResp.Enum(), From: new(id), To: new(uint64(1)), Term: new(s.nodes[1].node.term)}})
	}
	s.network = nil
	s.tickOnce(1)
	require.Len(t, s.pick(1, 3, raftpb.MsgTimeoutNow), 1)
}

// A stop need not wait for longer than an election would take.
func TestATransferThatNobodyCanTakeIsRefused(t *testing.T) {
	for name, c := range map[string]struct {
		nodes  int
		begin  func(*scenario, *testing.T)
		reason Reason
		ticks  int // until the answer
	}{
		"alone": {nodes: 1, begin: (*scenario).electWithoutResponses, reason: ReasonMembership},
		"just elected and cut off": {nodes: 3, begin: (*scenario).electWithoutResponses, reason: ReasonExpired,
			ticks: electionTicks},
		"forgotten and cut off": {nodes: 3, begin: (*scenario).clearRecentActive, reason: ReasonExpired,
			ticks: electionTicks},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t, c.nodes, nil)
			c.begin(s, t)
			s.transferFrom1(1)
			for range c.ticks {
				require.NotContains(t, s.replies, uint64(1))
				s.network = nil
				s.tickOnce(1)
			}
			require.Equal(t, Refused, s.replies[1].Outcome)
			require.Equal(t, c.reason, s.replies[1].Reason)
			require.Zero(t, s.nodes[1].node.Queues().Transfers)
		})
	}
}

// Another node leads before any peer responded: that is what was asked for.
func TestATransferWaitsAndAnotherNodeIsElected(t *testing.T) {
	s := newScenario(t, 3, nil)
	s.clearRecentActive(t)
	s.network = nil
	s.transferFrom1(1)
	for _, id := range []uint64{3, 2} { // node 3 loses patience first, and gives its vote to node 2
		for range electionTicks {
			s.tickOnce(id)
		}
		s.settle(map[uint64]bool{2: true, 3: true})
	}
	lead := s.nodes[2].node.role.Leader
	require.NotContains(t, []uint64{0, 1}, lead)
	s.tickOnce(lead)
	s.settleAll()
	require.Equal(t, Reply{ID: 1, Outcome: Done, Leader: lead}, s.replies[1])
}
