package sim

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/gotest"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// The text shows this much of what happens during a delay. The JSON output has all of it.
const shownGoroutinesMax, shownPlacesMax = 3, 6

// printCause prints the delays that remain of a failure. isShrunk means that the user has asked for
// a run that was shrunk earlier.
func printCause(out io.Writer, t *gotest.Test, isShrunk bool) {
	c := t.Cause
	fmt.Fprintf(out, "  cause: %s\n", summarizeCause(t, isShrunk))
	// A number would look like the one in a stack trace.
	var shown []gotest.Goroutine
	name := func(g gotest.Goroutine) string {
		if !slices.Contains(shown, g) {
			shown = append(shown, g)
		}
		i := slices.Index(shown, g)
		return fmt.Sprintf("goroutine %s (%s)", strings.Repeat(string(rune('A'+i%26)), 1+i/26), g.Origin)
	}
	for _, d := range c.Delays {
		times := ""
		if d.Times > 0 {
			times = fmt.Sprintf("; the first of %s there", human.Count(d.Times, "delay"))
		}
		fmt.Fprintf(out, "    %s%s\n", formatDelay(d, name(d.Goroutine)), times)
		hidden := max(0, len(d.Meanwhile)-shownGoroutinesMax)
		if hidden > 0 {
			fmt.Fprintf(out, "      [...] --json shows %s more\n", human.Count(hidden, "goroutine"))
		}
		for _, a := range d.Meanwhile[hidden:] {
			fmt.Fprintf(out, "      meanwhile %s %s\n", name(a.Goroutine), formatActivity(a))
		}
	}
	if c.Failure != t.Failure {
		fmt.Fprintf(out, "    The failure is then: %s\n", shortenFailure(c.Failure))
	}
}

func summarizeCause(t *gotest.Test, isShrunk bool) string {
	c := t.Cause
	text := fmt.Sprintf("it needs only %s of the run's %s", human.Thousands(c.Count), human.Count(c.Before, "delay"))
	switch {
	case c.Count == 0 && c.Step > 0:
		return fmt.Sprintf("no delay is needed, only a slow machine, with steps of %s", formatSeconds(c.Step))
	case c.Count == 0 && len(c.Delays) > 0:
		return "no delay is needed. Busy goroutines take turns even on a calm machine"
	case c.Count == 0 && !t.FailsCalm:
		return "no delay is needed. It depends on a random choice, such as a select's or the order of a map"
	case c.Count == 0:
		return "no delay is needed"
	case isShrunk:
		text = "this run has " + human.Count(c.Count, "delay")
	case !c.Minimal:
		text = fmt.Sprintf("not found within the budget; %s of the run's %s are enough",
			human.Thousands(c.Count), human.Count(c.Before, "delay"))
	case c.LongStall:
		text = "only a long stall, so probably a short timeout; " + text
	}
	if c.Step > 0 {
		text += ", with steps of " + formatSeconds(c.Step)
	}
	return text
}

func formatDelay(d gotest.Delay, goroutine string) string {
	place := d.Place.String()
	if d.Place.Inside != "" {
		place += ", in " + d.Place.Inside
	}
	// Only a delay that is long enough for a timer to notice shows its length.
	length := ""
	if d.Kind == "stall" || d.Kind == "pause" || d.Seconds >= time.Millisecond.Seconds() {
		length = " for " + formatSeconds(d.Seconds)
	}
	switch d.Kind {
	case "start":
		return fmt.Sprintf("%s is held up%s before it starts", goroutine, length)
	case "wake":
		return fmt.Sprintf("%s is woken, but held up%s at %s", goroutine, length, place)
	case "stall":
		return fmt.Sprintf("%s stalls%s at %s", goroutine, length, place)
	case "pause":
		return fmt.Sprintf("the machine stalls%s while %s is at %s", length, goroutine, place)
	}
	return fmt.Sprintf("%s is held up%s at %s", goroutine, length, place)
}

// formatActivity returns a text such as "runs a.go:3, 7, b.go:12 and fails at b.go:13".
func formatActivity(a gotest.Activity) string {
	places, last := a.Places, a.Places[len(a.Places)-1]
	if a.Fails {
		places = places[:len(places)-1]
	}
	var words, clauses []string
	file := ""
	for i, p := range places {
		switch isSkipped := len(places) > shownPlacesMax && i >= 2 && i < len(places)-3; {
		case isSkipped && i == 2:
			words, file = append(words, "..."), ""
		case isSkipped:
		case p.File == file:
			words = append(words, fmt.Sprint(p.Line))
		default:
			words, file = append(words, p.String()), p.File
		}
	}
	if len(words) > 0 {
		clauses = append(clauses, "runs "+strings.Join(words, ", "))
	}
	if a.Fails {
		clauses = append(clauses, "fails at "+last.String())
	}
	return strings.Join(clauses, " and ")
}

func formatSeconds(seconds float64) string { return human.Span(time.Duration(seconds * 1e9)) }

func shortenFailure(message string) string {
	const runesMax = 200
	if runes := []rune(message); len(runes) > runesMax {
		return string(runes[:runesMax]) + "..."
	}
	return message
}
