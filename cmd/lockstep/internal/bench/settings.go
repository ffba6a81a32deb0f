// Package bench is `lockstep bench`: it starts the stores, has package bench measure them, shows how that goes, and prints and writes
// what was found.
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

// settings are what the command line says.
type settings struct {
	Subjects []subjectSpec
	Workload workload.Options
	Model    bench.Model
	// Rate and Stages are the flags that Model.Stages is made from.
	Rate   float64
	Stages string
	// Connections and Timeout are those of the clients, Nodes how many a cluster has that is started.
	Connections, Nodes int
	Timeout            time.Duration
	// PeerTransport is that setting of Lockstep's nodes; empty: their default.
	PeerTransport string
	// Check records what clients see of each store and checks it.
	Check bool
	// Rounds of a comparison.
	Rounds int
	// Repeat is how often a failover or restart is measured.
	Repeat int
	// Watchers of one key get each write, and Others watch keys that nobody writes.
	Watchers, Others int
	// Leases are held at a time, and end when they were not renewed for TTL.
	Leases int
	TTL    time.Duration
	// Level and From are those of a sweep.
	Level bench.Level
	From  float64
	thresholds

	Dir  string // for all runs
	JSON bool

	// Binary runs the nodes, Command is how this command was called.
	Binary, Command string

	Out, Errs io.Writer
}

// thresholds end the command with a code of their own when they are missed. 0: none.
type thresholds struct {
	// P99Max is for the operations of a run.
	P99Max time.Duration
	// ThroughputMin is for a run, and for the rate that a sweep finds.
	ThroughputMin float64
	// SlowerMax is by which share a subject of a comparison may be slower than the first one, beyond chance, by bench.Primary.
	SlowerMax float64
	// StopMax and KillMax are for the time without writes when the leader leaves, RestartMax for a restart of all nodes.
	StopMax, KillMax, RestartMax time.Duration
}

// checkRun says which threshold a run misses; empty: none. A run in which nothing was done misses all that one may ask.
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
		return fmt.Sprintf("%s operations/s were done, below %s", human.Thousands(int(r.Rate())), human.Thousands(int(t.ThroughputMin)))
	}
	return ""
}

// checkSweep says why what a sweep has found is too little; empty: it is not.
func (t *thresholds) checkSweep(f bench.Found) string {
	switch {
	case f.Rate == 0:
		return "no rate was found that holds the level"
	case f.Rate < t.ThroughputMin:
		return fmt.Sprintf("the highest rate that holds is %s/s, below %s", human.Thousands(int(f.Rate)), human.Thousands(int(t.ThroughputMin)))
	}
	return ""
}

// checkComparison says which subject of a comparison is too slow; empty: none.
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
			return fmt.Sprintf("p99 of %s was %s, that of %s %s", all[i].Name, formatP99(c.Median), all[0].Name, formatP99(first.Median))
		}
	}
	return ""
}

// formatP99 writes a median of load.Result.Waited. No run is as long as load.Never, nor as half of it.
func formatP99(median float64) string {
	if median > float64(load.LengthMax) {
		return "above any bound, with what failed or was dropped"
	}
	return human.Span(time.Duration(median))
}
