package report

import (
	"slices"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
)

// Line is a part of what a run measured.
type Line struct {
	Name, Outcome string
	Latencies     load.Latencies
	Rate          float64 // a second
}

// Lines are a run's operations by kind and outcome, then all that were done, and in the open model which part of their latency is the generator's.
func Lines(r *bench.Result, m *bench.Model) (lines []Line) {
	each := func(l load.Latencies) float64 { return float64(l.Count()) / r.Length.Seconds() }
	for _, o := range r.Operations {
		lines = append(lines, Line{bench.KindNames[o.Kind], OutcomeNames[o.Outcome], o.Latencies, each(o.Latencies)})
	}
	all, sent := r.Of(0)
	lines = append(lines, Line{"all", "ok", all, r.Rate()})
	if len(m.Stages) > 0 {
		lines = append(lines, Line{"from sending", "ok", sent, r.Rate()}, Line{"generator's lag", "", r.Lag, each(r.Lag)})
	}
	return lines
}

// speeds are the figures that Lines tell as well.
var speeds = []string{"throughput", "p50", "p90", "p99", "p99.9", "max"}

// Costs are the other figures: what the operations took from the machine.
func Costs(all []bench.Summary) []bench.Row {
	return slices.DeleteFunc(bench.Table(all), func(r bench.Row) bool { return slices.Contains(speeds, r.Figure.Name) })
}
