package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

const forwardDownTicks = stallTicks

func (s *hangScenario) setForwardLink(from, to uint64, down bool) {
	s.step(from, Event{Kind: EventForwardLink, Peer: to, Failed: down})
}

func (s *hangScenario) moveLeader(t *testing.T, from, to uint64) {
	s.request++
	s.step(from, Event{Kind: EventTransfer, ID: s.request, Peer: to})
	s.exchange()
	require.Equal(t, Leader, s.state(to))
}

func TestAFollowerThatCannotForwardIsNotReady(t *testing.T) {
	s := newHangScenario(t, 3)
	s.setForwardLink(3, 1, true)
	s.setForwardLink(1, 3, true)
	s.advanceTicks(forwardDownTicks - 1)
	require.True(t, s.statusOf(3).Ready)
	s.advanceTicks(1)
	require.False(t, s.statusOf(3).Ready)
	require.True(t, s.statusOf(3).CannotForward)
	require.True(t, s.statusOf(3).KeepsUp, "its watches continue")
	require.True(t, s.statusOf(1).Ready, "a leader forwards nothing")

	s.setForwardLink(3, 1, false)
	require.True(t, s.statusOf(3).Ready)
	require.False(t, s.statusOf(3).CannotForward)
}

func TestAnElectionDoesNotMakeANodeReadyThatCannotForward(t *testing.T) {
	s := newHangScenario(t, 3)
	s.setForwardLink(3, 1, true)
	s.setForwardLink(3, 2, true)
	s.advanceTicks(forwardDownTicks)
	s.moveLeader(t, 1, 2)
	for range forwardDownTicks {
		require.False(t, s.statusOf(3).Ready)
		s.advanceTicks(1)
	}
}

// A node that was down for long may be elected before all links to it are up again.
func TestALinkToAFollowerDoesNotCount(t *testing.T) {
	s := newHangScenario(t, 3)
	s.setForwardLink(3, 2, true)
	s.advanceTicks(2 * forwardDownTicks)
	s.moveLeader(t, 1, 2)
	for range forwardDownTicks {
		require.True(t, s.statusOf(3).Ready)
		s.advanceTicks(1)
	}
	require.False(t, s.statusOf(3).Ready)
}
