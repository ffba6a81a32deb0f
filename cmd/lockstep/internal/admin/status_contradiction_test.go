package admin

import (
	"bytes"
	"testing"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

func TestStatusFailsForAContradictionAndGivesNoOtherAdvice(t *testing.T) {
	found := []*kvpb.Contradiction{{Kind: "diverged_logs", Peer: 1, Index: 7, Message: "they differ. Keep both"}}
	s := clusterStatus{Leader: 2, Nodes: dedupeAndSort([]*nodeStatus{
		{Node: 1, Waiting: "run `lockstep member replace 1`"},
		{Node: 2, Leader: 2, Contradictions: found}, {Node: 2, Leader: 2, Contradictions: found},
		{Node: 3, Endpoint: "a"}, {Node: 3, Endpoint: "b", Contradictions: found},
	})}
	s.Nodes = append(s.Nodes, nodeStatus{Node: 1, Contradictions: []*kvpb.Contradiction{
		{Kind: "diverged_logs", Peer: 2, Message: "the mirror image of what node 2 reports"},
	}})
	var out bytes.Buffer
	s.writeWarnings(&out)
	require.Equal(t, "contradiction: node 2: they differ.\ncontradiction: node 3: they differ.\nKeep both.\n",
		out.String())
	require.ErrorContains(t, s.exitError(), "wrong data directory")

	out.Reset()
	require.NoError(t, s.writeJSON(&out))
	require.Contains(t, out.String(), `"contradictions":[{"kind":"diverged_logs","peer":1,"index":7,"message":"they`)
}
