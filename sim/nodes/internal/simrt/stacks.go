package simrt

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// summarize groups equal stacks in the output of runtime.Stack. It removes what differs between
// runs of a seed: their order, goroutine IDs, real waiting times, and the values of arguments.
func summarize(stacks string) string {
	counts := map[string]int{}
	for stack := range strings.SplitSeq(strings.TrimSpace(stacks), "\n\n") {
		header, frames, _ := strings.Cut(stack, "\n")
		_, state, ok := strings.Cut(header, "[")
		if !ok {
			continue
		}
		state, _, _ = strings.Cut(state, "]")
		state, _, _ = strings.Cut(state, ",")
		text := "[" + state + "]:\n"
		for line := range strings.SplitSeq(frames, "\n") {
			if i := strings.LastIndex(line, "("); i >= 0 && strings.HasSuffix(line, ")") {
				line = line[:i]
			}
			line, _, _ = strings.Cut(line, " +0x")
			line, _, _ = strings.Cut(line, " in goroutine ")
			text += line + "\n"
		}
		counts[text]++
	}
	var summary strings.Builder
	for _, text := range slices.Sorted(maps.Keys(counts)) {
		fmt.Fprintf(&summary, "%d x goroutine %s\n", counts[text], text)
	}
	return summary.String()
}
