package report

import (
	"fmt"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/bench"
)

// annotation is an event on a run's timeline that explains the measurements around it.
type annotation struct {
	at    time.Duration // since the start, including the warm-up
	text  string
	class string // CSS class
}

// annotationsOf returns a run's leader changes and faults, ordered by time.
func annotationsOf(r *bench.Result) (all []annotation) {
	for _, l := range r.Leaders {
		all = append(all, annotation{l.At, fmt.Sprintf("node %d leads", l.Node), "leader"})
	}
	for _, f := range r.Faults {
		all = append(all, annotation{f.At, fmt.Sprintf("node %d was %s", f.Node, f.What), "fault"})
	}
	slices.SortStableFunc(all, func(a, b annotation) int { return int(a.at - b.at) })
	return all
}
