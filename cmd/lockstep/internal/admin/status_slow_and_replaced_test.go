package admin

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

func TestStatusNamesSlowAndReplacedNodes(t *testing.T) {
	slow := func(node uint64, cause kvpb.SlowCause) *kvpb.SlowNode {
		return &kvpb.SlowNode{Node: node, Cause: cause, Nanos: 312e6, UsualNanos: 2e6}
	}
	replaced := func(node uint64, state kvpb.ReplacementState) *kvpb.Member {
		r := &kvpb.Replacement{State: state, MatchIndex: 900, CommitIndex: 1200}
		return &kvpb.Member{Node: node, GrpcAddress: fmt.Sprint("host-", node), Replacement: r}
	}
	s := clusterStatus{Leader: 2, Nodes: []nodeStatus{
		{Node: 1, Leader: 2, Applied: 9, slow: []*kvpb.SlowNode{slow(9, kvpb.SlowCause_SLOW_CAUSE_DISK)}},
		{Node: 2, Leader: 2, slow: []*kvpb.SlowNode{
			slow(1, kvpb.SlowCause_SLOW_CAUSE_DISK), slow(2, kvpb.SlowCause_SLOW_CAUSE_CPU),
			slow(3, kvpb.SlowCause_SLOW_CAUSE_LINK), slow(4, 99),
		}, members: []*kvpb.Member{
			{Node: 1}, replaced(4, 99),
			replaced(5, kvpb.ReplacementState_REPLACEMENT_STATE_WAITING),
			replaced(6, kvpb.ReplacementState_REPLACEMENT_STATE_SNAPSHOT),
			replaced(7, kvpb.ReplacementState_REPLACEMENT_STATE_CATCHING_UP),
			replaced(8, kvpb.ReplacementState_REPLACEMENT_STATE_PROMOTING),
		}},
		{Node: 5, Waiting: "its log\nis damaged"},
		{Endpoint: "host-6", Error: "no answer"},
	}}
	s.findTrouble()
	var out bytes.Buffer
	s.writeWarnings(&out)
	require.Equal(t, `warning: node 1 has a slow disk: a sync takes 312ms (other nodes: 2ms)
warning: node 2 lacks CPU time or pauses: it runs 312ms late (other nodes: 2ms); it still leads: `+
		"`lockstep transfer-leader`"+` hands leadership over
warning: node 3 has slow links: a round trip takes 312ms (other nodes: 2ms)
warning: node 4 is slow: it takes 312ms (other nodes: 2ms)
warning: node 5 is marked as lost: start or restart it, and it is replaced
warning: node 6 is being replaced: it is receiving a snapshot; it does not respond: check that it runs
warning: node 7 is being replaced: it is catching up, at entry 900 of 1,200
warning: node 8 is being replaced: it has caught up and is about to vote
warning: node 5 waits to be replaced: its log is damaged
`, out.String())
	require.NoError(t, s.exitError())

	out.Reset()
	require.NoError(t, s.writeJSON(&out))
	require.Contains(t, out.String(), `"slow_nodes":[{"node":1,"cause":"disk","seconds":0.312,"usual_seconds":0.002,`)
	require.Contains(t, out.String(), `{"node":7,"state":"catching_up","match_index":900,"commit_index":1200,`)

	s = clusterStatus{Leader: 3, Nodes: s.Nodes}
	s.findTrouble()
	require.EqualValues(t, 9, s.Slow[0].Node, "without the leader, the node that has applied the most counts")
}
