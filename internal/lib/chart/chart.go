// Package chart writes what charts in SVG have in common: texts, lines of a grid, and curves.
//
// Each chart has units of its own and places things by them; package page has the colours.
package chart

import (
	"fmt"
	"html"
	"math"
	"strings"
)

// Drawing is the inside of an SVG in the making.
type Drawing struct{ strings.Builder }

// Text writes a text; anchor is "start", "middle" or "end".
func (d *Drawing) Text(class string, x, y float64, anchor, text string) {
	fmt.Fprintf(d, `<text class="%s" x="%.1f" y="%.1f" text-anchor="%s">%s</text>`, class, x, y, anchor, html.EscapeString(text))
}

// Grid draws a line of the grid.
func (d *Drawing) Grid(x1, y1, x2, y2 float64) {
	fmt.Fprintf(d, `<line class="grid" x1="%.1f" x2="%.1f" y1="%.1f" y2="%.1f"/>`, x1, x2, y1, y2)
}

// Point is where a curve goes through. One whose Y is not a number interrupts it.
type Point struct{ X, Y float64 }

// Path is the "d" of a curve. alone follows a point between two gaps, which would else not be seen: "h0" makes it a dot if lines have
// round ends.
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

// Round goes up to the next 1, 2 or 5 and zeros: the end of a scale, or the distance of its marks.
func Round(v float64) float64 {
	power := math.Pow(10, math.Floor(math.Log10(v)))
	for _, m := range []float64{1, 2, 5} {
		if v <= m*power {
			return m * power
		}
	}
	return 10 * power
}
