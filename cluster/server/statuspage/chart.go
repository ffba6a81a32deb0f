package statuspage

import (
	"fmt"
	"math"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/chart"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// The size of a chart in SVG units. The page stretches it to fit.
const (
	chartWidth  = 600
	chartHeight = 100
	chartMargin = 3 // at the top and the bottom, so that no line is clipped
)

// sparkline is one chart. Its labels are outside the SVG, so that stretching does not distort them.
type sparkline struct {
	Name        string
	Top, Bottom string // labels of the y axis; empty without data
	Curves      []curve
	Marks       []electionMark
}

// curve is one line of a chart, with its newest value as text.
type curve struct {
	Name, Class string
	Newest      string
	Path        string
}

// electionMark is the vertical line for an election.
type electionMark struct {
	X    int
	Text string
}

// series extracts the values of one curve from samples. NaN makes a gap in the curve.
type series struct {
	name, class string
	value       func(*Sample) float64
}

// scale is a y axis: it maps values to the interval from 0 to 1, and formats them.
type scale struct {
	normalize func(v, low, high float64) float64
	label     func(v float64) string
	// widen adjusts the range of the values, so that the axis has a height even if all are equal.
	widen func(low, high float64) (float64, float64)
}

var (
	rateScale = scale{
		normalize: func(v, _, high float64) float64 { return v / high },
		label:     func(v float64) string { return human.Thousands(int64(math.Round(v))) + "/s" },
		widen:     func(_, high float64) (float64, float64) { return 0, max(high, 1) },
	}
	// latencyScale is logarithmic, since one spike would otherwise flatten the rest of the curve.
	latencyScale = scale{
		normalize: func(v, low, high float64) float64 { return math.Log(v/low) / math.Log(high/low) },
		label:     func(v float64) string { return human.Span(time.Duration(v)) },
		widen:     func(low, high float64) (float64, float64) { return low, max(high, 4*low) },
	}
)

// windowMin is the shortest time span that the charts show. samplesMax limits the longest.
const windowMin = time.Minute

// plot draws samples over time.
type plot struct {
	now     time.Time
	window  time.Duration
	samples []Sample
	marks   []electionMark
}

func newPlot(now time.Time, samples []Sample, elections []Election) *plot {
	p := &plot{now: now, window: windowMin, samples: samples}
	if len(samples) > 0 {
		p.window = max(p.window, now.Sub(samples[0].At))
	}
	for _, e := range elections {
		if now.Sub(e.At) <= p.window {
			p.marks = append(p.marks, electionMark{
				int(math.Round(p.x(e.At))), fmt.Sprintf("node %d became leader in term %d", e.Leader, e.Term),
			})
		}
	}
	return p
}

func (p *plot) x(at time.Time) float64 {
	return chartWidth * (1 - float64(p.now.Sub(at))/float64(p.window))
}

func (p *plot) charts() []sparkline {
	return []sparkline{
		p.draw("Operations served by this node", rateScale,
			series{"reads", "read", func(s *Sample) float64 { return s.Reads }},
			series{"writes", "write", func(s *Sample) float64 { return s.Writes }}),
		p.drawLatency("Latency of reads", "read", func(s *Sample) Latency { return s.ReadLatency }),
		p.drawLatency("Latency of writes", "write", func(s *Sample) Latency { return s.WriteLatency }),
		p.draw("Writes applied in the cluster", rateScale,
			series{"applied", "write", func(s *Sample) float64 { return s.Applied }}),
	}
}

func (p *plot) drawLatency(name, class string, of func(*Sample) Latency) sparkline {
	known := func(d time.Duration) float64 {
		if d == 0 {
			return math.NaN()
		}
		return float64(d)
	}
	return p.draw(name, latencyScale,
		series{"p99", class, func(s *Sample) float64 { return known(of(s).Most) }},
		series{"p50", class + " half", func(s *Sample) float64 { return known(of(s).Half) }})
}

func (p *plot) draw(name string, axis scale, all ...series) sparkline {
	c := sparkline{Name: name, Marks: p.marks}
	low, high := math.Inf(1), math.Inf(-1)
	for i := range p.samples {
		for _, s := range all {
			if v := s.value(&p.samples[i]); !math.IsNaN(v) {
				low, high = min(low, v), max(high, v)
			}
		}
	}
	if low <= high {
		low, high = axis.widen(low, high)
		c.Top, c.Bottom = axis.label(high), axis.label(low)
	}
	for _, s := range all {
		c.Curves = append(c.Curves, p.drawCurve(s, axis, low, high))
	}
	return c
}

// drawCurve returns the line of one series, as an SVG path with the newest value as text. low and
// high are the values at the bottom and top of the y axis.
func (p *plot) drawCurve(s series, axis scale, low, high float64) curve {
	c := curve{Name: s.name, Class: s.class, Newest: "–"}
	var points []chart.Point
	for i := range p.samples {
		v := s.value(&p.samples[i])
		c.Newest = "–"
		if !math.IsNaN(v) {
			c.Newest = axis.label(v)
		}
		// If the sample has no value, v and y are NaN, which makes a gap in the curve.
		y := chartMargin + (chartHeight-2*chartMargin)*(1-axis.normalize(v, low, high))
		points = append(points, chart.Point{X: p.x(p.samples[i].At), Y: y})
	}
	c.Path = chart.Path(points, "h0")
	return c
}
