package run

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/chaos/workload"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// Kind summarizes the faults of one kind.
type Kind struct {
	Kind     string `json:"kind"`
	Injected int    `json:"injected"`
	NotRun   int    `json:"not_run"`
	Why      string `json:"why,omitempty"` // why some were not run
	// Judged is the number of faults whose recovery time was measured.
	Judged int           `json:"judged"`
	Worst  time.Duration `json:"worst_recovery_ns"`
	// AtLeast is the longest recovery that did not finish before the next fault or the timeout.
	AtLeast time.Duration `json:"unfinished_recovery_ns,omitempty"`
}

// Kinds summarizes the faults by kind, with the most frequently injected kind first.
func (r *Result) Kinds() []Kind {
	byKind := map[string]*Kind{}
	for _, i := range r.Faults {
		k := byKind[string(i.Fault.Do)]
		if k == nil {
			k = &Kind{Kind: string(i.Fault.Do)}
			byKind[k.Kind] = k
		}
		if i.NotRun != "" {
			k.NotRun, k.Why = k.NotRun+1, i.NotRun
			continue
		}
		k.Injected++
		k.AtLeast = max(k.AtLeast, i.AtLeast)
		if i.Judged {
			k.Judged, k.Worst = k.Judged+1, max(k.Worst, i.Recovery)
		}
	}
	all := []Kind{}
	for _, name := range slices.Sorted(maps.Keys(byKind)) {
		all = append(all, *byKind[name])
	}
	slices.SortStableFunc(all, func(a, b Kind) int { return cmp.Compare(b.Injected, a.Injected) })
	return all
}

// WorstRecovery returns the longest time that the cluster took to recover from a fault. If the next
// fault interrupted a recovery, the time until that interruption counts.
func (r *Result) WorstRecovery() time.Duration {
	worst := time.Duration(0)
	for _, i := range r.Faults {
		if i.NotRun == "" {
			worst = max(worst, i.Recovery, i.AtLeast)
		}
	}
	return worst
}

// DescribeRecovery states the longest recovery from faults of the given kinds. It says "within"
// only of the recoveries that finished.
func DescribeRecovery(kinds ...Kind) string {
	var all Kind
	for _, k := range kinds {
		all.Injected, all.Judged = all.Injected+k.Injected, all.Judged+k.Judged
		all.Worst, all.AtLeast = max(all.Worst, k.Worst), max(all.AtLeast, k.AtLeast)
	}
	switch {
	case all.AtLeast >= healTimeout:
		return fmt.Sprintf("at least %v (timed out)", all.AtLeast.Truncate(time.Millisecond))
	case all.AtLeast > all.Worst:
		return fmt.Sprintf("at least %v (then the next fault began)", all.AtLeast.Truncate(time.Millisecond))
	case all.Injected == 0:
		return "not measured (no faults)"
	case all.Judged == 0:
		return "not measured (faults overlapped, or the run ended)"
	}
	roundedUp := (all.Worst + time.Millisecond - 1).Truncate(time.Millisecond)
	return fmt.Sprintf("within %v, measured after %d of %s", roundedUp, all.Judged, human.Count(all.Injected, "fault"))
}

// assumedRecovery stands in for a fault's recovery time if that was not measured. Result.Calm
// leaves this much time after the fault out of the fault-free throughput.
const assumedRecovery = time.Second

// Calm returns the acknowledged operations per second while no fault was active and the cluster had
// recovered. It returns 0 if there was no such time.
func (r *Result) Calm() float64 {
	done, steps := 0, 0
	for k, b := range r.Load.Buckets {
		from := time.Duration(k) * workload.Step
		// The first bucket includes the clients' start-up, and the last one is incomplete.
		if k == 0 || from+workload.Step > r.Length || r.overlapsFault(from, from+workload.Step) {
			continue
		}
		done, steps = done+b.Acknowledged(), steps+1
	}
	if steps == 0 {
		return 0
	}
	return float64(done) / (float64(steps) * workload.Step.Seconds())
}

// overlapsFault reports whether a period overlaps a fault or the recovery from it. from and to
// count from the start of the workload.
func (r *Result) overlapsFault(from, to time.Duration) bool {
	for _, i := range r.Faults {
		end := i.To + max(assumedRecovery, i.AtLeast)
		if i.Judged {
			end = i.To + max(i.Recovery, workload.Step)
		}
		if i.NotRun == "" && r.FaultsAt+i.From < to && from < r.FaultsAt+end {
			return true
		}
	}
	return false
}
