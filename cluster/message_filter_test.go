package cluster

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// Heartbeats pass while an append is on a slow link, and each one has raft repeat its probe.
func TestALargeEntryIsSentOnceToAFollowerThatReturns(t *testing.T) {
	s := newScenario(t, 3, nil)
	s.campaign(1)
	s.settleAll()
	s.put(1, 10, strings.Repeat("v", 2*probeBytesMax))
	s.settle(map[uint64]bool{1: true, 2: true})
	s.network = nil
	s.step(1, Event{Kind: EventUnreachable, Peer: 3})

	var slow []*raftpb.Message
	for range 10 {
		s.tickOnce(1)
		for len(s.network) > 0 {
			m := s.network[0]
			s.network = s.network[1:]
			if MessageSize(m) > probeBytesMax {
				slow = append(slow, m)
			} else if m.GetType() != raftpb.MsgApp || len(slow) == 0 { // others queue behind it
				s.deliverOne(m)
				s.settle(nil)
			}
		}
	}
	require.Len(t, slow, 1)
	s.deliverOne(slow[0])
	s.settleAll()
	require.Equal(t, s.nodes[1].node.machine.Applied(), s.nodes[3].node.machine.Applied())
}

// The follower rejects the small entry, and accepts the empty probe, in each round trip.
func TestALeaderPausesIfALargeEntryIsAlwaysLost(t *testing.T) {
	s := newScenario(t, 3, func(c *Config) { c.MessageBytesMax = probeBytesMax })
	s.campaign(1)
	s.settleAll()
	lost := 0
	deliver := func() {
		for s.settle(nil); len(s.network) > 0; s.settle(nil) {
			m := s.network[0]
			s.network = s.network[1:]
			if m.GetTo() == 3 && MessageSize(m) > probeBytesMax {
				lost++
				require.LessOrEqual(t, lost, 2, "one resend in a tick")
				continue
			}
			s.deliverOne(m)
		}
	}
	s.put(1, 10, strings.Repeat("v", 2*probeBytesMax))
	deliver()
	s.put(1, 11, "small")
	deliver()
	require.Equal(t, 2, lost)

	s.advanceTicks(s.nodes[1].config.HeartbeatTicks, 1, 2, 3)
	require.Equal(t, s.nodes[1].node.machine.Applied(), s.nodes[3].node.machine.Applied())
}
