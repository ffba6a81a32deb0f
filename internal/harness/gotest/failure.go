package gotest

import (
	"cmp"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/human"
)

const (
	// messageLinesMax is how much of a message identifies a failure. With testify, that includes
	// the expected and the actual value.
	messageLinesMax = 6
	// searchedBytesMax limits the search for a failure's message, and for a crash's stack.
	searchedBytesMax = 64 << 10
	// The failures of a run are read up to these limits.
	failuresMax, crashesMax = 300, 10
)

// A failure is a call of a method such as t.Error, a crash, a data race or a leak.
type failure struct {
	test    string // empty if it belongs to the entire process
	message string
	places  string // in the user's code
	offset  int    // in the run's output
	isLeak  bool
}

var (
	crashLine = regexp.MustCompile(`(?m)^(panic: |fatal error: |WARNING: DATA RACE).*`)
	stackLine = regexp.MustCompile(`(?m)^\s+(\S.*\.go):(\d+)( \+0x\w+)?$`)
	// numbers matches a number, time, address or port, or a list of them.
	numbers = regexp.MustCompile(`\w*\d[\w.µ]*([ ,:]+\w*\d[\w.µ]*)*`)
)

// resembles reports whether two runs failed in the same way. Numbers vary with the schedule, but
// zero differs from all others: "0 flushes" and "2 flushes" rarely have the same cause.
func (f failure) resembles(other failure) bool {
	masked := func(message string) string {
		return numbers.ReplaceAllStringFunc(message, func(number string) string {
			if number == "0" {
				return number
			}
			return "#"
		})
	}
	return f.places == other.places && masked(f.message) == masked(other.message)
}

// findFailures returns the failures of a run in their order. exitedWithError is false if the run
// passed or was ended.
func (b *Binary) findFailures(output string, events []event, exitedWithError bool) (failures []failure) {
	for _, e := range events {
		if len(failures) == failuresMax {
			break
		}
		if e.kind != "leak" && e.kind != "fail" {
			continue
		}
		f := failure{offset: e.offset, places: fmt.Sprint(e.ownPlaces())}
		isPanic := slices.ContainsFunc(e.stack, func(f frame) bool { return f.function == panicFunction })
		switch {
		case e.kind == "leak":
			f.message, f.isLeak = fmt.Sprintf("%s: a goroutine can never continue (%s)", e.place(), e.detail), true
		case e.detail != "" && !isPanic: // A mock of testing.T has no name.
			f.test, f.message = e.detail, cmp.Or(findMessage(output[:e.offset], e.stack), e.place().String())
		default:
			continue
		}
		failures = append(failures, f)
	}
	if exitedWithError {
		failures = append(failures, b.findCrashes(output)...)
	}
	// After log.Fatal, or the wrong output of an example, the last line has to do.
	if len(failures) == 0 && exitedWithError {
		text := strings.TrimSuffix(strings.TrimSpace(output), "\nFAIL")
		failures = append(failures, failure{message: text[strings.LastIndex(text, "\n")+1:], offset: len(output)})
	}
	slices.SortStableFunc(failures, func(a, b failure) int { return cmp.Compare(a.offset, b.offset) })
	return failures
}

// findCrashes returns the panics, fatal errors and data races.
func (b *Binary) findCrashes(output string) (crashes []failure) {
	for _, at := range crashLine.FindAllStringIndex(output, crashesMax) {
		f := failure{message: output[at[0]:at[1]], offset: at[0]}
		stacks := output[at[1]:min(at[1]+searchedBytesMax, len(output))]
		for _, line := range stackLine.FindAllStringSubmatch(stacks, -1) {
			if name := b.ownName(line[1]); name != "" {
				f.places = name + ":" + line[2]
				break
			}
		}
		crashes = append(crashes, f)
	}
	return crashes
}

// findMessage returns the last message in output that a caller in stack has logged, or "".
func findMessage(output string, stack []frame) string {
	output = output[max(0, len(output)-searchedBytesMax):]
	start := -1
	for _, f := range stack {
		start = max(start, strings.LastIndex(output, fmt.Sprintf("    %s:%d: ", path.Base(f.file), f.line)))
	}
	if start < 0 {
		return ""
	}
	var lines []string
	for line := range strings.Lines(output[start:]) {
		isContinued := len(lines) == 0 || strings.HasPrefix(line, "        ")
		if !isContinued || len(lines) == messageLinesMax {
			break
		}
		if !stackLine.MatchString(line) { // testify's "Error Trace"
			lines = append(lines, line)
		}
	}
	return singleSpaced(strings.Join(lines, ""))
}

// formatLeaks prints the stacks of the leaked goroutines. Equal stacks appear once.
func formatLeaks(events []event) string {
	counts := map[string]int{}
	for _, e := range events {
		if e.kind != "leak" {
			continue
		}
		text := fmt.Sprintf("can never continue (%s):\n", e.detail)
		for _, f := range e.stack {
			text += fmt.Sprintf("    %s\n        %s:%d\n", f.function, f.file, f.line)
		}
		text += fmt.Sprintf("    created by %s\n        %s:%d\n", e.creation.function, e.creation.file, e.creation.line)
		counts[text]++
	}
	var all strings.Builder
	for _, text := range slices.Sorted(maps.Keys(counts)) {
		fmt.Fprintf(&all, "leak: %s %s", human.Count(counts[text], "goroutine"), text)
	}
	return all.String()
}

// singleSpaced removes the differences in white space that copying from a log causes.
func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }
