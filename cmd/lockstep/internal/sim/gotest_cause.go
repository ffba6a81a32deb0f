package sim

import (
	"fmt"
	"io"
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
	for _, d := range c.Delays {
		fmt.Fprintf(out, "    %s\n", formatDelay(d))
		hidden := max(0, len(d.Meanwhile)-shownGoroutinesMax)
		if hidden > 0 {
			fmt.Fprintf(out, "      meanwhile %s, and then:\n", human.Count(hidden, "other goroutine")+" can run")
		}
		for _, a := range d.Meanwhile[hidden:] {
			fmt.Fprintf(out, "      meanwhile goroutine %s %s\n", a.Goroutine, formatActivity(a))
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
		return "no delay is needed. Busy goroutines take turns on any machine, first here:"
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

func formatDelay(d gotest.Delay) string {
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
		return fmt.Sprintf("goroutine %s is held up%s before it starts", d.Goroutine, length)
	case "wake":
		return fmt.Sprintf("goroutine %s is woken, but held up%s at %s", d.Goroutine, length, place)
	case "stall":
		return fmt.Sprintf("goroutine %s stalls%s at %s", d.Goroutine, length, place)
	case "pause":
		return fmt.Sprintf("the machine stalls%s while goroutine %s is at %s", length, d.Goroutine, place)
	}
	return fmt.Sprintf("goroutine %s is held up%s at %s", d.Goroutine, length, place)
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
