package report

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// timeFormat formats a set of times relative to the start of a history. It uses one unit for all,
// and enough decimals to compare them: the last digit is at most a tenth of the smallest
// difference.
type timeFormat struct {
	start    int64
	unit     string
	per      int64 // nanoseconds in a unit
	decimals int
	untimed  bool // times are positions in the recording
}

var units = []struct {
	name string
	per  int64
}{{"ns", 1}, {"µs", 1_000}, {"ms", 1_000_000}}

// largestInUnit is the number from which times are shown in the next larger unit, such as ms
// instead of µs.
const largestInUnit = 10_000

// timeFormatFor returns the format for the times of ops, relative to the time `start`. If untimed
// is set, the times are positions in the recording, and have no unit.
func timeFormatFor(start int64, untimed bool, ops []*history.Operation) timeFormat {
	if untimed {
		return timeFormat{start: start, per: 1, untimed: true}
	}
	var times []int64
	largest := int64(0)
	for _, o := range ops {
		times = append(times, since(o.Invoke, start))
		if o.Return != history.Forever {
			times = append(times, since(o.Return, start))
		}
	}
	for _, t := range times {
		largest = max(largest, t, -t)
	}
	c := timeFormat{start: start, unit: units[0].name, per: 1}
	for _, u := range units[1:] {
		if largest >= c.per*largestInUnit {
			c.unit, c.per = u.name, u.per
		}
	}
	for least := smallestGap(times); c.decimals < c.decimalsMax() && c.resolution() > least/10; {
		c.decimals++
	}
	return c
}

// decimalsMax returns the number of decimals that shows single nanoseconds.
func (c timeFormat) decimalsMax() int { return len(strconv.FormatInt(c.per, 10)) - 1 }

// resolution returns the value of the last digit, in nanoseconds.
func (c timeFormat) resolution() int64 {
	last := c.per
	for range c.decimals {
		last /= 10
	}
	return last
}

// smallestGap returns the smallest positive difference between two of the times.
func smallestGap(times []int64) int64 {
	sorted := slices.Clone(times)
	slices.Sort(sorted)
	least := int64(math.MaxInt64)
	for i := 1; i < len(sorted); i++ {
		if d := since(sorted[i], sorted[i-1]); d > 0 {
			least = min(least, d)
		}
	}
	return least
}

// number formats a relative time without its unit. It truncates instead of rounding, which
// preserves the order of times.
func (c timeFormat) number(t int64) string {
	sign := ""
	whole, rest := t/c.per, t%c.per
	if t < 0 {
		sign, whole, rest = "-", -whole, -rest
	}
	text := sign + human.Thousands(whole)
	if c.decimals > 0 {
		text += "." + fmt.Sprintf("%0*d", c.decimalsMax(), rest)[:c.decimals]
	}
	return text
}

// text formats a time with its unit, and history.Forever as "never". In a history without times, t
// is a position in the recording, and is formatted as "#4".
func (c timeFormat) text(t int64) string {
	switch {
	case t == history.Forever:
		return "never"
	case c.untimed:
		return "#" + c.number(since(t, c.start))
	}
	return c.number(since(t, c.start)) + " " + c.unit
}

// since returns t - start, saturated to the range of an int64.
func since(t, start int64) int64 {
	d := t - start
	switch {
	case start < 0 && t > math.MaxInt64+start:
		return math.MaxInt64
	case start > 0 && t < math.MinInt64+start:
		return math.MinInt64
	}
	return d
}

// formatDuration formats a duration with three digits: "812 ns", "12.3 ms", "4 min 10 s".
func formatDuration(nanoseconds int64) string {
	if nanoseconds >= 60e9 {
		s := nanoseconds / 1e9
		return fmt.Sprintf("%d min %d s", s/60, s%60)
	}
	value, unit := float64(nanoseconds), "ns"
	for _, next := range []string{"µs", "ms", "s"} {
		if value < 999.5 {
			break
		}
		value, unit = value/1000, next
	}
	text := strconv.FormatFloat(value, 'g', 3, 64)
	if strings.Contains(text, "e") {
		text = strconv.FormatFloat(value, 'f', 0, 64)
	}
	return text + " " + unit
}
