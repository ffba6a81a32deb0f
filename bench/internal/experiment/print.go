package experiment

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/bench/report"
	"github.com/lockstepdb/lockstep/internal/engine"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
)

// printRun prints the result of one run, and then its latencies, resource costs, errors and faults.
func (t *testbed) printRun(r *bench.Result) {
	fmt.Fprintf(t.out, "%s: %s operations/s, p99 %s\n\n%s\n%s\n\n", t.subjects[0].Name, human.Thousands(int(r.Rate())),
		formatLatency(float64(r.Waited(.99))), t.report.Load(), report.Arrival(t.model))
	printTable(t.out, report.Lines(r, &t.model), false, func(line report.Line) []column {
		l := line.Latencies
		return []column{
			{"", line.Name}, {"", line.Outcome}, {"operations", human.Thousands(l.Count())},
			{"/s", human.Thousands(int(line.Rate))}, {"p50", human.Span(l.Quantile(.5))},
			{"p90", human.Span(l.Quantile(.9))}, {"p99", human.Span(l.Quantile(.99))},
			{"p99.9", human.Span(l.Quantile(.999))}, {"max", human.Span(l.Max())},
		}
	})
	fmt.Fprintln(t.out)
	printTable(t.out, report.Costs(t.report.Standings), true, func(row bench.Row) []column {
		amount := report.Amount(row.Figure, row.Cells[0].Median)
		if strings.HasSuffix(row.Figure.Unit, "/op") {
			amount += " per operation"
		}
		return []column{{"", row.Figure.Name}, {"", amount}}
	})
	for _, text := range slices.Sorted(maps.Keys(r.Errors)) {
		fmt.Fprintf(t.out, "%s: %s\n", human.Count(r.Errors[text], "time"), human.Clean(text))
	}
	for _, f := range r.Faults {
		fmt.Fprintf(t.out, "after %v: node %d was %s\n", f.At.Round(time.Millisecond), f.Node, f.What)
	}
}

// comparisonColumns are the metrics that `bench compare` prints. The HTML report has all metrics.
var comparisonColumns = []string{"throughput", "p50", "p99", "p99.9", "servers' CPU"}

// printComparison prints the results of `bench compare`: the winner, if the results are valid, and
// then a line for each store or client protocol.
func (t *testbed) printComparison(valid bool) {
	if valid {
		t.printWinner()
		t.printEtcdRatios()
		fmt.Fprintln(t.out)
	}
	fmt.Fprintf(t.out, "%s\n%s, %d rounds\n\n",
		t.report.Load(), report.Arrival(t.model), len(t.report.Standings[0].Runs))
	t.printRows(slices.DeleteFunc(bench.Table(t.report.Standings), func(r bench.Row) bool {
		return !slices.Contains(comparisonColumns, r.Figure.Name)
	}))
	for rows := range slices.Chunk(bench.KindTable(t.report.Standings), bench.KindFigures) {
		fmt.Fprintln(t.out)
		t.printRows(rows)
	}
	fmt.Fprintf(t.out, "\nEach figure is the median of the rounds, ± half the interquartile range; "+
		"× is the ratio to the first line.\n"+
		"~ marks a ratio that may be chance (Mann-Whitney test, p >= 0.05). CPU time is per operation.\n"+
		"Compare the %s: among this many other figures, one in twenty looks significant by chance.\n",
		bench.Primary(&t.model).Name)
}

// printWinner prints the best subject, and its ratio to the second best. Servers that do no work
// compete only if no store was measured.
func (t *testbed) printWinner() {
	ranked := t.measured(driver.Server.Stores)
	if len(ranked) == 0 {
		ranked = t.measured(func(driver.Server) bool { return true })
	}
	f := bench.Primary(&t.model)
	median := func(s bench.Summary) float64 { return bench.RowOf(f, []bench.Summary{s}).Cells[0].Median }
	slices.SortStableFunc(ranked, func(a, b bench.Summary) int { return cmp.Compare(median(a), median(b)) })
	amount := formatLatency(median(ranked[0]))
	if f.Higher {
		slices.Reverse(ranked)
		amount = report.Amount(f, median(ranked[0])) + "/s"
	}
	best := fmt.Sprintf("%s, with a %s of %s", ranked[0].Name, f.Name, amount)
	if len(ranked) == 1 {
		fmt.Fprintln(t.out, best)
		return
	}
	c, verdict := bench.RowOf(f, []bench.Summary{ranked[1], ranked[0]}).Cells[1], "winner"
	if !c.Differs() || isFailed(c) {
		verdict = "no clear winner"
	}
	if c.Ratio > 0 {
		best += fmt.Sprintf(", %s that of %s", report.Ratio(c), ranked[1].Name)
	}
	fmt.Fprintf(t.out, "%s: %s\n", verdict, best)
}

