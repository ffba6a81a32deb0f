package bugs

import (
	"cmp"
	"context"
	"maps"
	"os"
	"slices"

	"github.com/lockstepdb/lockstep/sim/fleet"
)

// Trial says how hard each bug is looked for.
type Trial struct {
	Workers  int    // processes
	Profile  string // from plan.Profiles
	SeedsMax uint64 // lived in one hunt at most
	Starts   int    // hunts, each from seeds of its own; at least 1
	// Median ends each hunt as soon as it can't change the median of all, which takes a fraction of the time.
	Median bool
	// Classes: look also without each class of faults.
	Classes bool
	// Woven holds the bugs; nil: each is built by itself.
	Woven *Woven
	// Plans is a folder for the smallest plan that shows each bug; empty: none is looked for.
	Plans string
}

// startsApart is how far the first seeds of two hunts lie apart: beyond any that is lived.
const startsApart = 1_000_000

// Row is what came of one bug.
type Row struct {
	Name    string  `json:"name"`
	Title   string  `json:"title"`
	Seldom  bool    `json:"seldom,omitempty"`
	Catches []Catch `json:"catches"` // one for each start
	// Median: hunts ended when they could not change the median any more, and only the median counts.
	Median bool `json:"median,omitempty"`
	// Survives are the classes of faults without which it was not found, though several times the seeds were lived that it took with
	// them. Untold: the trial did not ask, or the bug takes too many seeds.
	Survives []Class `json:"survives"`
	Untold   bool    `json:"untold,omitempty"`
	// NoPlan is why no plan is kept that shows it, as of a bug that depends on more than the plan.
	NoPlan string `json:"no_plan,omitempty"`
	// Error is of a bug that does not build, or a worker that does not start.
	Error string `json:"error,omitempty"`
}

// Found says whether every hunt found the bug, or, where only the median counts, more than half of them.
func (r *Row) Found() bool {
	if r.Median {
		found := 0
		for _, c := range r.Catches {
			if c.Found {
				found++
			}
		}
		return 2*found > len(r.Catches)
	}
	return len(r.Catches) > 0 && !slices.ContainsFunc(r.Catches, func(c Catch) bool { return !c.Found })
}

// Seeds returns the least, the median and the most seeds that the hunts took. A hunt that found nothing counts with what it lived.
func (r *Row) Seeds() (least, median, most uint64) {
	all := make([]uint64, 0, len(r.Catches))
	for _, c := range r.Catches {
		all = append(all, c.Seeds)
	}
	if len(all) == 0 {
		return 0, 0, 0
	}
	slices.Sort(all)
	return all[0], all[len(all)/2], all[len(all)-1]
}

// Kinds returns the checks that found the bug, the most frequent first.
func (r *Row) Kinds() []string {
	times := map[string]int{}
	for _, c := range r.Catches {
		if c.Found {
			times[c.Kind]++
		}
	}
	return slices.SortedFunc(maps.Keys(times), func(a, b string) int {
		return cmp.Or(cmp.Compare(times[b], times[a]), cmp.Compare(a, b))
	})
}

// Run builds a bug and looks for it. Only the end of ctx is an error; anything else is told in the row.
func (t *Trial) Run(ctx context.Context, b Bug) (Row, error) {
	row := Row{Name: b.Name, Title: b.Title, Seldom: b.Seldom, Median: t.Median, Untold: true}
	err := t.run(ctx, b, &row)
	if ctx.Err() != nil {
		return row, ctx.Err()
	}
	if err != nil {
		row.Error = err.Error()
	}
	return row, nil
}

func (t *Trial) run(ctx context.Context, b Bug, row *Row) error {
	if t.Woven == nil {
		dir, err := os.MkdirTemp("", "lockstep-bug-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		alone := *t
		if alone.Woven, err = BuildMutants(ctx, []Bug{b}, dir); err != nil {
			return err
		}
		return alone.run(ctx, b, row)
	}
	v, err := t.Woven.Wake(ctx, &b)
	if err != nil {
		return err
	}
	h := Hunt{Binary: v.Binary, Env: v.Env, Workers: t.Workers, Profile: t.Profile, SeedsMax: t.SeedsMax, Twice: b.Twice}
	if row.Catches, err = t.hunts(ctx, h); err != nil {
		return err
	}
	first := max(0, slices.IndexFunc(row.Catches, func(c Catch) bool { return c.Found }))
	if err := t.keep(ctx, &b, v, &row.Catches[first]); err != nil {
		row.NoPlan = err.Error()
	}
	if _, median, _ := row.Seeds(); !t.Classes || !row.Found() || median > hiddenMedianMax {
		return nil
	}
	row.Untold = false
	return t.without(ctx, h, row)
}

// hunts runs a hunt from each start.
func (t *Trial) hunts(ctx context.Context, h Hunt) (catches []Catch, err error) {
	pool := fleet.NewPool(h.Workers, h.worker, lifeTimeMax)
	defer pool.Close()
	hunt := func(from, seeds uint64) (Catch, error) {
		h.From, h.SeedsMax = from, seeds
		return h.run(ctx, pool)
	}
	if t.Median {
		return t.inTurns(hunt)
	}
	for i := range uint64(t.Starts) {
		c, err := hunt(1+i*startsApart, t.SeedsMax)
		if err != nil {
			return nil, err
		}
		catches = append(catches, c)
	}
	return catches, nil
}

// inTurns gives each hunt one seed per worker in turn, until more than half have found the bug. So none takes many more seeds than the median.
func (t *Trial) inTurns(hunt func(from, seeds uint64) (Catch, error)) ([]Catch, error) {
	row := Row{Median: true, Catches: make([]Catch, t.Starts)}
	for done := uint64(0); done < t.SeedsMax && !row.Found(); done += uint64(t.Workers) {
		for i := range row.Catches {
			if row.Catches[i].Found {
				continue
			}
			c, err := hunt(1+uint64(i)*startsApart+done, min(uint64(t.Workers), t.SeedsMax-done))
			if err != nil {
				return nil, err
			}
			c.Seeds += done
			row.Catches[i] = c
		}
	}
	return row.Catches, nil
}

// How many seeds must pass before a bug counts as hidden: that many times the median, within bounds.
const (
	hiddenTimes    = 10
	hiddenSeedsMin = 50
	// hiddenMedianMax is beyond which a bug is not looked for without each class: that would take hours.
	hiddenMedianMax = 100
)

// without looks for the bug in plans that are free of a class of faults, one class after the other.
func (t *Trial) without(ctx context.Context, h Hunt, row *Row) error {
	_, median, _ := row.Seeds()
	h.From = 1
	h.SeedsMax = min(max(hiddenTimes*median, hiddenSeedsMin), t.SeedsMax)
	for _, class := range Classes() {
		h.Without = class
		c, err := h.Run(ctx)
		if err != nil {
			return err
		}
		if !c.Found {
			row.Survives = append(row.Survives, class)
		}
	}
	return nil
}
