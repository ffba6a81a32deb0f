package run

import (
	"testing"
	"time"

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

// The faults wait for each other, although the plan begins them at once.
func TestTheClusterHealsAfterWrongDirectories(t *testing.T) {
	o := lockstepOptions(t)
	t.Parallel()
	nodes := o.Driver.(*native.Native)
	nodes.Flags = append(nodes.Flags, native.AutoReplaceFlag)
	o.Coordination, o.Clients, o.Rate = false, 8, 100
	o.Plan = planOf(listGap)
	for i, do := range []plan.Kind{plan.DamageFile, plan.Rewind, faults.SwapDirectory} {
		o.Plan.Faults = append(o.Plan.Faults,
			faults.Fault{Fault: plan.Fault{At: plan.Duration(time.Second), Do: do, Node: plan.Number(i + 1)}})
	}
	r, err := Run(t.Context(), o)
	require.NoError(t, err)
	require.Equal(t, Passed, r.Verdict(), "%v %v", r.Failures, r.Unchecked)
	for _, i := range r.Faults {
		require.Empty(t, i.NotRun)
		if i.Fault.Do == plan.Rewind {
			require.Contains(t, i.Note, "member replace; replaced")
		}
	}
}
