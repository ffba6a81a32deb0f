package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

func TestAHungDiskThatTheQuorumDoesNotNeedLeavesBatchesSmall(t *testing.T) {
	s := newLoadScenario(t, 4, 0)
	s.nodes[3].crashed, s.hangs[3], s.closedBy = false, true, 20
	s.offer(0, 10)
	require.InDelta(t, 2*loadValueBytes, s.nodes[1].node.proposals.batchLimit.bytes, loadValueBytes)
}

func TestAnIdleDiskThatTheQuorumCannotUseLeavesBatchesLarge(t *testing.T) {
	s := newLoadScenario(t, 0, 16)
	s.nodes[3].crashed, s.offered = false, patientCaller
	s.lost = func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgApp && m.GetTo() == 3 }
	s.offer(10, 40)
	require.Zero(t, s.nodes[1].node.proposals.batchLimit.bytes)
	require.Equal(t, 400, s.result(0, 40).done)
}

func TestASlowDiskKeepsItsLargeBatches(t *testing.T) {
	s := newLoadScenario(t, 0, 2*ticksPerSecond)
	s.closedBy = 40
	for range 20 {
		s.offer(0, 1)
		require.Zero(t, s.nodes[1].node.proposals.batchLimit.bytes)
	}
}

func TestBatchesGrowAgainOnceTheLinkIsFast(t *testing.T) {
	s := newLoadScenario(t, 4, 0)
	s.closedBy = 20
	s.offer(0, 10)
	limit := &s.nodes[1].node.proposals.batchLimit
	require.InDelta(t, 2*loadValueBytes, limit.bytes, loadValueBytes)
	s.linkBytes *= 100
	s.offer(0, 1)
	require.Zero(t, limit.bytes)
}
