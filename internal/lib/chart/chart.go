// Package chart has the SVG elements that all charts share: labels, grid lines and curves.
//
// Each chart computes its own coordinates. Package page defines the colours.
package chart

import (
	"fmt"
	"html"
	"math"
	"strings"
)

// Drawing accumulates the contents of an SVG element.
type Drawing struct{ strings.Builder }

// Text draws a label. anchor is "start", "middle" or "end".
func (d *Drawing) Text(class string, x, y float64, anchor, text string) {
	fmt.Fprintf(d, `<text class="%s" x="%.1f" y="%.1f" text-anchor="%s">%s</text>`,
		class, x, y, anchor, html.EscapeString(text))
}

// Grid draws a grid line.
func (d *Drawing) Grid(x1, y1, x2, y2 float64) {
	fmt.Fprintf(d, `<line class="grid" x1="%.1f" x2="%.1f" y1="%.1f" y2="%.1f"/>`, x1, x2, y1, y2)
}

// Point is a point of a curve. A point whose Y is NaN makes a gap in the curve.
type Point struct{ X, Y float64 }

// Path returns the "d" attribute of an SVG path through the points. The text `alone` is appended
// after an isolated point, which would otherwise be invisible: "h0" draws a dot if lines have round
// caps.
func Path(points []Point, alone string) string {
	var b strings.Builder
	pen := "M"
	for i, p := range points {
		if math.IsNaN(p.Y) {
			pen = "M"
			continue
		}
		fmt.Fprintf(&b, "%s%.1f %.1f", pen, p.X, p.Y)
		if pen == "M" && (i+1 == len(points) || math.IsNaN(points[i+1].Y)) {
			b.WriteString(alone)
		}
		pen = "L"
	}
	return b.String()
}

// Round rounds up to 1, 2 or 5 times a power of ten, for the end or the tick interval of an axis.
func Round(v float64) float64 {
	power := math.Pow(10, math.Floor(math.Log10(v)))
	for _, m := range []float64{1, 2, 5} {
		if v <= m*power {
			return m * power
		}
	}
	return 10 * power
}
