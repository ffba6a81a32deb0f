package bugs

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Stopping the searches early must not change their median.
func TestTheMedianNeedsOnlyAPartOfTheSeeds(t *testing.T) {
	const most = 2000
	for _, c := range []struct {
		needs  []uint64 // until each hunt would find the bug
		median uint64
		found  bool
		ran    uint64
	}{
		{[]uint64{10, 50, 30, 1000, 1500}, 50, true, 10 + 50 + 30 + 50 + 50},
		{[]uint64{1000, 1500, 30, 20, 10}, 30, true, 30 + 30 + 30 + 20 + 10},
		{[]uint64{5, 9999, 9999, 7, 9999}, most, false, 5 + most + most + 7 + most},
		{[]uint64{9999, 9999, 9999, 1, 1}, most, false, 3*most + 2},
		{[]uint64{1, 1, 1, 1, 1}, 1, true, 5},
	} {
		trial, ran := Trial{Workers: 2, Starts: len(c.needs), SeedsMax: most}, uint64(0)
		catches, err := trial.searchRoundRobin(func(from, seeds uint64) (Catch, error) {
			left := c.needs[from/startSpacing] - (from-1)%startSpacing
			ran += min(left, seeds)
			return Catch{Found: left <= seeds, Seeds: min(left, seeds)}, nil
		})
		require.NoError(t, err)
		row := Row{Median: true, Catches: catches}
		_, median, _ := row.Seeds()
		require.Equal(t, c.median, median, c.needs)
		require.Equal(t, c.found, row.Found(), c.needs)
		require.Equal(t, c.ran, ran, c.needs)
	}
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
