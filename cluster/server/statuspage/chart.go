package statuspage

import (
	"fmt"
	"math"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/chart"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// A chart has these units. The page stretches it.
const (
	chartWidth  = 600
	chartHeight = 100
	chartMargin = 3 // above and below, so that no line is cut in half
)

// sparkline is a chart whose labels are not part of the picture, which is stretched.
type sparkline struct {
	Name        string
	Top, Bottom string // ends of the scale; empty if there is nothing to show
	Curves      []curve
	Marks       []mark
}

type curve struct {
	Name, Class string
	Newest      string
	Path        string
}

// mark is an election.
type mark struct {
	X    int
	Text string
}

// series is how a figure is taken from samples. One that is not a number is a gap.
type series struct {
	name, class string
	value       func(*Sample) float64
}

// scale places values between 0 and 1 and writes them.
type scale struct {
	place func(v, low, high float64) float64
	label func(v float64) string
	// widen makes room where all values are alike.
	widen func(low, high float64) (float64, float64)
}

var (
	rates = scale{
		place: func(v, _, high float64) float64 { return v / high },
		label: func(v float64) string { return human.Thousands(int64(math.Round(v))) + "/s" },
		widen: func(_, high float64) (float64, float64) { return 0, max(high, 1) },
	}
	// latencies are logarithmic: one slow moment would else press the others to the ground.
	latencies = scale{
		place: func(v, low, high float64) float64 { return math.Log(v/low) / math.Log(high/low) },
		label: func(v float64) string { return human.Span(time.Duration(v)) },
		widen: func(low, high float64) (float64, float64) { return low, max(high, 4*low) },
	}
)

// windowMin is the least time that charts show, and samplesMax samples the most.
const windowMin = time.Minute

// plot draws samples over time.
type plot struct {
	now     time.Time
	window  time.Duration
	samples []Sample
	marks   []mark
}

func newPlot(now time.Time, samples []Sample, elections []Election) *plot {
	p := &plot{now: now, window: windowMin, samples: samples}
	if len(samples) > 0 {
		p.window = max(p.window, now.Sub(samples[0].At))
	}
	for _, e := range elections {
		if now.Sub(e.At) <= p.window {
			p.marks = append(p.marks, mark{int(math.Round(p.x(e.At))), fmt.Sprintf("node %d led from term %d on", e.Leader, e.Term)})
		}
	}
	return p
}

func (p *plot) x(at time.Time) float64 {
	return chartWidth * (1 - float64(p.now.Sub(at))/float64(p.window))
}

func (p *plot) charts() []sparkline {
	return []sparkline{
		p.draw("Operations of this node's clients", rates,
			series{"reads", "read", func(s *Sample) float64 { return s.Reads }}, series{"writes", "write", func(s *Sample) float64 { return s.Writes }}),
		p.latency("Latency of reads", "read", func(s *Sample) Latency { return s.ReadLatency }),
		p.latency("Latency of writes", "write", func(s *Sample) Latency { return s.WriteLatency }),
		p.draw("Writes applied, of all clients", rates, series{"applied", "write", func(s *Sample) float64 { return s.Applied }}),
	}
}

func (p *plot) latency(name, class string, of func(*Sample) Latency) sparkline {
	known := func(d time.Duration) float64 {
		if d == 0 {
			return math.NaN()
		}
		return float64(d)
	}
	return p.draw(name, latencies,
		series{"p99", class, func(s *Sample) float64 { return known(of(s).Most) }},
		series{"p50", class + " half", func(s *Sample) float64 { return known(of(s).Half) }})
}

func (p *plot) draw(name string, how scale, all ...series) sparkline {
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
		low, high = how.widen(low, high)
		c.Top, c.Bottom = how.label(high), how.label(low)
	}
	for _, s := range all {
		c.Curves = append(c.Curves, p.curve(s, how, low, high))
	}
	return c
}

// curve draws a figure.
func (p *plot) curve(s series, how scale, low, high float64) curve {
	c := curve{Name: s.name, Class: s.class, Newest: "–"}
	var points []chart.Point
	for i := range p.samples {
		v := s.value(&p.samples[i])
		c.Newest = "–"
		if !math.IsNaN(v) {
			c.Newest = how.label(v)
		}
		y := chartMargin + (chartHeight-2*chartMargin)*(1-how.place(v, low, high)) // not a number if v is none
		points = append(points, chart.Point{X: p.x(p.samples[i].At), Y: y})
	}
	c.Path = chart.Path(points, "h0")
	return c
}
