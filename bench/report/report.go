// Package report writes what a benchmark measured: as JSON, in the format of Go's benchmarks, and as a page.
//
// Report holds the runs. JSON, GoBench and HTML write them; Amount writes one figure for people.
package report

import (
	"encoding/json"
	"fmt"
	"io"
	"math"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/machine"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// Report is what was measured, and where.
type Report struct {
	Command  string
	Began    time.Time
	Machine  machine.Machine
	Workload *workload.Workload
	Model    bench.Model
	// Connections are those of the clients to each store, Nodes how many a store has that keeps something.
	Connections, Nodes int
	Standings          []bench.Summary
	// Steps are the rates that a sweep tried; Standings has the best one then.
	Steps []bench.Step
	// Histories were checked.
	Histories []History
	// Cut says why less was measured than was asked for; empty: all was.
	Cut string
}

// History is the outcome of the check of a store's history.
type History struct {
	Store   string `json:"store"` // its subjects
	Verdict string `json:"verdict"`
	Checked int    `json:"operations_checked"`
}

// Load says in words what the stores were asked for.
func (r *Report) Load() string {
	o := r.Workload.Options()
	return fmt.Sprintf("%s (%s), %s keys, %s; keys of %d bytes, values of %d", o.Mix, r.Workload.Mix().Text, human.Thousands(o.Keys), o.Distribution, o.KeyBytes, o.ValueBytes)
}

// Arrival says in words when operations begin.
func Arrival(m bench.Model) string {
	if len(m.Stages) == 0 {
		return fmt.Sprintf("closed model, %s workers for %v", human.Thousands(m.Workers), m.For)
	}
	var stages []string
	for _, s := range m.Stages {
		rate := fmt.Sprintf("%g", s.To)
		if s.From != s.To {
			rate = fmt.Sprintf("%g to %g", s.From, s.To)
		}
		stages = append(stages, fmt.Sprintf("%s operations/s for %v", rate, s.For))
	}
	return fmt.Sprintf("open model, %s, %s arrivals", strings.Join(stages, ", then "), m.Arrivals)
}

// Amount writes a value of a figure for people.
func Amount(f bench.Figure, v float64) string {
	switch {
	case strings.HasSuffix(f.Unit, "ns/op"):
		return human.Span(time.Duration(v))
	case f.Unit == "server-B":
		return fmt.Sprintf("%.0f MiB", v/(1<<20))
	case strings.HasSuffix(f.Unit, "B/op"):
		return fmt.Sprintf("%s B", human.Thousands(int(math.Round(v))))
	case v < 100:
		return fmt.Sprintf("%.3g", v)
	}
	return human.Thousands(int(math.Round(v)))
}

// OutcomeNames are how reports call outcomes.
var OutcomeNames = map[history.Outcome]string{history.Done: "ok", history.Refused: "refused", history.Unknown: "unknown"}

// summary is the JSON.
type summary struct {
	Command  string          `json:"command"`
	Partial  string          `json:"partial,omitempty"` // why less was measured than was asked for
	Began    time.Time       `json:"began"`
	Machine  machine.Machine `json:"machine"`
	Workload string          `json:"workload"`
	shape
	Model    string            `json:"model"`
	Subjects []subject         `json:"subjects"`
	Table    map[string][]cell `json:"figures"` // by unit; one cell for each subject
	Sweep    []step            `json:"sweep,omitempty"`
	Checked  []History         `json:"histories,omitempty"`
}

type step struct {
	Rate    float64   `json:"rate"`
	Holds   bool      `json:"holds"`
	Why     string    `json:"why,omitempty"`
	Latency latencies `json:"latency"` // of the kind of operation that took longest
}

type subject struct {
	Name string `json:"name"`
	Runs []run  `json:"runs"`
}

type cell struct {
	Name   string    `json:"name"`
	Values []float64 `json:"values"`
	Median float64   `json:"median"`
	Spread float64   `json:"spread"`
	Ratio  float64   `json:"ratio"` // to the first subject
	P      float64   `json:"p"`
}

type run struct {
	Began      time.Time      `json:"began"`
	Seconds    float64        `json:"seconds"`
	Rate       float64        `json:"operations_per_second"`
	Dropped    int            `json:"dropped"`
	Absent     int            `json:"absent"`
	LagP99     time.Duration  `json:"generator_lag_p99_ns"`
	LagMax     time.Duration  `json:"generator_lag_max_ns"`
	Overloaded bool           `json:"generator_overloaded"`
	Operations []operations   `json:"operations"`
	Errors     map[string]int `json:"errors,omitempty"`
	Leaders    []leader       `json:"leader_changes"`
	Faults     []fault        `json:"faults,omitempty"`
	Outage     time.Duration  `json:"outage_ns,omitempty"` // the longest time without an acknowledged write since the first fault
	Series     []second       `json:"series"`
}

type operations struct {
	Kind    string `json:"kind"`
	Outcome string `json:"outcome"`
	Count   int    `json:"count"`
	// From the moment at which they were due, and from their sending.
	Latency latencies `json:"latency"`
	Sent    latencies `json:"latency_from_sending"`
}

type latencies struct {
	Mean time.Duration `json:"mean_ns"`
	P50  time.Duration `json:"p50_ns"`
	P90  time.Duration `json:"p90_ns"`
	P99  time.Duration `json:"p99_ns"`
	P999 time.Duration `json:"p999_ns"`
	Max  time.Duration `json:"max_ns"`
}

type leader struct {
	At   float64 `json:"at_seconds"`
	Node int     `json:"node"`
}

type fault struct {
	At   float64 `json:"at_seconds"`
	Node int     `json:"node"`
	What string  `json:"what"`
}

type second struct {
	Done    int           `json:"done"`
	Failed  int           `json:"failed"`
	Dropped int           `json:"dropped"`
	P50     time.Duration `json:"p50_ns"`
	P99     time.Duration `json:"p99_ns"`
	Marks   []string      `json:"marks,omitempty"` // changes of leader and faults in this second
}

// JSON writes one object in one line.
func (r *Report) JSON(w io.Writer) error {
	s := summary{Command: r.Command, Partial: r.Cut, Began: r.Began, Machine: r.Machine, Workload: r.Load(), shape: r.shape(), Model: Arrival(r.Model), Checked: r.Histories, Table: map[string][]cell{}}
	for _, one := range r.Standings {
		all := subject{Name: one.Name}
		for _, r := range one.Runs {
			all.Runs = append(all.Runs, runOf(r))
		}
		s.Subjects = append(s.Subjects, all)
	}
	for _, row := range append(bench.Table(r.Standings), bench.KindTable(r.Standings)...) {
		for i, c := range row.Cells {
			s.Table[row.Figure.Unit] = append(s.Table[row.Figure.Unit], cell{r.Standings[i].Name, append([]float64{}, c.Values...), c.Median, c.Spread, c.Ratio, c.P})
		}
	}
	for _, one := range r.Steps {
		s.Sweep = append(s.Sweep, step{one.Rate, one.Standard == bench.Held, one.Why, latenciesOf(one.Latencies)})
	}
	return json.NewEncoder(w).Encode(s)
}

func runOf(r *bench.Result) run {
	one := run{Began: r.Began, Seconds: r.Length.Seconds(), Rate: r.Rate(), Dropped: r.Dropped, Absent: r.Absent, LagP99: r.Lag.Quantile(.99), LagMax: r.Lag.Max(),
		Overloaded: r.Overloaded(), Errors: r.Errors, Operations: []operations{}, Leaders: []leader{}, Outage: r.Outage, Series: []second{}}
	for _, o := range r.Operations {
		one.Operations = append(one.Operations, operations{bench.KindNames[o.Kind], OutcomeNames[o.Outcome], o.Latencies.Count(), latenciesOf(o.Latencies), latenciesOf(o.Sent)})
	}
	for _, l := range r.Leaders {
		one.Leaders = append(one.Leaders, leader{l.At.Seconds(), l.Node})
	}
	for _, f := range r.Faults {
		one.Faults = append(one.Faults, fault{f.At.Seconds(), f.Node, f.What})
	}
	for _, s := range r.Seconds {
		one.Series = append(one.Series, second{s.Done, s.Failed, s.Dropped, s.Latencies.Quantile(.5), s.Latencies.Quantile(.99), nil})
	}
	for _, m := range marksOf(r) {
		if i := int(m.at / time.Second); i < len(one.Series) {
			one.Series[i].Marks = append(one.Series[i].Marks, m.text)
		}
	}
	return one
}

func latenciesOf(l load.Latencies) latencies {
	return latencies{l.Mean(), l.Quantile(.5), l.Quantile(.9), l.Quantile(.99), l.Quantile(.999), l.Max()}
}
