package report

import (
	"fmt"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// annotation is an event on a run's timeline that explains the measurements around it.
type annotation struct {
	at    time.Duration // since the start, including the warm-up
	text  string
	class string // CSS class
}

// annotationsOf returns a run's leader changes, faults, snapshots and pauses of the disk,
// ordered by time.
func annotationsOf(r *bench.Result) (all []annotation) {
	for _, l := range r.Leaders {
		all = append(all, annotation{l.At, fmt.Sprintf("node %d leads", l.Node), "leader"})
	}
	for _, f := range r.Faults {
		all = append(all, annotation{f.At, fmt.Sprintf("node %d was %s", f.Node, f.What), "fault"})
	}
	for _, s := range r.Snapshots {
		all = append(all, annotation{s.At, fmt.Sprintf("node %d wrote a snapshot", s.Node), "snapshot"})
	}
	for _, p := range r.DiskPauses {
		all = append(all, annotation{p.At, "the disk paused for " + human.Span(p.For), "pause"})
	}
	slices.SortStableFunc(all, func(a, b annotation) int { return int(a.at - b.at) })
	return all
}

// marksOf returns the class and meaning of each kind of annotation that the charts show.
func marksOf(all []bench.Summary) []fact {
	shown := map[string]bool{}
	for _, s := range all {
		for _, r := range s.Runs {
			for _, a := range annotationsOf(r) {
				shown[a.class] = shown[a.class] || a.at >= r.Warmup
			}
		}
	}
	return slices.DeleteFunc([]fact{
		{"leader", "new leader"}, {"fault", "node killed or started"},
		{"snapshot", "snapshot written"}, {"pause", "pause of the disk"},
	}, func(mark fact) bool { return !shown[mark.Name] })
}
