package bench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/machine"
	"github.com/lockstepdb/lockstep/bench/statistics"
	"github.com/lockstepdb/lockstep/internal/harness/rundir"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
)

// memorySamples is how often memory is sampled under load, in addition to the sample before the
// load.
const memorySamples = 5

// timing is a duration that was measured in several rounds, such as the downtime of a failover.
type timing struct {
	Store     string          `json:"store"`
	What      string          `json:"what"`
	Rounds    []time.Duration `json:"rounds_ns"`
	Median    time.Duration   `json:"median_ns"`
	Worst     time.Duration   `json:"worst_ns"`
	threshold time.Duration   // the limit for Worst; 0 means none
}

// memorySample is the resident memory of each node of a store at one moment.
type memorySample struct {
	Store string  `json:"store"`
	After float64 `json:"after_seconds"`
	Nodes []int64 `json:"nodes_bytes"`
}

// jsonResults is the JSON output of the benchmarks that write no HTML report.
type jsonResults struct {
	Command string `json:"command"`
	// Partial is the reason why the measurement was aborted, if it was.
	Partial string          `json:"partial,omitempty"`
	Machine machine.Machine `json:"machine"`
	Keys    int             `json:"keys"`
	Timings []timing        `json:"times,omitempty"`
	Memory  []memorySample  `json:"memory,omitempty"`
	Size    *sizeResult     `json:"size,omitempty"`
	Watches []watchResult   `json:"watches,omitempty"`
	Leases  []leaseResult   `json:"leases,omitempty"`
	Stalls  []stallResult   `json:"stalls,omitempty"`

	Kubernetes []kubernetesResult `json:"kubernetes,omitempty"`
}

// failoverTitle is the heading of the results of `bench failover`.
const failoverTitle = "the leader is stopped or killed; the longest time without an acknowledged write"

// runFailover repeatedly stops and kills the leader of each store, and reports the longest time
// without an acknowledged write.
func runFailover(ctx context.Context, s settings) error {
	ways := []struct {
		way  bench.Way
		what string
		max  time.Duration
	}{{bench.Stopped, "graceful stop", s.StopMax}, {bench.Killed, "kill -9", s.KillMax}}
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		var all []timing
		for _, subject := range n.subjects {
			for _, w := range ways {
				n.line.Show(subject.Name+w.what, progress.Bar(0, 1)+" "+subject.Name+", "+w.what)
				times, err := subject.Outages(ctx, s.Model.For, w.way, s.Repeat,
					n.roundProgress(subject.Name+", "+w.what))
				if len(times) > 0 {
					all = append(all, newTiming(subject.Name, w.what, times, w.max))
				}
				if aborted := n.abortError(ctx, err); aborted != nil {
					return n.reportTimings(failoverTitle, all, aborted)
				}
			}
		}
		return n.reportTimings(failoverTitle, all, nil)
	})
}

// runRestart repeatedly kills all nodes of each store, and reports the time from their start to the
// first successful read.
func runRestart(ctx context.Context, s settings) error {
	what := fmt.Sprintf("%s keys; from the start of all nodes to the first read", human.Thousands(s.Workload.Keys))
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		var all []timing
		for _, subject := range n.subjects {
			n.line.Show(subject.Name, progress.Bar(0, 1)+" "+subject.Name)
			times, err := subject.Restarts(ctx, s.Repeat, n.roundProgress(subject.Name))
			if len(times) > 0 {
				all = append(all, newTiming(subject.Name, "restart of all nodes", times, s.RestartMax))
			}
			if aborted := n.abortError(ctx, err); aborted != nil {
				return n.reportTimings(what, all, aborted)
			}
		}
		return n.reportTimings(what, all, nil)
	})
}

// roundProgress returns a callback that shows each completed round on the progress line, labeled
// with the text `what`.
func (n *testbed) roundProgress(what string) func(int, time.Duration) {
	return func(round int, took time.Duration) {
		n.line.Show(what, fmt.Sprintf("%s %s: round %d of %d took %s",
			progress.Bar(float64(round+1), float64(n.Repeat)), what, round+1, n.Repeat, human.Span(took)))
	}
}

