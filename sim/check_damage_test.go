package sim

import (
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

func TestAnAnswerToAGarbledMessageFails(t *testing.T) {
	w, _ := runPlan(t, smallPlan(1, 3, 0))
	p, garbled := w.processes[0], &raftpb.Message{Term: new(uint64(garbledTerm))}
	events := []cluster.Event{{Kind: cluster.EventReceive, Message: garbled}, {Kind: cluster.EventTick}}
	require.Equal(t, events[1:], p.checkGarbledIgnored(events, &cluster.Effects{}))
	require.Nil(t, w.failure)
	p.checkGarbledIgnored(events, &cluster.Effects{Messages: []*raftpb.Message{garbled}})
	require.Equal(t, "validation", w.failure.Kind)
}

func TestARefusalWithoutAReasonInWordsFails(t *testing.T) {
	const unassigned = 120
	for reason, fails := range map[cluster.Reason]bool{
		cluster.ReasonNone: true, unassigned: true, cluster.ReasonExpired: false,
	} {
		w, _ := startedWorld(t)
		w.processes[0].checkReason(&cluster.Reply{Outcome: cluster.Refused, Reason: reason})
		require.Equal(t, fails, w.failure != nil, "reason %d", reason)
	}
}

// A run draws at most one of each kind of damage, so this test tries many on one state.
func TestEveryKindOfDamageIsNoticed(t *testing.T) {
	p := smallPlan(1, 3, 0)
	w, _ := runPlan(t, p)
	for seed := range uint64(100) {
		w.plan.Seed = seed
		w.checkDamageIsNoticed()
		require.Nil(t, w.failure, "seed %d", seed)
	}
}