// printEtcdRatios compares Lockstep with etcd where both were called through etcd's API.
func (t *testbed) printEtcdRatios() {
	f := bench.Primary(&t.model)
	for _, ours := range t.measured(func(s driver.Server) bool { return s == driver.LockstepEtcd }) {
		for _, etcd := range t.measured(func(s driver.Server) bool { return s == driver.Etcd }) {
			if c := bench.RowOf(f, []bench.Summary{etcd, ours}).Cells[1]; c.Ratio > 0 {
				fmt.Fprintf(t.out, "through etcd's API: %s has %s the %s of %s\n",
					ours.Name, report.Ratio(c), f.Name, etcd.Name)
			}
		}
	}
}

// measured returns the results of the subjects that have completed a run, and whose server matches.
func (t *testbed) measured(matches func(driver.Server) bool) (all []bench.Summary) {
	for i, s := range t.report.Standings {
		if len(s.Runs) > 0 && matches(t.subjects[i].Driver.Server) {
			all = append(all, s)
		}
	}
	return all
}

// printRows prints a line for each compared store or client protocol. Each metric in rows has two
// columns: the median of the runs with their spread, and its ratio to that of the first line.
func (t *testbed) printRows(rows []bench.Row) {
	printTable(t.out, t.subjects, false, func(s *subject) []column {
		i, all := slices.Index(t.subjects, s), []column{{"", s.Name}}
		for _, row := range rows {
			c, amount, ratio := row.Cells[i], "-", ""
			if len(c.Values) > 0 {
				amount = report.Amount(row.Figure, c.Median) + " " + report.Spread(c)
			}
			if i > 0 && c.Ratio > 0 {
				ratio = report.Ratio(c)
			}
			all = append(all, column{row.Figure.Name, amount}, column{"", ratio})
		}
		return all
	})
}

// printSweep prints the result of `bench sweep`, and then a line for each rate that was tried.
func (t *testbed) printSweep(level bench.Level, f bench.Found, valid bool) {
	if valid || t.report.Cut != "" {
		t.printBest(f)
		fmt.Fprintln(t.out)
	}
	fmt.Fprintf(t.out, "%s: %s\nhighest rate with p99 <= %v for each kind of operation, "+
		"failures <= %g%% and nothing dropped; latencies are those of the slowest kind\n\n%12s %10s %10s %10s\n",
		t.subjects[0].Name, t.report.Load(), level.P99, 100*level.Failures, "rate", "p50", "p99", "p99.9")
	for _, step := range f.Steps {
		all, text := step.Latencies, cmp.Or(step.Why, "holds")
		fmt.Fprintf(t.out, "%10s/s %10s %10s %10s  %s\n", human.Thousands(int(step.Rate)), human.Span(all.Quantile(.5)),
			human.Span(all.Quantile(.99)), human.Span(all.Quantile(.999)), text)
	}
}

func (t *testbed) printBest(f bench.Found) {
	switch best := human.Thousands(int(f.Rate)); {
	case f.Rate == 0 && t.report.Cut != "":
		fmt.Fprintln(t.out, "no rate that was tried meets the bounds")
	case t.report.Cut != "":
		fmt.Fprintf(t.out, "highest rate so far: %s operations/s\n", best)
	case f.Rate == 0 && f.AtLeast:
		fmt.Fprintln(t.out, "no rate is known to meet the bounds: the load generator could not keep its schedule")
	case f.Rate == 0:
		fmt.Fprintln(t.out, "no rate meets the bounds")
	case f.AtLeast:
		fmt.Fprintf(t.out, "at least %s operations/s; the load generator is too slow here to try more\n", best)
	default:
		fmt.Fprintf(t.out, "highest rate: %s operations/s\n", best)
	}
}

// printProblem begins the output with err, the reason why the command does not succeed, if any.
func (t *testbed) printProblem(err error) {
	if exit.CodeOf(err) == exit.Undecided {
		fmt.Fprintf(t.out, "undecided: %v\n\n", err)
	} else if err != nil {
		fmt.Fprintf(t.out, "FAILED: %v\n\n", err)
	}
}

func (t *testbed) formatEngines() (lines string) {
	for _, name := range slices.Sorted(maps.Keys(t.report.Engines)) {
		lines += fmt.Sprintf("engine of %s: %v\n", name, engine.Named(t.report.Engines[name]))
	}
	return lines
}

// printFooter prints the engines, the verdicts of the linearizability checks, warnings about the
// reliability of the figures, and the path of the HTML report.
func (t *testbed) printFooter() {
	fmt.Fprint(t.out, t.formatEngines())
	if t.check && t.report.Cut != "" {
		fmt.Fprintf(t.out, "histories: not checked, because the measurement was cut short; "+
			"`lockstep check %s` checks them\n", quote.Word(t.dir))
	}
	for _, h := range t.report.Histories {
		fmt.Fprintf(t.out, "history of %s: %s\n", h.Store, h)
	}
	for _, s := range t.subjects {
		if t.check && t.report.Cut == "" && !s.Driver.Server.Stores() {
			fmt.Fprintf(t.out, "history of %s: not checked, it stores nothing\n", s.Name)
		}
	}
	for _, w := range t.report.Warnings() {
		fmt.Fprintln(t.out, "note:", w)
	}
	fmt.Fprintf(t.out, "see %s\n", filepath.Join(t.dir, pageName))
}
