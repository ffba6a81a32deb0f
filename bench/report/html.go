package report

import (
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"math"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/page"
)

var (
	//go:embed page/page.html
	pageHTML string
	//go:embed page/page.css
	pageCSS string

	pages = page.New(page.Source{HTML: pageHTML, Style: page.Document + pageCSS})
)

// view is what the template shows.
type view struct {
	Title, Lead, Began, Command string
	Standing                    page.Standing
	Facts                       []fact
	Warnings                    []string
	Latency, Rate, Tail         template.HTML
	Subjects                    []legend
	Rows                        []row
	Rounds                      int
	Lines                       []line // of a single run
	Primary                     string // the figure that counts
}

type fact struct{ Name, Value string }

// line is a Line for people.
type line struct{ Name, Outcome, Count, Rate, P50, P90, P99, P999, Max string }

type legend struct {
	Name   string
	Colour int
}

type row struct {
	Name  string
	Cells []shown
}

// shown is a cell for people.
type shown struct {
	Median, Spread, Ratio string
	// Better and Worse mark what differs from the first subject by more than chance.
	Better, Worse bool
}

// HTML writes the page. It is one file that loads nothing and runs no script.
func (r *Report) HTML(w io.Writer) error {
	v := view{Title: r.title(), Lead: r.Load() + "; " + Arrival(r.Model) + ".", Standing: page.Nothing, Began: r.Began.Format("2006-01-02 15:04:05"), Command: r.Command,
		Facts: r.facts(), Warnings: r.Warnings(), Latency: latencyChart(r.Standings), Rate: rateChart(r.Standings), Tail: tailChart(r.Standings), Rounds: len(r.Standings[0].Runs),
		Lines: r.lines(), Primary: bench.Primary(&r.Model).Name}
	for i, s := range r.Standings {
		v.Subjects = append(v.Subjects, legend{s.Name, i % colours})
	}
	for _, one := range r.rows() {
		v.Rows = append(v.Rows, rowOf(one))
	}
	return pages.Write(w, v)
}

// isSingle says that there is but one run.
func (r *Report) isSingle() bool { return len(r.Standings) == 1 && len(r.Standings[0].Runs) == 1 }

// rows are how fast the subjects were, with each kind of operation, and then the costs; a single run's lines tell the speed.
func (r *Report) rows() []bench.Row {
	costs := Costs(r.Standings)
	if r.isSingle() {
		return costs
	}
	all := bench.Table(r.Standings)
	return slices.Concat(all[:len(all)-len(costs)], bench.KindTable(r.Standings), costs)
}

func (r *Report) lines() (all []line) {
	if !r.isSingle() {
		return nil
	}
	for _, one := range Lines(r.Standings[0].Runs[0], &r.Model) {
		l := latenciesOf(one.Latencies)
		all = append(all, line{one.Name, one.Outcome, human.Thousands(one.Latencies.Count()), human.Thousands(int(one.Rate)), human.Span(l.P50), human.Span(l.P90), human.Span(l.P99),
			human.Span(l.P999), human.Span(l.Max)})
	}
	return all
}

// title is about the first subject: the others are there to be held against it, and some of them store nothing.
func (r *Report) title() string {
	throughput := bench.Table(r.Standings)[0].Cells[0].Median
	return fmt.Sprintf("%s: %s operations/s", r.Standings[0].Name, human.Thousands(int(math.Round(throughput))))
}

func (r *Report) facts() []fact {
	m := &r.Machine
	all := []fact{
		{"machine", fmt.Sprintf("%d × %s", m.Processors, m.CPU)},
		{"memory", fmt.Sprintf("%.1f GiB", float64(m.Memory)/(1<<30))},
		{"system", m.System + " " + m.Kernel},
		{"load before", fmt.Sprintf("%.2f", m.Load)},
		{"write and sync 4 KiB", human.Span(m.Sync)},
		{"built with", m.Go},
	}
	for _, h := range r.Histories {
		all = append(all, fact{"history of " + h.Store, h.Verdict})
	}
	return all
}

func rowOf(r bench.Row) row {
	out := row{Name: r.Figure.Name}
	for i, c := range r.Cells {
		if len(c.Values) == 0 {
			out.Cells = append(out.Cells, shown{Median: "unknown"})
			continue
		}
		s := shown{Median: Amount(r.Figure, c.Median), Spread: Spread(c)}
		if i > 0 && c.Ratio > 0 {
			s.Ratio = Ratio(c)
			s.Better = c.Differs() && c.Ratio > 1 == r.Figure.Higher
			s.Worse = c.Differs() && !s.Better
		}
		out.Cells = append(out.Cells, s)
	}
	return out
}

// Spread writes how far the runs of a cell lie apart; empty: there was but one.
func Spread(c bench.Cell) string {
	if len(c.Values) < 2 {
		return ""
	}
	return fmt.Sprintf("±%.0f%%", 100*c.Spread)
}

// Ratio writes how a cell stands to the first subject: with a ~ where the difference may be chance.
func Ratio(c bench.Cell) string {
	text := fmt.Sprintf("%.2f×", c.Ratio)
	if !c.Differs() {
		return "~" + text
	}
	return text
}

// Warnings say what makes figures less worth than they look.
func (r *Report) Warnings() []string {
	var list []string
	if r.Cut != "" {
		list = append(list, "these results are partial: "+r.Cut)
	}
	if m := &r.Machine; m.Load > float64(m.Processors)/2 {
		list = append(list, fmt.Sprintf("the machine was busy: %.1f processes competed for its %d CPUs in the minute before", m.Load, m.Processors))
	}
	for _, s := range r.Standings {
		late, dropped, failed, absent, elections, outage := 0, 0, 0., 0, 0, time.Duration(0)
		for _, r := range s.Runs {
			if r.Overloaded() {
				late++
			}
			dropped += r.Dropped
			failed = max(failed, r.Failures())
			absent += r.Absent
			elections += len(r.Leaders)
			outage = max(outage, r.Outage)
		}
		for _, w := range []struct {
			is   bool
			text string
		}{
			{late > 0, fmt.Sprintf("the generator was overloaded in %d of %d runs: their latencies describe the generator more than the store", late, len(s.Runs))},
			{dropped > 0, fmt.Sprintf("%s operations were dropped, because too many were under way", human.Thousands(dropped))},
			{failed > 0, fmt.Sprintf("up to %.2f%% of a run's operations had no result", 100*failed)},
			{absent > 0, fmt.Sprintf("%s reads found nothing", human.Thousands(absent))},
			{outage > 0, fmt.Sprintf("the leader was ended, and no write was acknowledged for %s", human.Span(outage))},
			{elections > 0, fmt.Sprintf("the leader changed %d times", elections)},
		} {
			if w.is {
				list = append(list, s.Name+": "+w.text)
			}
		}
	}
	return list
}
