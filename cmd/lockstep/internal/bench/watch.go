package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/statistics"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/progress"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// watched is what was measured of a store's watches.
type watched struct {
	Store string `json:"store"`
	// Alone and Beside are writes a second without watchers, and beside those of other keys.
	Alone  []float64 `json:"puts_alone"`
	Beside []float64 `json:"puts_with_watchers"`
	// Rate is at how many writes a second the delays of a watcher were measured.
	Rate     float64       `json:"rate"`
	DelayP50 time.Duration `json:"delay_p50_ns"`
	DelayP99 time.Duration `json:"delay_p99_ns"`
	// Spreads are the times until all watchers of a key had a write.
	Spreads []time.Duration `json:"spreads_ns"`
}

// Watch measures how soon watchers get changes, and what they cost others.
func Watch(ctx context.Context, s Settings) error {
	return s.within(ctx, func(ctx context.Context, n *session) error {
		var all []watched
		var cut error
		for _, one := range n.subjects {
			w, err := n.watch(ctx, one)
			if len(w.Alone) > 0 {
				all = append(all, w)
			}
			if cut = n.ended(ctx, err); cut != nil {
				break
			}
		}
		return errors.Join(cut, n.found(findings{Watches: all}, cut, func() { n.printWatched(all) }))
	})
}

func (n *session) watch(ctx context.Context, one *bench.Subject) (w watched, err error) {
	w.Store = one.Name
	w.Alone, w.Beside, err = one.Beside(ctx, n.Model, n.Others, n.Repeat, func(round int, p load.Progress) {
		n.show(fmt.Sprintf("%s, round %d of %d", one.Name, round+1, n.Repeat), p)
	})
	if err != nil {
		return w, err
	}
	w.Rate = statistics.Median(w.Alone) / 2
	delays, err := one.Delays(ctx, n.Model.Rate(w.Rate), func(p load.Progress) { n.show(one.Name+", delay of a watcher", p) })
	if err != nil {
		return w, err
	}
	w.DelayP50, w.DelayP99 = delays.Quantile(.5), delays.Quantile(.99)
	n.line.Show(one.Name+"spread", fmt.Sprintf("%s %s, a write to %s watchers", progress.Bar(0, 1), one.Name, human.Thousands(n.Watchers)))
	w.Spreads, err = one.Spreads(ctx, n.Watchers, spreads)
	return w, err
}

// spreads is how many writes all watchers of a key get.
const spreads = 20

func (n *session) printWatched(all []watched) {
	fmt.Fprintf(n.Out, "from a write's acknowledgement until watchers have it; puts per second by %d workers alone, and with %s watchers of other keys\n\n",
		n.Model.Workers, human.Thousands(n.Others))
	t := n.table(tabwriter.AlignRight)
	fmt.Fprintf(t, "\tone watcher\tp99\tat puts/s\tlast of %s\tworst\tputs/s alone\twith watchers\t\t\n", human.Thousands(n.Watchers))
	for _, w := range all {
		fmt.Fprintf(t, "%s\t", w.Store)
		if w.Rate == 0 || len(w.Spreads) == 0 {
			fmt.Fprint(t, "\t\t\t\t\t")
		} else {
			var times []float64
			for _, one := range w.Spreads {
				times = append(times, float64(one))
			}
			fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\t", human.Span(w.DelayP50), human.Span(w.DelayP99), human.Thousands(int(w.Rate)),
				human.Span(time.Duration(statistics.Median(times))), human.Span(slices.Max(w.Spreads)))
		}
		alone, beside := statistics.Median(w.Alone), statistics.Median(w.Beside)
		fmt.Fprintf(t, "%s\t%s\t%.2f×\t\n", human.Thousands(int(alone)), human.Thousands(int(beside)), beside/alone)
	}
	t.Flush()
}
