package report

import (
	"cmp"
	"fmt"
	"html"
	"html/template"
	"math"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/chaos/run"
	"github.com/lockstepdb/lockstep/chaos/workload"
	"github.com/lockstepdb/lockstep/internal/lib/chart"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// The chart, in units of its own; the page scales it.
const (
	chartWidth  = 1260
	chartLeft   = 56
	chartRight  = 10
	plotHeight  = 150
	plotGap     = 34
	laneHeight  = 15
	lanesMax    = 12
	letterWidth = 5.6 // of a fault's name, more than most need
	pointsMax   = 900
	ticks       = 12
	latencyLow  = 0.1 // ms
	latencyHigh = 10_000
)

// drawing is an SVG in the making. y is where the next part begins.
type drawing struct {
	chart.Drawing
	behind chart.Drawing // what everything else is drawn on
	r      *run.Result
	length time.Duration
	y      float64
}

// timeline draws everything over one axis of time.
func timeline(r *run.Result) template.HTML {
	d := &drawing{r: r, length: max(r.Length, workload.Step), y: 18}
	top := d.y
	d.throughput()
	d.latency()
	d.shades(top, d.y-plotGap)
	d.faults()
	d.leaders()
	d.gaps()
	d.axis(top)
	return template.HTML(fmt.Sprintf(`<svg viewBox="0 0 %d %.0f" role="img" aria-label="throughput, latency, faults, leaders and windows without a write over time">%s%s</svg>`,
		chartWidth, d.y+20, d.behind.String(), d.String()))
}

// x is where a time is drawn.
func (d *drawing) x(at time.Duration) float64 {
	share := max(0, min(1, at.Seconds()/d.length.Seconds()))
	return chartLeft + share*(chartWidth-chartLeft-chartRight)
}

func (d *drawing) line(y float64, label string) {
	d.Grid(chartLeft, y, chartWidth-chartRight, y)
	d.Text("", chartLeft-6, y+4, "end", label)
}

// buckets returns those that the load filled. Later ones would look like a drop of the throughput.
func (d *drawing) buckets() []workload.Bucket {
	all := d.r.Load.Buckets
	return all[:min(len(all), int(d.length/workload.Step))]
}

// merged are the buckets, several in one where there are many; each then stands for step.
func merged(all []workload.Bucket) (few []workload.Bucket, step time.Duration) {
	per := max(1, (len(all)+pointsMax-1)/pointsMax)
	for i := 0; i < len(all); i += per {
		var b workload.Bucket
		for _, one := range all[i:min(i+per, len(all))] {
			b.Merge(&one)
		}
		few = append(few, b)
	}
	return few, time.Duration(per) * workload.Step
}

// curve draws one value for each bucket, which may be not a number.
func (d *drawing) curve(class string, buckets []workload.Bucket, step time.Duration, y func(*workload.Bucket) float64) {
	points := make([]chart.Point, len(buckets))
	for i := range buckets {
		points[i] = chart.Point{X: d.x(time.Duration(i)*step + step/2), Y: y(&buckets[i])}
	}
	fmt.Fprintf(d, `<path class="curve %s" d="%s"/>`, class, chart.Path(points, ""))
}

func (d *drawing) throughput() {
	buckets, step := merged(d.buckets())
	highest := 1.0
	for _, b := range buckets {
		highest = max(highest, float64(b.Acknowledged())/step.Seconds())
	}
	highest = chart.Round(highest)
	d.Text("title", chartLeft, d.y-6, "start", "operations a second")
	place := func(n int) float64 { return d.y + plotHeight*(1-float64(n)/step.Seconds()/highest) }
	for i := range 5 {
		d.line(d.y+plotHeight*(1-float64(i)/4), human.Thousands(int(highest*float64(i)/4)))
	}
	d.curve("open", buckets, step, func(b *workload.Bucket) float64 { return max(d.y, place(b.Refused+b.Unknown)) })
	d.curve("done", buckets, step, func(b *workload.Bucket) float64 { return place(b.Acknowledged()) })
	d.y += plotHeight + plotGap
}

func (d *drawing) latency() {
	buckets, step := merged(d.buckets())
	d.Text("title", chartLeft, d.y-6, "start", "latency of acknowledged operations")
	place := func(t time.Duration) float64 {
		if t == 0 {
			return math.NaN()
		}
		ms := max(latencyLow, min(latencyHigh, t.Seconds()*1000))
		return d.y + plotHeight*(1-math.Log10(ms/latencyLow)/math.Log10(latencyHigh/latencyLow))
	}
	for _, t := range []time.Duration{100 * time.Microsecond, time.Millisecond, 10 * time.Millisecond, 100 * time.Millisecond, time.Second, 10 * time.Second} {
		d.line(place(t), t.String())
	}
	for class, q := range map[string]float64{"p50": .5, "p99": .99} {
		d.curve(class, buckets, step, func(b *workload.Bucket) float64 { return place(b.Latencies.Quantile(q)) })
	}
	d.y += plotHeight + plotGap
}

// during is when a fault was there.
func (d *drawing) during(i *faults.Injected) (x, width float64) {
	from := d.x(d.r.FaultsAt + i.From)
	return from, max(2, d.x(d.r.FaultsAt+i.To)-from)
}

// shades show behind the curves when there was any fault. Faults that overlap have one shade, or the curves would drown in it.
func (d *drawing) shades(top, bottom float64) {
	type span struct{ from, to float64 }
	var spans []span
	for _, i := range d.drawn() {
		x, width := d.during(i)
		spans = append(spans, span{x, x + width})
	}
	slices.SortFunc(spans, func(a, b span) int { return cmp.Compare(a.from, b.from) })
	done := 0.0
	for _, s := range spans {
		if from := max(s.from, done); from < s.to {
			fmt.Fprintf(&d.behind, `<rect class="shade" x="%.1f" y="%.1f" width="%.1f" height="%.1f"/>`, from, top, s.to-from, bottom-top)
			done = s.to
		}
	}
}

// drawn are the faults that were carried out, as many as the page shows.
func (d *drawing) drawn() []*faults.Injected {
	var all []*faults.Injected
	for _, i := range d.r.Faults {
		if i.NotRun == "" && len(all) < faultsMax {
			all = append(all, i)
		}
	}
	return all
}

// band is where a fault is drawn: its band, and its name on or next to it.
type band struct{ x, width, label, from, to float64 }

// band returns where a fault with a name is drawn. The name of one that begins near the end stands to the left of where the chart ends.
func (d *drawing) band(i *faults.Injected) band {
	x, width := d.during(i)
	long := float64(len(i.Text())) * letterWidth
	label := min(x+3, chartWidth-chartRight-long)
	return band{x, width, label, min(x, label), max(x+width, label+long) + 3}
}

// faults draws each fault as a band with its name, in the first lane that has room for both.
func (d *drawing) faults() {
	title := d.y - 6
	var ends [lanesMax]float64
	used, left := 1, 0
	for _, i := range d.drawn() {
		b := d.band(i)
		lane := slices.IndexFunc(ends[:], func(end float64) bool { return end <= b.from })
		if lane < 0 {
			left++
			continue
		}
		ends[lane] = b.to
		used = max(used, lane+1)
		d.fault(i, b, d.y+float64(lane*laneHeight))
	}
	name := "faults"
	if left > 0 {
		name += fmt.Sprintf("; %s more are in the table", human.Thousands(left))
	}
	d.Text("title", chartLeft, title, "start", name)
	d.y += float64(used*laneHeight) + plotGap
}

func (d *drawing) fault(i *faults.Injected, b band, y float64) {
	class := "fault"
	if i.Err != nil {
		class = "fault bad"
	}
	fmt.Fprintf(d, `<rect class="%s" x="%.1f" y="%.1f" width="%.1f" height="%d"><title>%s, %s to %s</title></rect>`, class, b.x, y, b.width, laneHeight-3,
		html.EscapeString(i.Text()), seconds(d.r.FaultsAt+i.From), seconds(d.r.FaultsAt+i.To))
	d.Text("lane", b.label, y+laneHeight-6, "start", i.Text())
}

// leaders draws who led. A name that would cover the one before is left to the tip.
func (d *drawing) leaders() {
	d.Text("title", chartLeft, d.y-6, "start", "leader")
	free := 0.0
	for _, s := range d.r.Leaders {
		x := d.x(s.From)
		width := max(1, d.x(s.To)-x)
		fmt.Fprintf(d, `<rect class="n%d" x="%.1f" y="%.1f" width="%.1f" height="%d"><title>n%d leads, %s to %s</title></rect>`, (s.Node-1)%7, x, d.y, width, laneHeight-3,
			s.Node, seconds(s.From), seconds(s.To))
		if x >= free && x < chartWidth-2*chartRight {
			d.Text("lane", x+2, d.y+laneHeight+8, "start", fmt.Sprintf("n%d", s.Node))
			free = x + 3*letterWidth
		}
	}
	d.y += 2*laneHeight + plotGap
}

func (d *drawing) gaps() {
	d.Text("title", chartLeft, d.y-6, "start", "no acknowledged write")
	for _, g := range d.r.Load.Gaps {
		x := d.x(g.From)
		fmt.Fprintf(d, `<rect class="none" x="%.1f" y="%.1f" width="%.1f" height="%d"><title>%s without an acknowledged write, from %s</title></rect>`, x, d.y,
			max(1, d.x(g.To)-x), laneHeight-3, span(g.Length()), seconds(g.From))
	}
	d.y += laneHeight + 8
}

// axis writes the seconds below everything.
func (d *drawing) axis(top float64) {
	step := chart.Round(d.length.Seconds() / ticks)
	for i := 0; float64(i)*step <= d.length.Seconds(); i++ {
		at := time.Duration(float64(i) * step * float64(time.Second)).Round(time.Millisecond)
		x, anchor := d.x(at), "middle"
		if x > chartWidth-2*chartRight {
			anchor = "end"
		}
		d.behind.Grid(x, top, x, d.y)
		d.Text("", x, d.y+14, anchor, fmt.Sprintf("%g s", at.Seconds()))
	}
}
