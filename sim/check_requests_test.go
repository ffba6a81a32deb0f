package sim

import (
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

func TestAForwardedWriteIsRefusedOnlyAfterItsLeader(t *testing.T) {
	refusal := &cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonNotLeader}
	for order, fails := range map[string]bool{"alf": false, "f": false, "af": true, "fa": true, "auf": true} {
		w := &World{plan: &plan.Plan{}}
		follower, leader := &process{w: w, number: 1}, &process{w: w, number: 2}
		origin := &request{kind: kindWrite}
		forwarded := &request{kind: kindWrite, origin: origin}
		for _, step := range order {
			switch step {
			case 'a': // the write arrives
				leader.checkForwardedWrite(forwarded)
			case 'l': // the leader refuses it
				leader.checkRefusedWrite(forwarded, refusal)
			case 'u':
				leader.checkRefusedWrite(forwarded, &cluster.Reply{Outcome: cluster.Unknown})
			case 'f': // the follower refuses it
				follower.checkRefusedWrite(origin, refusal)
			}
		}
		require.Equal(t, fails, w.failure != nil, order)
	}
}
