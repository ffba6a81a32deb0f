package run

import (
	"context"
	"testing"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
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
		{policy.ReasonInvalid, plan.DiskFull, 1, 0},
		{policy.ReasonLeaseNotFound, plan.Crash, 1, 0},
		{policy.ReasonLeasesFull, plan.Crash, 1, 0},
		{policy.ReasonCompacted, plan.Crash, 1, 0},
		{policy.ReasonOtherCluster, plan.Crash, 1, 0},
		{policy.ReasonOtherCluster, faults.Wipe, 0, 0},
		{policy.ReasonDiskFull, plan.DiskLow, 0, 0},
		{policy.ReasonDiskFull, plan.Crash, 0, 1},
		{policy.ReasonDataFull, plan.DiskFull, 0, 1},
		{policy.ReasonMembersBehind, plan.Crash, 0, 0},
		{policy.ReasonMembersBehind, "", 0, 1},
		{policy.ReasonNoLeader, "", 0, 0},
		{policy.ReasonClosed, "", 0, 0},
		{policy.ReasonTooMany, "", 0, 0},
		{policy.ReasonUnsupported, "", 0, 0},
	} {
		r := &run{o: Options{Plan: &faults.Plan{}}, result: &Result{}}
		if c.fault != "" {
			r.o.Plan.Faults = []faults.Fault{{Fault: plan.Fault{Do: c.fault}}}
		}
		r.checkRefusal("a canceled client", &client.RefusedError{Reason: c.reason, Cause: context.Canceled})
		r.checkRefusal("the first client", &client.RefusedError{Reason: c.reason})
		r.checkRefusal("the second client", &client.RefusedError{Reason: c.reason})
		require.Len(t, r.result.Failures, c.failed, "%v", c)
		require.Len(t, r.result.Unchecked, c.unchecked, "%v", c)
		for _, text := range append(r.result.Failures, r.result.Unchecked...) {
			require.Contains(t, text, "the first client")
		}
	}
}
