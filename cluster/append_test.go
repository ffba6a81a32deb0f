package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFollowerServesReadsBeforeItsOwnSync(t *testing.T) {
	s := newHangScenario(t, 3)
	follower := s.nodes[3].node
	durable := follower.Marks().Last
	s.hangs[3] = true
	for range 200 {
		require.Equal(t, Done, s.replies[s.write(1)].Outcome)
	}
	s.readAt(3, 1000)
	s.exchange()
	require.Equal(t, Done, s.replies[1000].Outcome)
	require.Equal(t, durable+200, s.replies[1000].Index)
	pr, _ := s.nodes[1].node.progressOf(3)
	require.Equal(t, durable, pr.Match, "it acknowledges nothing")
	for _, p := range follower.appends.pending {
		require.Len(t, p.responses, 1)
	}
	s.persistFirst(3, len(s.nodes[3].appends))
	require.Len(t, s.network, 1, "one acknowledgement for all")
	require.Equal(t, durable+200, s.network[0].GetIndex())
}

func TestASnapshotWaitsForTheLog(t *testing.T) {
	s := newHangScenario(t, 3)
	s.hangs[3] = true
	s.write(1)
	a := s.nodes[3]
	applied := a.node.Marks().Applied
	require.Nil(t, a.node.Step(Event{Kind: EventSnapshotWanted, Index: applied}).Snapshot)
	s.write(1)
	require.Nil(t, a.snapshot)
	s.persistFirst(3, 1)
	require.Equal(t, applied, a.snapshot.Meta().Index)
}

func TestAFollowerWhoseDiskHangsBecomesUnready(t *testing.T) {
	s := newHangScenario(t, 3)
	s.advanceTicks(electionTicks)
	follower := s.nodes[3].node
	require.True(t, follower.isReady())
	s.hangs[3] = true
	s.write(1)
	s.advanceTicks(hangTicks + (readyIntervalElections+readyTimeoutElections)*electionTicks)
	require.Equal(t, s.nodes[1].node.Marks().Applied, follower.Marks().Applied)
	require.False(t, follower.isReady())
	clear(s.hangs)
	s.advanceTicks(electionTicks)
	require.True(t, follower.isReady())
}

// The rescue of a lost majority takes a backup from one node, which may have restarted.
func TestASurvivorRestartsWithTheLastWrite(t *testing.T) {
	s := newScenario(t, 3, func(c *Config) { c.TickNanos = 100e6 })
	s.campaign(1)
	s.put(1, 1, "v")
	s.settleAll()
	s.advanceTicks(25, 1, 2, 3)
	for _, id := range s.ids() {
		s.nodes[id].crashed = true
	}
	s.start(3)
	s.advanceTicks(1, 3)
	require.EqualValues(t, 1, s.nodes[3].node.machine.Stats().Keys)
}
