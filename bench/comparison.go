package bench

import (
	"context"
	"slices"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/statistics"
)

const (
	// RoundsMin is how many rounds a comparison needs. benchstat wants six figures for an interval, and an even number has each subject run
	// as often early in its round as late.
	RoundsMin = 6
	// Significant is the probability below which a difference is not taken for chance.
	Significant = .05
)

// Summary is a subject with its runs.
type Summary struct {
	Name string
	Runs []*Result
}

// Compare runs the subjects in turns, in one order and then in the opposite one, so that a machine that becomes slower or faster
// meanwhile favours none. All see the same operations at the same moments in a round. progress receives which run is next; it may be nil.
func Compare(ctx context.Context, subjects []*Subject, m Model, rounds int, progress func(round int, s *Subject, p load.Progress)) ([]Summary, error) {
	all := make([]Summary, len(subjects))
	for i, s := range subjects {
		all[i].Name = s.Name
	}
	for round := range rounds {
		now := m
		now.Seed += uint64(round)
		for _, i := range turns(len(subjects), round) {
			r, err := subjects[i].Run(ctx, now, func(p load.Progress) {
				if progress != nil {
					progress(round, subjects[i], p)
				}
			})
			if err != nil {
				return all, err
			}
			all[i].Runs = append(all[i].Runs, r)
		}
	}
	return all, nil
}

// turns is the order of a round: ABC, CBA, ABC, ...
func turns(subjects, round int) []int {
	var order []int
	for i := range subjects {
		order = append(order, i)
	}
	if round%2 == 1 {
		slices.Reverse(order)
	}
	return order
}

// Cell is one figure of one subject over all of its runs.
type Cell struct {
	Values []float64 // of runs that tell it
	Median float64
	Spread float64 // half the distance between the quartiles, as a share of the median
	// Ratio is the median over that of the first subject; 0: there is none. P is how often chance alone would make them differ as much.
	Ratio, P float64
}

// Row is a figure of all subjects.
type Row struct {
	Figure Figure
	Cells  []Cell
}

// Table sums up standings: a row for each figure that some run tells.
func Table(all []Summary) []Row { return table(Figures, all) }

func table(figures []Figure, all []Summary) []Row {
	var rows []Row
	for _, f := range figures {
		row := RowOf(f, all)
		if slices.ContainsFunc(row.Cells, func(c Cell) bool { return len(c.Values) > 0 }) {
			rows = append(rows, row)
		}
	}
	return rows
}

// RowOf holds the subjects against each other by one figure.
func RowOf(f Figure, all []Summary) Row {
	row := Row{Figure: f}
	for _, s := range all {
		row.Cells = append(row.Cells, cellOf(f, s.Runs))
	}
	row.compare()
	return row
}

func cellOf(f Figure, runs []*Result) (c Cell) {
	for _, r := range runs {
		if v, ok := f.Of(r); ok {
			c.Values = append(c.Values, v)
		}
	}
	c.Median, c.Spread = statistics.Median(c.Values), statistics.Spread(c.Values)
	return c
}

// compare holds every cell against the first.
func (r *Row) compare() {
	first := r.Cells[0]
	for i := range r.Cells {
		c := &r.Cells[i]
		c.P = statistics.MannWhitney(first.Values, c.Values)
		if first.Median != 0 && len(c.Values) > 0 {
			c.Ratio = c.Median / first.Median
		}
	}
}

// Differs says that the figure differs from the first subject's by more than chance.
func (c *Cell) Differs() bool { return c.P < Significant }
