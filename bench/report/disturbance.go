package report

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// describeGeneratorPause returns a note on the longest wait of the load generator that may explain
// a run's slowest operation, or "". An overloaded generator has its own note.
func describeGeneratorPause(runs []*bench.Result) (note string) {
	var longest time.Duration
	for i, r := range runs {
		if r.Paused() && !r.Overloaded() && r.Lag.Max() > longest {
			longest = r.Lag.Max()
			note = fmt.Sprintf("the generator got no CPU time for %s in run %d, which may explain that run's maximum",
				human.Span(longest), i+1)
		}
	}
	return note
}

// describeDiskPauses returns a note on the pauses of the disk during runs, or "" if it had none.
func describeDiskPauses(runs []*bench.Result) string {
	var longest time.Duration
	pauses, disturbed, when := 0, 0, ""
	for i, r := range runs {
		if r.DiskProbeErr != nil {
			return "pauses of the disk were not measured: " + r.DiskProbeErr.Error()
		}
		pauses += len(r.DiskPauses)
		disturbed += min(1, len(r.DiskPauses))
		for _, p := range r.DiskPauses {
			if p.For > longest {
				longest, when = p.For, describeTime(runs, i, p.At)
			}
		}
	}
	if pauses == 0 {
		return ""
	}
	return fmt.Sprintf("the disk itself paused %s, in %d of %s; the longest pause took %s, %s",
		human.Count(pauses, "time"), disturbed, human.Count(len(runs), "run"), human.Span(longest), when)
}

// describeNodeWarnings returns a note on the most frequent warning during runs, or "".
func describeNodeWarnings(runs []*bench.Result) string {
	var messages []string
	counts, first := map[string]int{}, map[string]string{}
	for i, r := range runs {
		for _, w := range r.Warnings {
			if counts[w.Message] == 0 {
				messages = append(messages, w.Message)
				first[w.Message] = fmt.Sprintf("node %d warned %s", w.Node, describeTime(runs, i, w.At))
			}
			counts[w.Message] += w.Count
		}
	}
	if len(messages) == 0 {
		return ""
	}
	m := slices.MaxFunc(messages, func(a, b string) int { return cmp.Compare(counts[a], counts[b]) })
	note := fmt.Sprintf("%s: %q", first[m], m)
	if counts[m] > 1 {
		note += fmt.Sprintf(" (%s in total)", human.Count(counts[m], "time"))
	}
	if len(messages) > 1 {
		note += "; results.json has " + human.Count(len(messages)-1, "other warning")
	}
	return note
}

// describeTime describes the time at, from the start of runs[i], as the time after its warm-up.
func describeTime(runs []*bench.Result, i int, at time.Duration) string {
	run := "the run"
	if len(runs) > 1 {
		run = fmt.Sprintf("run %d", i+1)
	}
	if at < runs[i].Warmup {
		return "in the warm-up of " + run
	}
	return fmt.Sprintf("%.1f s into %s", (at - runs[i].Warmup).Seconds(), run)
}
