package report

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// warningsShownMax bounds the distinct warnings of a store that get a note. The JSON has all.
const warningsShownMax = 3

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

// describeNodeWarnings returns a note for each of the most frequent warnings during runs.
func describeNodeWarnings(runs []*bench.Result) (notes []string) {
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
	slices.SortStableFunc(messages, func(a, b string) int { return cmp.Compare(counts[b], counts[a]) })
	for i, m := range messages {
		if i == warningsShownMax {
			return append(notes, "results.json has "+human.Count(len(messages)-i, "more warning"))
		}
		note := fmt.Sprintf("%s: %q", first[m], m)
		if counts[m] > 1 {
			note += fmt.Sprintf(" (%s on all nodes)", human.Count(counts[m], "time"))
		}
		notes = append(notes, note)
	}
	return notes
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
