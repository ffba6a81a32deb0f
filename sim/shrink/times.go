package shrink

import (
	"slices"
	"sort"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// truncateAfterFailure removes everything that is scheduled after the failure.
func (s *shrinker) truncateAfterFailure() {
	at := plan.Duration(s.report.Failure.At)
	if at == 0 {
		return // the time of the failure is unknown
	}
	events := modifiedCopy(s.best, func(p *plan.Plan) {
		p.Operations = slices.DeleteFunc(p.Operations, func(o plan.Operation) bool { return o.At > at })
		p.Faults = slices.DeleteFunc(p.Faults, func(f plan.Fault) bool { return f.At > at })
	})
	end := (at/millisecond + 1) * millisecond
	all := modifiedCopy(events, func(p *plan.Plan) { p.Safety = min(p.Safety, end) })
	s.tryPlans(all, events)
}

const (
	// gapMin is the gap that is left between two events that need no delay.
	gapMin = 100 * millisecond
	// individualTimesMax limits how many times are adjusted one by one. A plan with more is too
	// long to read anyway.
	individualTimesMax = 100
)

// shortenTimes tries to shorten the phase with faults and the gaps between faults and operations,
// as far as the plan still fails. It keeps the time for recovery: with less, the plan would still
// fail after the bug is fixed.
func (s *shrinker) shortenTimes() {
	s.simplify(func(*plan.Plan) int { return 1 }, func(p *plan.Plan, _ int) (all []*plan.Plan) {
		for _, v := range smallerValues(int64(p.Safety), 0) {
			all = append(all, modifiedCopy(p, func(p *plan.Plan) {
				p.Safety = truncateToMillis(v)
				p.Faults = slices.DeleteFunc(p.Faults, func(f plan.Fault) bool { return f.At > p.Safety })
			}))
		}
		return all
	})
	s.tryPlans(modifiedCopy(s.best, func(p *plan.Plan) {
		for i := range eventTimes(p) {
			closeGap(p, i, gapMin)
		}
	}))
	count := func(p *plan.Plan) int { return min(len(eventTimes(p)), individualTimesMax) }
	s.simplify(count, func(p *plan.Plan, i int) (all []*plan.Plan) {
		gap := gapBefore(eventTimes(p), i)
		if gap <= gapMin {
			return nil
		}
		for _, v := range []plan.Duration{
			gapMin, truncateToMillis(int64(gap / 2)), truncateToMillis(int64(gap - gap/4)),
		} {
			if v >= gapMin && v < gap {
				all = append(all, modifiedCopy(p, func(p *plan.Plan) { closeGap(p, i, v) }))
			}
		}
		return all
	})
}

// eventTimes returns the distinct times of a plan's operations and faults, in order.
func eventTimes(p *plan.Plan) []plan.Duration {
	var all []plan.Duration
	for _, o := range p.Operations {
		all = append(all, o.At)
	}
	for _, f := range p.Faults {
		all = append(all, f.At)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// gapBefore returns the time between all[i] and its predecessor, or since the start of the run if i
// is 0.
func gapBefore(all []plan.Duration, i int) plan.Duration {
	if i == 0 {
		return all[0]
	}
	return all[i] - all[i-1]
}

// closeGap shortens the gap before the plan's ith event time to at most gap, by moving everything
// from there on earlier.
func closeGap(p *plan.Plan, i int, gap plan.Duration) {
	all := eventTimes(p)
	if i >= len(all) || gapBefore(all, i) <= gap {
		return
	}
	from, by := all[i], gapBefore(all, i)-gap
	move := func(at *plan.Duration) {
		if *at >= from {
			*at -= by
		}
	}
	for i := range p.Operations {
		move(&p.Operations[i].At)
	}
	for i := range p.Faults {
		move(&p.Faults[i].At)
	}
	move(&p.Safety)
}

// roundTimes rounds times as coarsely as the failure allows, and sorts faults and operations by
// time.
func (s *shrinker) roundTimes() {
	for _, unit := range []plan.Duration{second, second / 10, second / 100, millisecond} {
		before := s.best
		s.tryPlans(modifiedCopy(s.best, func(p *plan.Plan) {
			for i := range p.Operations {
				round(&p.Operations[i].At, unit)
			}
			for i := range p.Faults {
				round(&p.Faults[i].At, unit)
				round(&p.Faults[i].For, unit)
			}
		}))
		if s.best != before {
			break
		}
	}
	count := func(p *plan.Plan) int { return min(len(p.Operations)+len(p.Faults), individualTimesMax) }
	s.simplify(count, func(p *plan.Plan, i int) (all []*plan.Plan) {
		for _, unit := range []plan.Duration{second, second / 10, second / 100, millisecond} {
			all = append(all, modifiedCopy(p, func(p *plan.Plan) {
				if i < len(p.Faults) {
					round(&p.Faults[i].At, unit)
				} else {
					round(&p.Operations[i-len(p.Faults)].At, unit)
				}
			}))
		}
		return all
	})
	s.tryPlans(modifiedCopy(s.best, func(p *plan.Plan) {
		sort.SliceStable(p.Faults, func(i, j int) bool { return p.Faults[i].At < p.Faults[j].At })
		sort.SliceStable(p.Operations, func(i, j int) bool { return p.Operations[i].At < p.Operations[j].At })
	}))
}

func round(at *plan.Duration, unit plan.Duration) { *at = *at / unit * unit }
