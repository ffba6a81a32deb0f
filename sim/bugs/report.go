package bugs

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"
)

// cpuBands holds the exclusive upper bound on CPU time for each line of the table that WriteReport
// writes, except the last.
var cpuBands = []time.Duration{100 * time.Millisecond, 300 * time.Millisecond, time.Second, 3 * time.Second}

// Baseline is the result of an earlier measurement, made in the same way on the same machine.
type Baseline struct {
	Name string // what was measured, such as a commit
	Rows []Row
}

// WriteReport writes the page README.md of this package: the method, the total CPU time, and a
// table that groups the bugs by the CPU time until they are found. command is the command line of
// the measurement, and machine describes the hardware. If the baseline has rows, one sentence
// compares the totals of the bugs that both measurements have.
func WriteReport(w io.Writer, rows []Row, command, machine string, baseline Baseline) error {
	if len(rows) == 0 {
		return fmt.Errorf("no bug was measured")
	}
	var b strings.Builder
	fmt.Fprintf(&b, reportHead, len(rows), secondsText(totalCPU(rows)), compareTotals(rows, baseline),
		len(rows[0].Catches), machine, command)
	lines := make([][]string, len(cpuBands)+2) // the last line lists the bugs that were not found
	for _, r := range slices.SortedStableFunc(slices.Values(rows), func(a, b Row) int {
		return cmp.Compare(a.CPU(), b.CPU())
	}) {
		_, seeds, _ := r.Seeds()
		at, _ := slices.BinarySearch(cpuBands, r.CPU()+1)
		text := fmt.Sprintf("`%s` (%d)", r.Name, seeds)
		if !r.Found() {
			at = len(lines) - 1
		}
		if at >= len(cpuBands)-1 {
			text = fmt.Sprintf("`%s` %s (%d)", r.Name, secondsText(r.CPU()), seeds)
		}
		lines[at] = append(lines[at], text)
	}
	for i, line := range lines {
		band := "not found"
		switch {
		case i < len(cpuBands):
			band = "under " + secondsText(cpuBands[i])
		case i == len(cpuBands):
			band = secondsText(cpuBands[i-1]) + " or more"
		}
		if len(line) > 0 {
			fmt.Fprintf(&b, "| %s | %d | %s |\n", band, len(line), strings.Join(line, ", "))
		}
	}
	b.WriteString(reportFoot)
	_, err := io.WriteString(w, b.String())
	return err
}

const reportHead = `# CPU time until a planted bug is found

The figures of all %d planted bugs add up to %s of CPU time.%s

Each bug gets %d searches, whose first seeds are a million apart. A search runs consecutive seeds of
one profile with that bug planted, until one fails. Its figure is the user and system time of those
runs, in a worker with GOMAXPROCS=1. A bug's figure is the median of its searches. The seeds in
parentheses are those of the median search. A search is a matter of chance: with other seeds, a
bug's figure may well halve or double.

This command wrote the page, on %s:

    %s

| CPU time | bugs | which (seeds) |
|---|---|---|
`

const reportFoot = "\n`reply-by-index` and `reply-of-another-start` are harmless by " +
	"themselves, since a second rule prevents the harm. Each is planted together with the loss of that rule; " +
	"their comments in `bugs_*.go` have the reasons.\n\n" +
	"`-baseline` is optional. It names the `-json` file of the same searches on another commit.\n"

// compareTotals returns a sentence with the total CPU time of the bugs that are both in rows and in
// the baseline, or "" if there are none.
func compareTotals(rows []Row, baseline Baseline) string {
	now, before := rowsAlsoIn(rows, baseline.Rows), rowsAlsoIn(baseline.Rows, rows)
	if len(now) == 0 {
		return ""
	}
	return fmt.Sprintf(" The %d bugs that were also measured for %s take %s, compared with %s then.",
		len(now), baseline.Name, secondsText(totalCPU(now)), secondsText(totalCPU(before)))
}

// rowsAlsoIn returns the rows whose bug also has a row in others.
func rowsAlsoIn(rows, others []Row) []Row {
	return slices.DeleteFunc(slices.Clone(rows), func(r Row) bool {
		return !slices.ContainsFunc(others, func(o Row) bool { return o.Name == r.Name })
	})
}

func totalCPU(rows []Row) (total time.Duration) {
	for i := range rows {
		total += rows[i].CPU()
	}
	return total
}

func secondsText(d time.Duration) string { return fmt.Sprintf("%.1f s", d.Seconds()) }
