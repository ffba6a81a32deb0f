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
		fmt.Fprintf(out, "    %s\n", formatDelay(d, name(d.Goroutine)))
		if len(d.Callers) > 0 {
			fmt.Fprintf(out, "      called from %s\n", formatPlaces(d.Callers))
		}
		activities := selectActivities(d.Meanwhile)
		for _, a := range activities {
			fmt.Fprintf(out, "      meanwhile %s %s\n", name(a.Goroutine), formatActivity(a))
		}
		if hidden := len(d.Meanwhile) - len(activities); hidden > 0 {
			fmt.Fprintf(out, "      and %s, which --json shows\n", human.Count(hidden, "other goroutine"))
		}
	}
	if len(c.Delays) > 0 && c.Count > len(c.Delays) {
		fmt.Fprintf(out, "    and %s\n", human.Count(c.Count-len(c.Delays), "other delay"))
	}
	if !slices.Equal(t.Failures, []string{c.Failure}) {
		fmt.Fprintf(out, "    That causes the failure: %s\n", shortenFailure(c.Failure))
	}
}

func summarizeCause(t *gotest.Test, isShrunk bool) string {
	c := t.Cause
	text := fmt.Sprintf("it needs only %s of the run's %s", human.Thousands(c.Count), human.Count(c.Before, "delay"))
	switch {
	case c.Count == 0 && c.Step > 0:
		return fmt.Sprintf("no delay is needed, only a slow machine, with steps of %s", formatSeconds(c.Step))
	case c.Random:
		return "no delay is needed. It depends on a random choice, as in a select or the order of a map"
	case c.Count == 0:
		return "no delay is needed"
	case isShrunk && !c.LongStall:
		text = "this run has " + human.Count(c.Count, "delay")
	case !c.Complete:
		text = fmt.Sprintf("the search ended early, with %s of the run's %s left",
			human.Thousands(c.Count), human.Count(c.Before, "delay"))
		return text + "; to continue it, run the command after \"shrunk:\""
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
	if d.Place.Inside != "" && d.Place.Inside != d.Goroutine.Origin {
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

// selectActivities returns the latest activities. If there are many, it takes one of each origin.
func selectActivities(all []gotest.Activity) (selected []gotest.Activity) {
	if len(all) <= shownGoroutinesMax {
		return all
	}
	for _, a := range slices.Backward(all) {
		isAlike := func(b gotest.Activity) bool { return a.Goroutine.Origin == b.Goroutine.Origin }
		if len(selected) < shownGoroutinesMax && !slices.ContainsFunc(selected, isAlike) {
			selected = slices.Insert(selected, 0, a)
		}
	}
	return selected
}

func formatActivity(a gotest.Activity) string {
	last := len(a.Places) - 1
	switch {
	case !a.Fails:
		return "runs " + formatPlaces(a.Places)
	case last == 0:
		return "fails at " + a.Places[last].String()
	}
	return fmt.Sprintf("runs %s and fails at %s", formatPlaces(a.Places[:last]), a.Places[last])
}

// formatPlaces lists the first and the last places. It omits a file that is the previous one.
func formatPlaces(places []gotest.Place) string {
	if len(places) > shownPlacesMax {
		return formatPlaces(places[:2]) + ", ..., " + formatPlaces(places[len(places)-3:])
	}
	var words []string
	for i, p := range places {
		if i > 0 && p.File == places[i-1].File {
			words = append(words, fmt.Sprint(p.Line))
		} else {
			words = append(words, p.String())
		}
	}
	return strings.Join(words, ", ")
}

func formatSeconds(seconds float64) string { return human.Span(time.Duration(seconds * 1e9)) }

func shortenFailure(message string) string {
	const runesMax = 200
	if runes := []rune(message); len(runes) > runesMax {
		return string(runes[:runesMax]) + "..."
	}
	return message
}
