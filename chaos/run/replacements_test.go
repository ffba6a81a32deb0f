package run

import (
	"testing"

	"github.com/lockstepdb/lockstep/chaos/driver/native"
	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

// With auto-replace the harness only deletes the data and restarts the node.
func TestAWipedNodeReplacesItself(t *testing.T) {
	o := lockstepOptions(t)
	nodes := o.Driver.(*native.Native)
	nodes.Flags = append(nodes.Flags, native.AutoReplaceFlag)
	o.Coordination = false
	o.Plan = planOf(listGap, faults.Fault{Fault: plan.Fault{Do: faults.Wipe, Node: plan.Leader}})
	o.Plan.Faults[0].At /= 3
	r, err := Run(t.Context(), o)
	require.NoError(t, err)
	require.Equal(t, Passed, r.Verdict(), "%v %v", r.Failures, r.Unchecked)
	require.Equal(t, 1, r.Replacements().Count, r.Faults[0].NotRun)
}
