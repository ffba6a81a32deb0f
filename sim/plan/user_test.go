package plan_test

import (
	"testing"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

func TestAUsersPlansHaveEveryFaultOfAClientAndCanBeSaved(t *testing.T) {
	kinds := map[plan.Kind]bool{}
	for seed := range uint64(40) {
		p, err := plan.DrawUser(seed, plan.UserOptions{
			Test: "TestLock", Clients: []string{"alice", "b: [c]"}, Nodes: int(seed % 8),
			Duration: []plan.Duration{0, 1e6, 20e9, 600e9}[seed%4], Busy: plan.Duration(seed%3) * 1e9,
		})
		require.NoError(t, err)
		text, err := plan.Encode(p)
		require.NoError(t, err)
		again, err := plan.Decode(text)
		require.NoError(t, err)
		require.Equal(t, p.User, again.User)
		require.Len(t, again.Faults, len(p.Faults))
		for _, f := range p.Faults {
			kinds[f.Do] = true
		}
	}
	require.True(t, kinds[plan.UserPause] && kinds[plan.UserCrash] && kinds[plan.UserCut] && kinds[plan.Crash])
}

func TestAFaultOfAUsersClientNeedsThatClient(t *testing.T) {
	p, err := plan.DrawUser(1, plan.UserOptions{Clients: []string{"alice"}})
	require.NoError(t, err)
	p.Faults = []plan.Fault{{Do: plan.UserPause, Client: 2}}
	require.ErrorContains(t, p.Validate(), "its position in user.clients")
}
