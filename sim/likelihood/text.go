package likelihood

import (
	"bufio"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// describeJumps describes where the failure rate jumps, and by how much. end is the time of the
// original failure, in nanoseconds.
func describeJumps(jumps []Jump, end int64) string {
	var parts []string
	for _, j := range jumps {
		parts = append(parts, fmt.Sprintf("reseeded at %s, %s of the runs fail, and at %s, %s",
			Time(j.From), percent(j.Before), Time(j.To), percent(j.After)))
	}
	if len(jumps) > 1 {
		return fmt.Sprintf("the share jumps %d times: %s", len(jumps), strings.Join(parts, "; "))
	}
	j := jumps[0]
	text := fmt.Sprintf("%s: the cause is between these moments", parts[0])
	if j.To < end {
		text += fmt.Sprintf(", %s s before the failure", formatSeconds(end-j.To))
	}
	return text
}

// percent formats a share as a whole percentage.
func percent(share float64) string { return fmt.Sprintf("%.0f %%", share*100) }

// Time formats nanoseconds as seconds, to a tenth of a millisecond.
func Time(at int64) string { return formatSeconds(at) + " s" }

func formatSeconds(nanoseconds int64) string {
	n := (nanoseconds + timeStep/2) / timeStep
	return fmt.Sprintf("%d.%04d", n/10_000, n%10_000)
}

// barCells is the width of a full bar, in characters.
const barCells = 40

// Text draws the failure rate as a bar chart with one line for each time, and marks the times
// between which the rate jumps.
func (c *Curve) Text(out io.Writer) {
	from, to := map[int64]bool{}, map[int64]bool{}
	for _, j := range c.Jumps() {
		from[j.From], to[j.To] = true, true
	}
	fmt.Fprintf(out, "%14s  %-*s  share that fails\n", "reseeded at", barCells, "")
	for _, p := range c.Points {
		mark := ""
		switch {
		case from[p.At] && to[p.At]:
			mark = "  <- and between these, too"
		case from[p.At]:
			mark = "  <- the cause is after this"
		case to[p.At]:
			mark = "  <- and before this"
		case p.At == c.End:
			mark = "  <- the failure"
		}
		cells := int(p.Share()*barCells + 0.5)
		fmt.Fprintf(out, "%14s  %s%s  %3.0f %% (%d of %d)%s\n", Time(p.At), strings.Repeat("#", cells),
			strings.Repeat(".", barCells-cells), p.Share()*100, p.Fails, p.Tries, mark)
	}
}

// Around returns the lines of a trace whose times are within [from, to]. If there are more than
// linesMax, it returns the first and the last ones, separated by a line with the number omitted.
func Around(trace io.Reader, from, to int64, linesMax int) ([]string, error) {
	var head, tail []string
	left := 0
	lines := bufio.NewScanner(trace)
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		at, ok := timeOf(lines.Text())
		if !ok || at < from || at > to {
			continue
		}
		switch {
		case len(head) < linesMax/2:
			head = append(head, lines.Text())
		case len(tail) < linesMax-linesMax/2:
			tail = append(tail, lines.Text())
		default:
			tail = append(tail[1:], lines.Text())
			left++
		}
	}
	if left > 0 {
		head = append(head, fmt.Sprintf("%14s  %d lines are left out", "...", left))
	}
	return append(head, tail...), lines.Err()
}

// timeOf returns the time of a trace line in nanoseconds.
func timeOf(line string) (int64, bool) {
	fields := strings.Fields(line)
	if len(fields) == 0 {
		return 0, false
	}
	ms, part, _ := strings.Cut(fields[0], ".")
	at, err := strconv.ParseInt(ms+(part + "000000")[:6], 10, 64)
	return at, err == nil
}
