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
