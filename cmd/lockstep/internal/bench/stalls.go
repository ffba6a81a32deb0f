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
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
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
		Short: "Measure put latency during backups, lists, compactions and large deletes",
		Args:  cli.Args(0, -1),
		Long: `Send puts, gets and deletes at a fixed rate to each store, by default lockstep-grpc, and measure the latency of the puts. Each round has
one undisturbed run, and one run for each long operation of --during. Another client performs that operation. It repeats a backup, a list
of all keys or a compaction after each --pause; it deletes --deleted keys only once in a run. The figures cover the entire run, including
the pauses. Puts that fail or are dropped count as the slowest.

A compaction discards the history of all keys. So for a store that is already running, you must name the operations with --during.`,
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
				if !slices.Contains(operations, name) {
					operations = append(operations, name)
				}
			}
			switch {
			case !(s.Rate > 0 && s.Rate <= load.RateMax):
				return cli.Usagef(c, "--rate %g is not above 0 and up to %d", s.Rate, load.RateMax)
			case s.Model.For <= 0:
				return cli.Usagef(c, "--for %v is not above 0", s.Model.For)
			case d.Pause < 0:
				return cli.Usagef(c, "--pause %v is negative", d.Pause)
			case d.DeletedKeys < 1 || d.DeletedKeys > deletedKeysMax:
				return cli.Usagef(c, "--deleted %d is not from 1 to %d", d.DeletedKeys, deletedKeysMax)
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
// latencies are those of puts, in nanoseconds, with one entry for each round. A put that failed or
// was dropped counts as load.Never.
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
		if len(all) == 0 {
			return aborted
		}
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
		}, show, func(limit time.Duration) {
			n.line.Show(what+"wait", fmt.Sprintf("%s: waiting up to %v for the operation to end", what, limit))
		})
	}
	if err != nil {
		return fmt.Errorf("%s: %w", subject.Name, err)
	}
	puts := putLatenciesOf(r.Result)
	result.Store, result.During = subject.Name, d.Operation
	result.P50 = append(result.P50, float64(puts.p50))
	result.P99 = append(result.P99, float64(puts.p99))
	result.Max = append(result.Max, float64(puts.max))
	result.Lag = append(result.Lag, float64(r.Lag.Quantile(.99)))
	for _, t := range took {
		result.Took = append(result.Took, float64(t))
	}
	result.Failed += puts.failed
	return nil
}

func (n *testbed) printStalls(all []stallResult) {
	fmt.Fprintf(n.Out, "latency of puts among %s operations per second; medians of the rounds, and the worst of all\n\n",
		human.Thousands(int(n.Rate)))
	median := func(nanos []float64) string {
		if len(nanos) == 0 {
			return ""
		}
		return formatLatency(statistics.Median(nanos))
	}
	t := n.newTable(tabwriter.AlignRight)
	fmt.Fprintln(t, "\tduring\twhich takes\tp50\tp99\t\tmax\tworst\tfailed\tgenerator's lag, p99\t")
	var alone float64
	for _, r := range all {
		p99 := statistics.Median(r.P99)
		if r.During == undisturbed {
			alone = p99
		}
		ratio := ""
		if p99 > 0 && alone > 0 && max(p99, alone) <= float64(load.LengthMax) {
			ratio = fmt.Sprintf("%.2f×", p99/alone)
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t%s\t\n", r.Store, r.During, median(r.Took), median(r.P50),
			median(r.P99), ratio, median(r.Max), formatLatency(slices.Max(r.Max)),
			human.Thousands(r.Failed), median(r.Lag))
	}
	t.Flush()
	for _, r := range all {
		if len(r.Took) > 0 && slices.Max(r.Took) > float64(n.Model.For) {
			fmt.Fprintf(n.Out, "\nnote: %s: %s took up to %s, but a run lasts only %v: use a longer --for\n",
				r.Store, r.During, formatLatency(slices.Max(r.Took)), n.Model.For)
		}
	}
}
