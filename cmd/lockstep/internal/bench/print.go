package bench

import (
	"fmt"
	"path/filepath"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/report"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
)

// tableQuantiles are the latency quantiles that `bench run` prints.
var tableQuantiles = []float64{.5, .9, .99, .999}

func (n *testbed) newTable(flags uint) *tabwriter.Writer {
	return tabwriter.NewWriter(n.Out, 0, 0, 2, ' ', flags)
}

// printRun prints the latencies of one run, and then its resource costs, errors and faults.
func (n *testbed) printRun(r *bench.Result) {
	fmt.Fprintf(n.Out, "%s: %s\n%s\n\n", n.subjects[0].Name, n.report.Load(), report.Arrival(n.Model))
	t := n.newTable(tabwriter.AlignRight)
	fmt.Fprintln(t, "\t\toperations\t/s\tp50\tp90\tp99\tp99.9\tmax\t")
	for _, line := range report.Lines(r, &n.Model) {
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t", line.Name, line.Outcome, human.Thousands(line.Latencies.Count()),
			human.Thousands(int(line.Rate)))
		for _, share := range tableQuantiles {
			fmt.Fprintf(t, "%s\t", human.Span(line.Latencies.Quantile(share)))
		}
		fmt.Fprintf(t, "%s\t\n", human.Span(line.Latencies.Max()))
	}
	t.Flush()
	n.printCosts()
	for text, times := range r.Errors {
		fmt.Fprintf(n.Out, "%s times: %s\n", human.Thousands(times), human.Clean(text))
	}
	for _, f := range r.Faults {
		fmt.Fprintf(n.Out, "after %v: node %d was %s\n", f.At.Round(time.Millisecond), f.Node, f.What)
	}
}

func (n *testbed) printCosts() {
	fmt.Fprintln(n.Out)
	t := n.newTable(0)
	for _, row := range report.Costs(n.report.Standings) {
		fmt.Fprintf(t, "%s\t%s\n", row.Figure.Name, report.Amount(row.Figure, row.Cells[0].Median))
	}
	t.Flush()
}

// comparisonColumns are the metrics that `bench compare` prints. The HTML report has all metrics.
var comparisonColumns = []string{"throughput", "p50", "p99", "p99.9", "servers' CPU"}

// printComparison prints the results of `bench compare`, a line for each store or client protocol.
func (n *testbed) printComparison() {
	fmt.Fprintf(n.Out, "%s\n%s, %d rounds\n\n",
		n.report.Load(), report.Arrival(n.Model), len(n.report.Standings[0].Runs))
	n.printRows(slices.DeleteFunc(bench.Table(n.report.Standings), func(r bench.Row) bool {
		return !slices.Contains(comparisonColumns, r.Figure.Name)
	}))
	for rows := range slices.Chunk(bench.KindTable(n.report.Standings), bench.KindFigures) {
		fmt.Fprintln(n.Out)
		n.printRows(rows)
	}
	fmt.Fprintf(n.Out, "\nEach figure is the median of the rounds, ± half the interquartile range; "+
		"× is the ratio to the first line.\n"+
		"~ marks a ratio that may be chance (Mann-Whitney test, p >= 0.05). CPU time is per operation.\n"+
		"Compare the %s: among this many other figures, one in twenty looks significant by chance.\n",
		bench.Primary(&n.Model).Name)
}

// printRows prints a table with a column for each metric in rows, and a line for each compared
// store or client protocol.
func (n *testbed) printRows(rows []bench.Row) {
	t := n.newTable(tabwriter.AlignRight)
	for _, row := range rows {
		fmt.Fprintf(t, "\t%s\t", row.Figure.Name)
	}
	fmt.Fprintln(t, "\t")
	for i, s := range n.report.Standings {
		fmt.Fprint(t, s.Name)
		for _, row := range rows {
			fmt.Fprint(t, formatCell(row.Figure, row.Cells[i], i > 0))
		}
		fmt.Fprintln(t, "\t")
	}
	t.Flush()
}

// formatCell formats two table cells for the metric f: the median of one store's runs with their
// spread and, if compared is set, its ratio to the median of the first store.
func formatCell(f bench.Figure, c bench.Cell, compared bool) string {
	if len(c.Values) == 0 {
		return "\t-\t"
	}
	text := fmt.Sprintf("\t%s %s\t", report.Amount(f, c.Median), report.Spread(c))
	if compared && c.Ratio > 0 {
		text += report.Ratio(c)
	}
	return text
}

func (n *testbed) printSweepHeader() {
	if !n.JSON {
		fmt.Fprintf(n.Out, "%s: %s\nhighest rate with p99 <= %v for each kind of operation, "+
			"failures <= %g%% and nothing dropped; latencies are those of the slowest kind\n\n%12s %10s %10s %10s\n",
			n.subjects[0].Name, n.report.Load(), n.Level.P99, 100*n.Level.Failures, "rate", "p50", "p99", "p99.9")
	}
}

func (n *testbed) printStep(step bench.Step) {
	if n.JSON {
		return
	}
	all, text := step.Latencies, "holds"
	if step.Why != "" {
		text = step.Why
	}
	fmt.Fprintf(n.Out, "%10s/s %10s %10s %10s  %s\n", human.Thousands(int(step.Rate)), human.Span(all.Quantile(.5)),
		human.Span(all.Quantile(.99)), human.Span(all.Quantile(.999)), text)
}

func (n *testbed) printBest(f bench.Found) {
	switch best := human.Thousands(int(f.Rate)); {
	case f.Rate == 0 && n.report.Cut != "":
		fmt.Fprintln(n.Out, "\nno rate that was tried meets the bounds")
	case n.report.Cut != "":
		fmt.Fprintf(n.Out, "\nhighest rate so far: %s operations/s\n", best)
	case f.Rate == 0 && f.AtLeast:
		fmt.Fprintln(n.Out, "\nno rate is known to meet the bounds: the load generator could not keep its schedule")
	case f.Rate == 0:
		fmt.Fprintln(n.Out, "\nno rate meets the bounds")
	case f.AtLeast:
		fmt.Fprintf(n.Out, "\nat least %s operations/s; the load generator is too slow here to try more\n", best)
	default:
		fmt.Fprintf(n.Out, "\nhighest rate: %s operations/s\n", best)
	}
}

// printHistories prints the verdicts of the linearizability checks.
func (n *testbed) printHistories() {
	if n.Check && n.report.Cut != "" {
		fmt.Fprintf(n.Out, "histories: not checked, because the measurement was cut short; `lockstep check %s` checks them\n",
			quote.Word(n.dir))
		return
	}
	for _, h := range n.report.Histories {
		fmt.Fprintf(n.Out, "history of %s: %s, %s operations checked\n", h.Store, h.Verdict, human.Thousands(h.Checked))
	}
	for i := range n.Subjects {
		if spec := &n.Subjects[i]; n.Check && !spec.Driver.Server.Stores() {
			fmt.Fprintf(n.Out, "history of %s: not checked, it stores nothing\n", spec.Name)
		}
	}
}

// printFooter prints warnings about the reliability of the figures, and the path of the HTML
// report.
func (n *testbed) printFooter() {
	for _, w := range n.report.Warnings() {
		fmt.Fprintln(n.Out, "note:", w)
	}
	fmt.Fprintf(n.Out, "see %s\n", filepath.Join(n.dir, pageName))
}
