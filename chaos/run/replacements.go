package run

import (
	"slices"
	"time"
)

// Replacements summarizes the nodes that replaced themselves after a loss of their data. The times
// count from the node's restart until all nodes vote.
type Replacements struct {
	Count int `json:"count"`
	// Interrupted is the number of replacements during which the new member or the leader was
	// killed.
	Interrupted int           `json:"interrupted"`
	Median      time.Duration `json:"median_ns"`
	Longest     time.Duration `json:"longest_ns"`
}

// Replacements returns the summary of the run's automatic replacements.
func (r *Result) Replacements() Replacements {
	var s Replacements
	var times []time.Duration
	for _, i := range r.Faults {
		if i.Replacement > 0 {
			times = append(times, i.Replacement)
		}
		if i.Replacement > 0 && i.Interrupted {
			s.Interrupted++
		}
	}
	if s.Count = len(times); s.Count > 0 {
		slices.Sort(times)
		s.Median, s.Longest = times[s.Count/2], times[s.Count-1]
	}
	return s
}
