// Package bench implements `lockstep bench`. It starts the stores, measures them with the top-level
// package bench, shows progress, and prints and writes the results. A "subject" is one thing that
// is measured: a store together with a client protocol (subject.go).
//
// Start at NewCommand. The command*.go files define the subcommands and their flags. testbed.go and
// store.go start the stores and connect to them. run.go, availability.go, watch.go, leases.go,
// kubernetes.go and size.go run the measurements, and check.go checks recorded histories for
// linearizability.
package bench

import (
	"fmt"
	"io"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// settings holds the arguments and flags of a subcommand.
type settings struct {
	Subjects []subjectSpec
	Workload workload.Options
	Model    bench.Model
	// Rate and Stages are the values of --rate and --stages. Either one sets the request rate over
	// time, Model.Stages.
	Rate   float64
	Stages string
	// Connections and Timeout configure the clients. Nodes is the size of each cluster that is
	// started.
	Connections, Nodes int
	Timeout            time.Duration
	// PeerTransport is passed to Lockstep's nodes. Empty selects their default.
	PeerTransport string
	// NodeFlags are further flags for Lockstep's nodes.
	NodeFlags []string
	// SkipPreload leaves the stores empty, for a benchmark that fills them itself.
	SkipPreload bool
	// Check enables recording each store's history and checking it for linearizability.
	Check bool
	// Rounds is how often `bench compare` measures each store or client protocol.
	Rounds int
	// Repeat is the number of rounds of `bench failover`, `restart`, `watch` and `leases`.
	Repeat int
	// Watchers is the number of watchers of a single key that is written. Others is the number of
	// watchers of keys that are never written.
	Watchers, Others int
	// Leases is the number of leases that are held at once, each with the time to live TTL.
	Leases int
	TTL    time.Duration
	// Level is the service level objective for `bench sweep`, which searches for the highest rate
	// that meets it. From is the first rate that the sweep tries.
	Level bench.Level
	From  float64
	thresholds

	Dir  string // the parent of each run's directory
	JSON bool

	// Binary is the executable that runs the nodes. Command is the command line that repeats the
	// run.
	Binary, Command string

	Out, Errs io.Writer
}

// thresholds are limits on the results. If a result misses its limit, the command exits with
// exit.Threshold. Zero disables a limit.
type thresholds struct {
	// P99Max limits the p99 latency of `bench run`.
	P99Max time.Duration
	// ThroughputMin is the minimum for the throughput of a run, and for the rate that a sweep
	// finds.
	ThroughputMin float64
	// SlowerMax is the fraction by which a store in `bench compare` may be slower than the first
	// store. It applies to throughput or, if the request rate is fixed, to the p99 latency. Only a
	// statistically significant difference counts.
	SlowerMax float64
	// StopMax and KillMax limit the write downtime after the leader is stopped or killed.
	// RestartMax limits the time for a restart of all nodes.
	StopMax, KillMax, RestartMax time.Duration
}

// checkRun describes the threshold that a run misses, or returns "". A run without any successful
// operation always fails.
func (t *thresholds) checkRun(r *bench.Result) string {
	switch p99 := r.Waited(.99); {
	case r.Count(history.Done) == 0:
		return "nothing was done"
	case t.P99Max > 0 && p99 == load.Never:
		return fmt.Sprintf("p99 was above %v: of the operations that were due %s failed and %s were dropped", t.P99Max,
			human.Thousands(r.Ended()-r.Count(history.Done)), human.Thousands(r.Dropped))
	case t.P99Max > 0 && p99 > t.P99Max:
		return fmt.Sprintf("p99 was %s, above %v", human.Span(p99), t.P99Max)
	case r.Rate() < t.ThroughputMin:
		return fmt.Sprintf("%s operations/s were done, below %s",
			human.Thousands(int(r.Rate())), human.Thousands(int(t.ThroughputMin)))
	}
	return ""
}

// checkSweep returns a message if `bench sweep` found no request rate that meets its service level
// objective, or only a rate below t.ThroughputMin. Otherwise it returns "".
func (t *thresholds) checkSweep(f bench.Found) string {
	switch {
	case f.Rate == 0:
		return "no rate meets the bounds of --p99 and --failures"
	case f.Rate < t.ThroughputMin:
		return fmt.Sprintf("the highest rate within the bounds is %s/s, below %s",
			human.Thousands(int(f.Rate)), human.Thousands(int(t.ThroughputMin)))
	}
	return ""
}

// checkComparison returns a message about the first store that is significantly slower than the
// baseline, all[0], by more than the fraction t.SlowerMax. It returns "" if there is no such store,
// or if SlowerMax is 0.
func (t *thresholds) checkComparison(m *bench.Model, all []bench.Summary) string {
	if t.SlowerMax == 0 {
		return ""
	}
	row := bench.RowOf(bench.Primary(m), all)
	first := row.Cells[0]
	for i, c := range row.Cells {
		switch {
		case !c.Differs():
		case row.Figure.Higher && c.Ratio < 1-t.SlowerMax:
			return fmt.Sprintf("%s did %.0f%% fewer operations than %s", all[i].Name, 100*(1-c.Ratio), all[0].Name)
		case !row.Figure.Higher && c.Ratio > 1+t.SlowerMax:
			return fmt.Sprintf("p99 of %s was %s, that of %s %s",
				all[i].Name, formatP99(c.Median), all[0].Name, formatP99(first.Median))
		}
	}
	return ""
}

// formatP99 formats the median of several runs' p99 latencies, given in nanoseconds. A failed or
// dropped operation is recorded with the huge latency load.Never, so the median can be that value,
// or half of it when two runs are averaged. Both exceed the longest possible run, so any median
// above that length is printed as unbounded.
func formatP99(median float64) string {
	if median > float64(load.LengthMax) {
		return "unbounded (operations failed or were dropped)"
	}
	return human.Span(time.Duration(median))
}
