package cluster

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

func TestTheRankingOfTransferees(t *testing.T) {
	t.Parallel()
	// Each candidate is better than the next by one criterion, and no better by any later one.
	ranked := []candidate{
		{id: 20, active: true, match: 9},
		{id: 21, active: true, match: 9},
		{id: 19, active: true, match: 8},
		{id: 18, active: true, match: 10, delayNanos: 1},
		{id: 17, active: true, match: 10, failedTransfers: 1},
		{id: 16, match: 10},
		{id: 15, active: true, match: 10, flaws: peerBackingOff},
		{id: 14, active: true, match: 10, flaws: peerSlow},
		{id: 13, active: true, match: 10, flaws: peerCannotForward},
		{id: 12, active: true, match: 10, flaws: peerCannotForward | peerSlow | peerBackingOff},
		{id: 11, active: true, match: 10, flaws: peerUnfit},
		{id: 10, active: true, match: 10, flaws: peerBehind},
		{id: 9, active: true, match: 10, flaws: peerSilent},
	}
	for i, want := range ranked {
		rest := slices.Clone(ranked[i:])
		require.Equal(t, want, bestTransferee(rest))
		slices.Reverse(rest)
		require.Equal(t, want, bestTransferee(rest))
	}
	require.Zero(t, bestTransferee(nil))
}

// reasonsToGiveWay makes node 1 want another leader.
var reasonsToGiveWay = map[string]func(s *hangScenario){
	"request":   func(s *hangScenario) { s.transferFrom1(100) },
	"full disk": func(s *hangScenario) { s.step(1, DiskReserveEvent(true)) },
	"hung disk": func(s *hangScenario) {
		s.hangs[1] = true
		s.write(1)
	},
}

// transfereesOf runs a scenario for a while, and returns the nodes that get a MsgTimeoutNow.
func transfereesOf(s *hangScenario, giveWay func(s *hangScenario)) (all []uint64) {
	s.advanceTicks(2 * electionTicks)
	lost := s.lost
	s.lost = func(m *raftpb.Message) bool {
		if m.GetType() == raftpb.MsgTimeoutNow {
			all = append(all, m.GetTo())
		}
		return lost != nil && lost(m)
	}
	giveWay(s)
	s.advanceTicks(8 * electionTicks)
	return all
}

func TestEveryRuleAvoidsAFlawedTransferee(t *testing.T) {
	flaws := map[string]func(s *hangScenario){
		"full disk":          func(s *hangScenario) { s.step(2, DiskReserveEvent(true)) },
		"no links to others": func(s *hangScenario) { s.step(2, AppendLinkEvent(3, true), AppendLinkEvent(4, true)) },
		"can't forward":      func(s *hangScenario) { s.step(2, ForwardLinkEvent(1, true)) },
		"answers no heartbeat": func(s *hangScenario) {
			s.lost = func(m *raftpb.Message) bool { return m.GetFrom() == 2 && m.GetType() == raftpb.MsgHeartbeatResp }
		},
	}
	for reason, giveWay := range reasonsToGiveWay {
		for flaw, inject := range flaws {
			t.Run(reason+", "+flaw, func(t *testing.T) {
				s := newHangScenario(t, 5)
				s.reportHealth()
				inject(s)
				require.Equal(t, []uint64{3}, transfereesOf(s, giveWay))
				require.Equal(t, Leader, s.state(3))
			})
		}
	}
}

func TestEveryRuleAcceptsATransfereeThatSendsNoFlags(t *testing.T) {
	for reason, giveWay := range reasonsToGiveWay {
		s := newHangScenario(t, 3)
		s.reportHealth()
		s.lost = func(m *raftpb.Message) bool {
			if m.GetType() == raftpb.MsgHeartbeatResp && m.GetFrom() == 2 {
				m.Vote = nil
			}
			return false
		}
		require.Equal(t, []uint64{2}, transfereesOf(s, giveWay), reason)
	}
}

func TestOnlyALeaderThatMustGoTakesAnUnfitTransferee(t *testing.T) {
	for reason, want := range map[string][]uint64{"request": {2}, "hung disk": {2}, "full disk": nil} {
		s := newHangScenario(t, 3)
		s.reportHealth()
		s.step(2, AppendLinkEvent(3, true))
		s.step(3, AppendLinkEvent(2, true))
		require.Equal(t, want, transfereesOf(s, reasonsToGiveWay[reason]), reason)
	}
}

func TestATransferToANamedVoterIgnoresItsFlaws(t *testing.T) {
	s := newHangScenario(t, 3)
	s.reportHealth()
	s.step(3, DiskReserveEvent(true), ForwardLinkEvent(1, true))
	named := func(s *hangScenario) { s.step(1, Event{Kind: EventTransfer, ID: 100, Peer: 3}) }
	require.EqualValues(t, 3, transfereesOf(s, named)[0])
	require.Equal(t, Reply{ID: 100, Outcome: Done, Leader: 3}, s.replies[100])
}

func TestHandOversThatFailBecomeRareButContinue(t *testing.T) {
	for name, inject := range map[string]func(c *slowCluster){
		"slow":      func(c *slowCluster) { c.late = only(1, 80*time.Millisecond) },
		"full disk": func(c *slowCluster) { c.drive(1, DiskReserveEvent(true)) },
	} {
		c := newSlowCluster(t)
		c.run(10 * time.Second)
		c.lostTimeoutNows = 1 << 30
		inject(c)
		c.run(5 * time.Minute)
		before := c.status(1).HandOvers
		c.run(10 * time.Minute)
		require.LessOrEqual(t, c.status(1).HandOvers-before, uint64(10), "%s: each voter once in 128 s", name)

		c.lostTimeoutNows = 0
		c.run(150 * time.Second)
		require.Len(t, c.leaders, 2, name)
	}
}
