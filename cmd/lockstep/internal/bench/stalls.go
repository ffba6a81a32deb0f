package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/statistics"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/progress"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/spf13/cobra"
)

const (
	// deletedKeysMax keeps a mistyped number from exhausting the memory.
	deletedKeysMax = 20_000_000
	// undisturbed is stallResult.During for the runs without a long operation.
	undisturbed = "nothing"
)

func newStallsCommand() *cobra.Command {
	s := overwriteSettings()
	s.Workload.Mix = "mixed"
	s.Model.Arrivals, s.Model.InFlight, s.Model.Warmup = load.Poisson, load.InFlightMax, time.Second/2
	var during string
	var d bench.Disturbance
	c := &cobra.Command{
		Use:   "stalls [SUBJECT...]",
		Short: "Measure how long operations delay puts",
		Args:  cli.Args(0, -1),
		Long: `Measure the latency of puts among puts, gets and deletes at a fixed rate: undisturbed, and while another client performs a long
operation, in turns. That client reads a backup, lists all keys or compacts the history, again and again with a pause. Or it deletes
--deleted keys with one command. A compaction discards the history of all keys, so a store that is already running needs --during.`,
		Example: `  lockstep bench stalls
  lockstep bench stalls lockstep-etcd etcd --rate 3000
  lockstep bench stalls --during delete --rate 600`,
		RunE: func(c *cobra.Command, words []string) error {
			operations := []string{undisturbed}
			for name := range strings.SplitSeq(during, ",") {
				if name = strings.TrimSpace(name); !slices.Contains(bench.LongOperations, name) {
					return cli.Usagef(c, "--during %q: use one or more of %s, with commas between them",
						name, strings.Join(bench.LongOperations, ", "))
				}
				operations = append(operations, name)
			}
			if !(s.Rate > 0) || d.Pause < 0 || d.DeletedKeys < 1 || d.DeletedKeys > deletedKeysMax {
				return cli.Usagef(c, "--rate must be above 0, --pause at least 0, and --deleted from 1 to %d",
					deletedKeysMax)
			}
			specs, _ := parseSubjects(words) // runBench reports the error
			for _, spec := range specs {
				if !spec.Driver.Several {
					return cli.Usagef(c, "the driver %s lacks these operations: use lockstep-grpc, lockstep-stream "+
						"or a driver for etcd's API", spec.Driver.Name)
				}
				if len(spec.addresses()) > 0 && !c.Flags().Changed("during") {
					return cli.Usagef(c, "a compaction would discard the history of the store at %s: "+
						"name the operations, as in --during backup,list", spec.Where)
				}
			}
			return runBench(c, &s, words, func(ctx context.Context, s settings) error {
				return runStalls(ctx, s, operations, d)
			})
		},
	}
	addStoreFlags(c, &s, 20_000)
	f := c.Flags()
	f.StringVar(&during, "during", "backup,list,compact",
		"the long operations, with commas between them: "+strings.Join(bench.LongOperations, ", "))
	f.DurationVar(&d.Pause, "pause", time.Second, "the time between two long operations")
	f.IntVar(&d.DeletedKeys, "deleted", 1_000_000, "how many keys the operation delete removes")
	f.Float64Var(&s.Rate, "rate", 9000, "operations that begin each second, whatever the store does")
	f.DurationVar(&s.Model.For, "for", 3*time.Second, "how long each run is measured")
	f.IntVar(&s.Repeat, "rounds", 5, "how often each run is repeated")
	return c
}

// stallResult is the result of `bench stalls` for one store and one long operation. The lists of
// latencies are those of puts, in nanoseconds, with one entry for each round.
type stallResult struct {
	Store  string    `json:"store"`
	During string    `json:"during"`
	P50    []float64 `json:"p50_ns"`
	P99    []float64 `json:"p99_ns"`
	Max    []float64 `json:"max_ns"`
	// Lag is the p99 of the generator's delay, which the latencies include.
	Lag []float64 `json:"generator_lag_p99_ns"`
	// Took has the duration of each long operation.
	Took []float64 `json:"took_ns,omitempty"`
	// Failed counts the operations of the load that failed or were dropped.
	Failed int `json:"failed"`
}

// runStalls measures each store during each of the operations, of which the first is undisturbed.
func runStalls(ctx context.Context, s settings, operations []string, d bench.Disturbance) error {
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		all := make([]stallResult, len(n.subjects)*len(operations))
		var aborted error
		for run := 0; run < n.Repeat*len(all) && aborted == nil; run++ {
			at := run % len(all)
			d.Operation = operations[at%len(operations)]
			aborted = n.abortError(ctx, n.measureStalls(ctx, n.subjects[at/len(operations)], d, &all[at]))
		}
		all = slices.DeleteFunc(all, func(r stallResult) bool { return len(r.P99) == 0 })
		return errors.Join(aborted, n.reportResults(jsonResults{Stalls: all}, aborted, func() { n.printStalls(all) }))
	})
}

// measureStalls makes one run, and adds it to result.
func (n *testbed) measureStalls(
	ctx context.Context, subject *bench.Subject, d bench.Disturbance, result *stallResult,
) (err error) {
	what := fmt.Sprintf("round %d of %d, %s during %s", len(result.P99)+1, n.Repeat, subject.Name, d.Operation)
	show := func(p load.Progress) { n.showProgress(what, p) }
	var r *bench.Result
	var took []time.Duration
	if d.Operation == undisturbed {
		r, err = subject.Run(ctx, n.Model, show)
	} else {
		r, took, err = subject.RunDisturbed(ctx, n.Model, d, func(done int) {
			n.line.Show(what+"fill", fmt.Sprintf("%s %s: %s of %s keys written",
				progress.Bar(float64(done), float64(d.DeletedKeys)), subject.Name, human.Thousands(done),
				human.Thousands(d.DeletedKeys)))
		}, show)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", subject.Name, err)
	}
	puts, _ := r.Of(history.Put)
	result.Store, result.During = subject.Name, d.Operation
	result.P50 = append(result.P50, float64(puts.Quantile(.5)))
	result.P99 = append(result.P99, float64(puts.Quantile(.99)))
	result.Max = append(result.Max, float64(puts.Max()))
	result.Lag = append(result.Lag, float64(r.Lag.Quantile(.99)))
	for _, t := range took {
		result.Took = append(result.Took, float64(t))
	}
	result.Failed += r.Ended() - r.Count(history.Done) + r.Dropped
	return nil
}

func (n *testbed) printStalls(all []stallResult) {
	fmt.Fprintf(n.Out, "latency of puts among %s operations per second; medians of the rounds, and the worst of all\n\n",
		human.Thousands(int(n.Rate)))
	median := func(nanos []float64) string {
		if len(nanos) == 0 {
			return ""
		}
		return human.Span(time.Duration(statistics.Median(nanos)))
	}
	t := n.newTable(tabwriter.AlignRight)
	fmt.Fprintln(t, "\tduring\twhich takes\tp50\tp99\t\tmax\tworst\tfailed\tgenerator's lag, p99\t")
	var alone float64
	for _, r := range all {
		p99 := statistics.Median(r.P99)
		if r.During == undisturbed {
			alone = max(p99, 1)
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\t%.2f×\t%s\t%s\t%s\t%s\t\n", r.Store, r.During, median(r.Took), median(r.P50),
			median(r.P99), p99/alone, median(r.Max), human.Span(time.Duration(slices.Max(r.Max))),
			human.Thousands(r.Failed), median(r.Lag))
	}
	t.Flush()
}
