package fleet

import (
	"cmp"
	"time"

	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// eventfulName is the directory for the run that Summary.Eventful returns.
const eventfulName = "eventful"

// eventfulProbes are the situations that a timeline should show besides faults.
var eventfulProbes = []string{"leader lost with requests open", "two leaders of different terms", "snapshot received"}

// Eventful returns the passing run whose timeline shows most of these: a crash, a partition,
// changes of the leader, and a snapshot. Among equals it is the one with the fewest faults, which
// is the easiest to read. It is nil if no run has passed. dir is "" unless the run was saved.
func (s *Summary) Eventful() (r *Report, dir string) { return s.eventful, s.eventfulDir }

// isMoreEventful reports whether Summary.Eventful prefers a to b, which may be nil.
func isMoreEventful(a, b *Report) bool {
	if b == nil {
		return true
	}
	return cmp.Or(
		cmp.Compare(eventfulness(a), eventfulness(b)),
		cmp.Compare(faultCount(b), faultCount(a)),
		cmp.Compare(b.Events, a.Events),
		cmp.Compare(b.Seed, a.Seed),
	) > 0
}

func eventfulness(r *Report) int {
	score := min(1, r.Faults[string(plan.Crash)])
	score += min(1, r.Faults[string(plan.Partition)]+r.Faults[string(plan.Isolate)])
	for _, name := range eventfulProbes {
		score += min(1, r.Probes[name])
	}
	if r.Porcupine == verdict.Confirmed { // so its clients have a history to show
		score++
	}
	if time.Duration(r.Simulated) < time.Minute { // idle hours would hide all other events
		score++
	}
	return score
}

func faultCount(r *Report) int { return addCounts(map[string]int{}, r.Faults) }
