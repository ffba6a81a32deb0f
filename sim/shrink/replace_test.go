package shrink

import (
	"slices"
	"testing"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// Node 3 leads only after both crashes, so neither can be removed while the last fault names it.
func TestFaultsThatOnlyDecideWhoLeadsAreRemoved(t *testing.T) {
	p, err := plan.Decode([]byte(`faults:
  - {at: 1s, do: crash, node: 1}
  - {at: 3s, do: crash, node: 2}
  - {at: 5s, do: disk-hang, node: 3}`))
	require.NoError(t, err)
	leaderHangs := func(p *plan.Plan) bool {
		return slices.ContainsFunc(p.Faults, func(f plan.Fault) bool {
			hasSucceeded := f.Node == "3" && len(p.Faults) == 3
			return f.Do == plan.DiskHang && (f.Node == plan.Leader || hasSucceeded)
		})
	}
	r, err := Shrink(t.Context(), p, fake(2, failing(leaderHangs)), Options{})
	require.NoError(t, err)
	require.Equal(t, []plan.Fault{{Do: plan.DiskHang, Node: plan.Leader}}, r.Plan.Faults)
}
