package shrink

import (
	"iter"
	"slices"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// A replacement begins up to leadTimeouts election timeouts before the failure, which is enough for
// an election. leadSteps is the number of starts that are tried in that time.
const (
	leadTimeouts = 3
	leadSteps    = 12
)

// tolerantNodesMin is the size of the smallest cluster that continues without its leader.
const tolerantNodesMin = 3

// replaceFaults tries to replace all faults by a single one that hits the leader. Delta debugging
// cannot remove faults that only decide which node leads, or that together cause one election.
func (s *shrinker) replaceFaults() {
	from := s.best
	if len(from.Faults)+len(from.BackgroundFaults()) < 2 {
		return
	}
	// A client reaches a certain node by chance, so it gets a role as its target too. Deposed is
	// the leader, also after a successor has been elected.
	aimed := modifiedCopy(from, func(p *plan.Plan) {
		for i := range p.Operations {
			p.Operations[i].Target = plan.Deposed
		}
	})
	plain := modifiedCopy(aimed, resetAllOptions)
	for plain.Spares > 0 || plain.Nodes > tolerantNodesMin {
		plain = withoutNode(plain, plain.Nodes+plain.Spares, 0)
	}
	bases := []*plan.Plan{plain}
	if len(from.Faults) > 1 { // otherwise a plan with the same options would be no smaller
		bases = append(bases, aimed)
	}
	faults := singleFaults(from, plan.Duration(s.report.Failure.At))
	s.acceptFirstFailing(withEachFault(bases, faults))
}

// singleFaults returns the faults that may replace all of a plan that fails at the time failure:
// an isolation of the leader shortly before that, and each of its own faults, aimed at the leader.
func singleFaults(p *plan.Plan, failure plan.Duration) (all []plan.Fault) {
	length := leadTimeouts * p.Node.Tick * plan.Duration(p.Node.ElectionTicks)
	end := min(failure, p.Safety)
	for step := range plan.Duration(leadSteps) {
		at := end - length*(step+1)/leadSteps
		if at >= 0 {
			all = append(all, plan.Fault{At: at, For: length, Do: plan.Isolate, Node: plan.Leader})
		}
	}
	for _, f := range slices.Backward(p.Faults) {
		if f.Node != "" {
			f.Node = plan.Leader
			all = append(all, f)
		}
	}
	return all
}

// withEachFault yields copies of the plans that have only one of the faults.
func withEachFault(plans []*plan.Plan, faults []plan.Fault) iter.Seq[*plan.Plan] {
	return func(yield func(*plan.Plan) bool) {
		for _, p := range plans {
			for _, f := range faults {
				if !yield(modifiedCopy(p, func(p *plan.Plan) { p.Faults = []plan.Fault{f} })) {
					return
				}
			}
		}
	}
}
