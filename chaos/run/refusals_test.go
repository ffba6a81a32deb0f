package run

import (
	"context"
	"testing"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/chaos/workload"
	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/stretchr/testify/require"
)

func TestAPermanentRefusalNeedsACause(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		reason            client.Reason
		fault             plan.Kind
		failed, unchecked int
	}{
		{outcome.ReasonInvalid, plan.DiskFull, 1, 0},
		{outcome.ReasonLeaseNotFound, plan.Crash, 1, 0},
		{outcome.ReasonLeasesFull, plan.Crash, 1, 0},
		{outcome.ReasonCompacted, plan.Crash, 1, 0},
		{outcome.ReasonOtherCluster, plan.Crash, 1, 0},
		{outcome.ReasonOtherCluster, faults.Wipe, 0, 0},
		{outcome.ReasonDiskFull, plan.DiskLow, 0, 0},
		{outcome.ReasonDiskFull, plan.Crash, 0, 1},
		{outcome.ReasonDataFull, plan.DiskFull, 0, 1},
		{outcome.ReasonMembersBehind, plan.Crash, 1, 0},
		{outcome.ReasonNoLeader, "", 0, 0},
		{outcome.ReasonClosed, "", 0, 0},
		{outcome.ReasonTooMany, "", 0, 0},
		{outcome.ReasonUnsupported, "", 0, 0},
	} {
		r := &run{o: Options{Plan: &faults.Plan{}}, result: &Result{}, timeline: workload.NewTimeline()}
		if c.fault != "" {
			r.o.Plan.Faults = []faults.Fault{{Do: c.fault}}
		}
		r.checkRefusal("a canceled client", &client.RefusedError{Reason: c.reason, Cause: context.Canceled})
		r.checkRefusal("the first client", &client.RefusedError{Reason: c.reason})
		r.checkRefusal("the second client", &client.RefusedError{Reason: c.reason})
		require.Len(t, r.result.Failures, c.failed, "%v", c)
		require.Len(t, r.result.Unchecked, c.unchecked, "%v", c)
		for _, text := range append(r.result.Failures, r.result.Unchecked...) {
			require.Contains(t, text, "the first client")
			require.Regexp(t, `^refusals: at \d{1,3}\.\d{3} s, `, text, "the time is the chart's")
		}
	}
}