func newTiming(store, what string, rounds []time.Duration, bound time.Duration) timing {
	var all []float64
	for _, took := range rounds {
		all = append(all, float64(took))
	}
	return timing{
		Store: store, What: what, Rounds: rounds, Median: time.Duration(statistics.Median(all)),
		Worst: slices.Max(rounds), threshold: bound,
	}
}

// reportTimings writes the timings, prints them under the heading `what`, and returns an error if
// one exceeds its threshold. aborted is the error that aborted the measurement, or nil; after an
// abort no threshold is checked.
func (n *testbed) reportTimings(what string, all []timing, aborted error) error {
	if len(all) == 0 {
		return aborted
	}
	err := n.reportResults(jsonResults{Timings: all}, aborted, func() {
		fmt.Fprintf(n.Out, "%s\n\n", what)
		t := n.newTable(tabwriter.AlignRight)
		fmt.Fprintln(t, "\t\trounds\tmedian\tworst\t")
		for _, measured := range all {
			fmt.Fprintf(t, "%s\t%s\t%d\t%s\t%s\t\n", measured.Store, measured.What, len(measured.Rounds),
				human.Span(measured.Median), human.Span(measured.Worst))
		}
		t.Flush()
	})
	if aborted != nil {
		return errors.Join(aborted, err)
	}
	for _, measured := range all {
		if measured.threshold > 0 && measured.Worst > measured.threshold && err == nil {
			err = n.thresholdError(fmt.Sprintf("%s, %s: the worst was %s, above %v",
				measured.Store, measured.What, human.Span(measured.Worst), measured.threshold))
		}
	}
	return err
}

// runMemory measures the resident memory of each store's nodes after the keys were loaded, and then
// while the keys are overwritten.
func runMemory(ctx context.Context, s settings) error {
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		var all []memorySample
		var aborted error
		for _, subject := range n.subjects {
			looks, err := subject.Memories(ctx, s.Model, memorySamples, func(p load.Progress) {
				n.showProgress(subject.Name, p)
			})
			for _, l := range looks {
				all = append(all, memorySample{subject.Name, l.After.Seconds(), l.Nodes})
			}
			if aborted = n.abortError(ctx, err); aborted != nil {
				break
			}
		}
		return errors.Join(aborted, n.reportResults(jsonResults{Memory: all}, aborted, func() { n.printMemory(all) }))
	})
}

func (n *testbed) printMemory(all []memorySample) {
	fmt.Fprintf(n.Out, "%s keys are written, then overwritten by %d workers; resident memory of the largest node\n\n",
		human.Thousands(n.Workload.Keys), n.Model.Workers)
	t := n.newTable(tabwriter.AlignRight)
	for i, sample := range all {
		if i == 0 || sample.Store != all[i-1].Store {
			fmt.Fprintf(t, "%s\tfilled\t", sample.Store)
		} else {
			fmt.Fprintf(t, "\tafter %.0f s\t", sample.After)
		}
		fmt.Fprintf(t, "%d MiB\t\n", slices.Max(sample.Nodes)>>20)
	}
	t.Flush()
}

// reportResults writes the results f to results.json. With --json it also prints them as JSON, and
// otherwise it calls the function `print` to print them as text. aborted is the error that aborted
// the measurement, or nil.
func (n *testbed) reportResults(f jsonResults, aborted error, print func()) error {
	if aborted != nil {
		f.Partial = abortReason(aborted)
	}
	f.Command, f.Machine, f.Keys = n.Command, n.report.Machine, n.Workload.Keys
	encode := func(w io.Writer) error { return json.NewEncoder(w).Encode(f) }
	if err := rundir.WriteFile(filepath.Join(n.dir, jsonName), encode); err != nil {
		return exit.Wrap(exit.Failure, "", err)
	}
	if n.JSON {
		return encode(n.Out)
	}
	print()
	if aborted != nil {
		fmt.Fprintf(n.Out, "\nnote: these results are partial: %s\n", f.Partial)
	}
	_, err := fmt.Fprintf(n.Out, "\nsee %s\n", filepath.Join(n.dir, jsonName))
	return err
}
