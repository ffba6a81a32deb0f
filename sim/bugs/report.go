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

// WriteReport writes a page in Markdown with the method, the total CPU time, and a table that
// groups the bugs by the CPU time until they are found. command is the command line of the
// measurement, and machine describes the hardware. If the baseline has rows, one sentence compares
// the totals of the bugs that both measurements have.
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

const reportHead = `# How fast the simulator finds planted bugs

<!-- Written by the command below. -->

This page shows how much CPU time the simulator needs to find planted bugs with random seeds. We chose these bugs ourselves; docs/evaluation.md has a fairer measure.

The times of the %d bugs in the table add up to %s of CPU time.%s

Each bug gets %d searches, whose first seeds are a million apart. A search runs consecutive seeds with GOMAXPROCS=1 until one fails. The table shows the median search. With other seeds, a bug's time may halve or double.

The command, run on %s:

    %s

| CPU time until found | bugs | names (seeds) |
|---|---|---|
`

const reportFoot = "\n`reply-by-index` and `reply-of-another-start` are harmless by " +
	"themselves, since a second rule prevents the harm. So each of these two bugs also removes that rule.\n"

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
