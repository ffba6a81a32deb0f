package run

import (
	"errors"
	"slices"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// checkRefusal judges the error of a valid call of the Go client. A permanent refusal by a node
// needs a cause in the plan. Only the first refusal for each reason is reported.
func (r *run) checkRefusal(caller string, err error) {
	refused, ok := errors.AsType[*client.RefusedError](err)
	if !ok || refused.Cause != nil || !refused.Reason.InAPI() || refused.Reason.Next() != outcome.Stop {
		return
	}
	explains := func(f faults.Fault) bool { return canCause(f.Do, refused.Reason) }
	if slices.ContainsFunc(r.o.Plan.Faults, explains) {
		return
	}
	if _, isReported := r.refusals.LoadOrStore(refused.Reason, true); isReported {
		return
	}
	report := r.fail
	switch refused.Reason {
	case outcome.ReasonDiskFull, outcome.ReasonDataFull:
		report = r.unchecked // the machine itself may lack disk space or memory
	}
	report("refusals: at %.3f s, no fault explains the error of %s: %v", r.timeline.Now().Seconds(), caller, err)
}

// canCause reports whether a kind of fault can make a correct store refuse a valid call.
func canCause(k plan.Kind, reason client.Reason) bool {
	switch reason {
	case outcome.ReasonDiskFull:
		return k == plan.DiskError || k == plan.DiskFull || k == plan.DiskLow
	case outcome.ReasonOtherCluster: // a node that has lost its data may found a new cluster
		return slices.Contains([]plan.Kind{faults.Wipe, faults.Rot, faults.SwapDirectory, plan.DamageFile}, k)
	}
	return false
}
