package report

import (
	"fmt"
	"html"
	"html/template"
	"iter"
	"math"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/internal/lib/chart"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// The charts, in units of their own; the page scales them.
const (
	chartWidth  = 1260
	chartHeight = 300
	chartLeft   = 64
	chartRight  = 16
	chartTop    = 10
	chartBottom = 24
	// colours is how many subjects can be told apart.
	colours = 7
	// ninesMax is how far the tail is drawn: to 99.999%.
	ninesMax = 5
	// points are the places at which a curve of latencies is looked up.
	points = 200
	// secondsTicks is about how many marks the axis of time has.
	secondsTicks = 12
)

// plane draws on two axes; both go from 0 to 1.
type plane struct{ chart.Drawing }

func (p *plane) x(share float64) float64 {
	return chartLeft + share*(chartWidth-chartLeft-chartRight)
}

func (p *plane) y(share float64) float64 {
	return chartTop + (1-share)*(chartHeight-chartTop-chartBottom)
}

// row and column are lines of the grid with their labels.
func (p *plane) row(share float64, label string) {
	p.Grid(p.x(0), p.y(share), p.x(1), p.y(share))
	p.Text("", p.x(0)-6, p.y(share)+4, "end", label)
}

func (p *plane) column(share float64, label string) {
	p.Grid(p.x(share), p.y(0), p.x(share), p.y(1))
	anchor := "middle"
	if share > .98 {
		anchor = "end"
	}
	p.Text("", p.x(share), chartHeight-6, anchor, label)
}

// curve draws shares of both axes; one that is not a number interrupts it.
func (p *plane) curve(subject int, name string, at []chart.Point) {
	for i, share := range at {
		at[i] = chart.Point{X: p.x(share.X), Y: p.y(max(0, min(1, share.Y)))}
	}
	fmt.Fprintf(p, `<path class="curve s%d" d="%s"><title>%s</title></path>`, subject%colours, chart.Path(at, "m-5 0h10"), html.EscapeString(name))
}

func (p *plane) svg(label string) template.HTML {
	return template.HTML(fmt.Sprintf(`<svg viewBox="0 0 %d %d" role="img" aria-label="%s">%s</svg>`, chartWidth, chartHeight, html.EscapeString(label), p.String()))
}

// decades is a logarithmic axis of times, from one power of ten to another, in seconds.
type decades struct{ low, high float64 }

// decadesOf spans times; there may be none.
func decadesOf(all []time.Duration) (d decades, ok bool) {
	if len(all) == 0 {
		return d, false
	}
	log := func(t time.Duration) float64 { return math.Log10(t.Seconds() + 1e-6) }
	d = decades{math.Floor(log(slices.Min(all))), math.Ceil(log(slices.Max(all)))}
	return d, d.low < d.high
}

// share is where a time lies on the axis.
func (d decades) share(t time.Duration) float64 {
	return (math.Log10(t.Seconds()+1e-9) - d.low) / (d.high - d.low)
}

func (p *plane) rows(d decades) {
	for decade := d.low; decade <= d.high; decade++ {
		p.row((decade-d.low)/(d.high-d.low), time.Duration(math.Round(math.Pow(10, decade+9))).String())
	}
}

// none is a chart of nothing, which says why.
func (p *plane) none(label, why string) template.HTML {
	p.Text("", p.x(.5), p.y(.5), "middle", why)
	return p.svg(label)
}

// tooShort is why nothing is known over time.
const tooShort = "no run has a full second after its warm-up"

// latencyChart draws the latency of each share of operations. Both axes are logarithmic: each step to the right leaves a tenth of the
// operations before it, so that the tail has as much room as the rest.
func latencyChart(all []bench.Summary) template.HTML {
	var p plane
	merged := make([]load.Latencies, len(all))
	var ends []time.Duration
	for i, s := range all {
		for _, r := range s.Runs {
			latencies, _ := r.Of(0)
			merged[i].Merge(latencies)
		}
		if merged[i].Count() > 0 {
			ends = append(ends, merged[i].Quantile(0), merged[i].Max())
		}
	}
	axis, ok := decadesOf(ends)
	if !ok {
		return p.none("latency by percentile", "nothing was done")
	}
	p.rows(axis)
	for nines, label := range []string{"0%", "90%", "99%", "99.9%", "99.99%", "99.999%"} {
		p.column(float64(nines)/ninesMax, label)
	}
	p.column(math.Log10(2)/ninesMax, "50%")
	for i, l := range merged {
		var at []chart.Point
		// Beyond one operation there is nothing to tell.
		end := min(ninesMax, math.Log10(float64(max(l.Count(), 1))))
		for n := range points + 1 {
			nines := end * float64(n) / points
			at = append(at, chart.Point{X: nines / ninesMax, Y: axis.share(l.Quantile(1 - math.Pow(10, -nines)))})
		}
		if l.Count() > 0 {
			p.curve(i, all[i].Name, at)
		}
	}
	return p.svg("latency by percentile")
}

// rateChart draws what each subject did in each full second.
func rateChart(all []bench.Summary) template.HTML {
	var p plane
	highest, length := 1, 0
	for one := range seconds(all) {
		highest = max(highest, one.Done)
		length++
	}
	if length == 0 {
		return p.none("operations a second over time", tooShort)
	}
	top := chart.Round(float64(highest))
	for i := range 5 {
		p.row(float64(i)/4, human.Thousands(int(top*float64(i)/4)))
	}
	p.overTime(all, func(one *load.Second) float64 { return float64(one.Done) / top })
	return p.svg("operations a second over time")
}

// tailChart draws the p99 of each full second.
func tailChart(all []bench.Summary) template.HTML {
	var p plane
	var times []time.Duration
	for one := range seconds(all) {
		if one.Done > 0 {
			times = append(times, one.Latencies.Quantile(.99))
		}
	}
	axis, ok := decadesOf(times)
	if !ok {
		return p.none("p99 of each second", tooShort)
	}
	p.rows(axis)
	p.overTime(all, func(one *load.Second) float64 {
		if one.Done == 0 {
			return math.NaN()
		}
		return axis.share(one.Latencies.Quantile(.99))
	})
	return p.svg("p99 of each second")
}

// seconds are all full ones of all runs.
func seconds(all []bench.Summary) iter.Seq[*load.Second] {
	return func(yield func(*load.Second) bool) {
		for _, s := range all {
			for _, r := range s.Runs {
				full := measured(r)
				for i := range full {
					if !yield(&full[i]) {
						return
					}
				}
			}
		}
	}
}

// overTime draws a value of each second, the runs of a subject behind each other, with the changes of leader and the faults.
func (p *plane) overTime(all []bench.Summary, value func(*load.Second) float64) {
	length := 1
	for _, s := range all {
		sum := 0
		for _, r := range s.Runs {
			sum += len(measured(r))
		}
		length = max(length, sum)
	}
	for at, step := 0., max(1, chart.Round(float64(length)/secondsTicks)); at <= float64(length); at += step {
		p.column(at/float64(length), fmt.Sprintf("%g s", at))
	}
	for i, s := range all {
		p.runs(i, s, float64(length), value)
	}
}

func (p *plane) runs(subject int, s bench.Summary, length float64, value func(*load.Second) float64) {
	var at []chart.Point
	begins := 0.
	for _, r := range s.Runs {
		full := measured(r)
		for i := range full {
			at = append(at, chart.Point{X: (begins + float64(i) + .5) / length, Y: value(&full[i])})
		}
		at = append(at, chart.Point{Y: math.NaN()})
		for _, m := range marksOf(r) {
			if after := (m.at - r.Warmup).Seconds(); after >= 0 {
				p.mark(subject, (begins+after)/length, m.class, s.Name+": "+m.text)
			}
		}
		begins += float64(len(full))
	}
	p.curve(subject, s.Name, at)
}

func (p *plane) mark(subject int, x float64, class, text string) {
	fmt.Fprintf(p, `<line class="%s s%d" x1="%.1f" x2="%.1f" y1="%.1f" y2="%.1f"><title>%s</title></line>`, class, subject%colours, p.x(min(1, x)), p.x(min(1, x)), p.y(0), p.y(1), html.EscapeString(text))
}

// measured are the full seconds of a run behind its warm-up.
func measured(r *bench.Result) []load.Second {
	from := int((r.Warmup + time.Second - 1) / time.Second)
	to := min(len(r.Seconds), int((r.Warmup+r.Length)/time.Second))
	if from >= to {
		return nil
	}
	return r.Seconds[from:to]
}
