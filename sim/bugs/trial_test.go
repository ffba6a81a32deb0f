package bugs

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Stopping the searches early must not change their median.
func TestTheMedianNeedsOnlyAPartOfTheSeeds(t *testing.T) {
	const most = 2000
	cheap := []time.Duration{1, 1, 1, 1, 1}
	for _, c := range []struct {
		needs []uint64        // the seeds until each search would find the bug
		costs []time.Duration // of one seed of each search
		cpu   time.Duration
		seeds uint64
		found bool
		ran   uint64
	}{
		{[]uint64{10, 50, 30, 1000, 1500}, cheap, 50, 50, true, 10 + 50 + 30 + 50 + 50},
		{[]uint64{1000, 1500, 30, 20, 10}, cheap, 30, 30, true, 30 + 30 + 30 + 20 + 10},
		{[]uint64{5, 9999, 9999, 7, 9999}, cheap, most, most, false, 5 + most + most + 7 + most},
		{[]uint64{1, 1, 1, 1, 1}, cheap, 1, 1, true, 5},
		// Three searches succeed with their first seed, but one of those seeds is expensive.
		{[]uint64{1, 1, 1, 40, 1500}, []time.Duration{100, 1, 1, 1, 3}, 40, 40, true, 3 + 40 + 14},
	} {
		trial, ran := Trial{Workers: 1, Starts: len(c.needs), SeedsMax: most, From: 7}, uint64(0)
		catches, err := trial.searchMedian(func(from, seeds uint64) (Catch, error) {
			left := c.needs[from/startSpacing] - (from-trial.From)%startSpacing
			n := min(left, seeds)
			ran += n
			return Catch{Found: left <= seeds, Seeds: n, CPU: time.Duration(n) * c.costs[from/startSpacing]}, nil
		})
		require.NoError(t, err)
		row := Row{Median: true, Catches: catches}
		_, seeds, _ := row.Seeds()
		require.Equal(t, c.cpu, row.CPU(), c.needs)
		require.Equal(t, c.seeds, seeds, c.needs)
		require.Equal(t, c.found, row.Found(), c.needs)
		require.Equal(t, c.ran, ran, c.needs)
	}
}

func TestReportGroupsBugsByCPUTime(t *testing.T) {
	row := func(name string, found bool, seeds uint64, millis time.Duration) Row {
		return Row{Name: name, Catches: []Catch{{Found: found, Seeds: seeds, CPU: millis * time.Millisecond}}}
	}
	rows := []Row{
		row("slow", true, 90, 3000), row("b", true, 2, 99), row("a", true, 1, 20), row("never", false, 2000, 50_000),
		row("c", true, 4, 100),
	}
	var b strings.Builder
	require.NoError(t, WriteReport(&b, rows, "make it", "a machine", Baseline{
		Name: "v1", Rows: []Row{row("slow", true, 1, 7000), row("c", true, 1, 500), row("gone", true, 1, 900)},
	}))
	require.Contains(t, b.String(), "the 5 bugs in the table add up to 53.2 s of CPU time. "+
		"The 2 bugs that were also measured for v1 take 3.1 s, compared with 7.5 s then.\n")
	require.Contains(t, b.String(), "| under 0.1 s | 2 | `a` (1), `b` (2) |\n| under 0.3 s | 1 | `c` (4) |\n"+
		"| 3.0 s or more | 1 | `slow` 3.0 s (90) |\n| not found | 1 | `never` 50.0 s (2000) |\n")
	require.Error(t, WriteReport(&b, nil, "", "", Baseline{}))
}

func TestBands(t *testing.T) {
	row := func(name string, found bool, seeds ...uint64) Row {
		r := Row{Name: name}
		for _, n := range seeds {
			r.Catches = append(r.Catches, Catch{Found: found, Seeds: n})
		}
		return r
	}
	var b strings.Builder
	require.NoError(t, Bands(&b, []Row{
		row("c", true, 11), row("late", true, 9, 3, 1000), row("a", true, 1, 1, 2), row("b", true, 1),
		row("never", false, 2000), row("d", true, 301),
	}))
	require.Equal(t, `| seeds (bugs) | which |
|---|---|
| 1 (2) | `+"`a`, `b`"+` |
| 2 to 10 (1) | `+"`late` 9"+` |
| 11 to 100 (1) | `+"`c` 11"+` |
| 301 or more (1) | `+"`d` 301"+` |
| not found (1) | `+"`never` more than 2000"+` |
`, b.String())
}
