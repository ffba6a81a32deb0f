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
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
)

// watchResult is the result of `bench watch` for one store.
type watchResult struct {
	Store string `json:"store"`
	// Alone and WithWatchers are the puts per second of each round: without watchers, and with
	// watchers of other keys.
	Alone        []float64 `json:"puts_alone"`
	WithWatchers []float64 `json:"puts_with_watchers"`
	// Rate is the puts per second at which DelayP50 and DelayP99 were measured. The delay is the
	// time from a write's acknowledgement until a watcher receives the event.
	Rate     float64       `json:"rate"`
	DelayP50 time.Duration `json:"delay_p50_ns"`
	DelayP99 time.Duration `json:"delay_p99_ns"`
	// FanOutTimes has, for each write, the time until all watchers of the key had received it.
	FanOutTimes []time.Duration `json:"spreads_ns"`
}

// runWatch measures how soon watchers receive changes, and how much watchers slow down writes.
func runWatch(ctx context.Context, s settings) error {
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		var all []watchResult
		var aborted error
		for _, subject := range n.subjects {
			w, err := n.measureWatches(ctx, subject)
			if len(w.Alone) > 0 {
				all = append(all, w)
			}
			if aborted = n.abortError(ctx, err); aborted != nil {
				break
			}
		}
		return errors.Join(aborted, n.reportResults(jsonResults{Watches: all}, aborted,
			func() { n.printWatchResults(all) }))
	})
}

func (n *testbed) measureWatches(ctx context.Context, subject *bench.Subject) (w watchResult, err error) {
	w.Store = subject.Name
	w.Alone, w.WithWatchers, err = subject.Beside(ctx, n.Model, n.Others, n.Repeat, func(round int, p load.Progress) {
		n.showProgress(fmt.Sprintf("%s, round %d of %d", subject.Name, round+1, n.Repeat), p)
	})
	if err != nil {
		return w, err
	}
	w.Rate = statistics.Median(w.Alone) / 2
	delays, err := subject.Delays(ctx, n.Model.Rate(w.Rate), func(p load.Progress) {
		n.showProgress(subject.Name+", delay of a watcher", p)
	})
	if err != nil {
		return w, err
	}
	w.DelayP50, w.DelayP99 = delays.Quantile(.5), delays.Quantile(.99)
	n.line.Show(subject.Name+"spread", fmt.Sprintf("%s %s, a write to %s watchers",
		progress.Bar(0, 1), subject.Name, human.Thousands(n.Watchers)))
	w.FanOutTimes, err = subject.Spreads(ctx, n.Watchers, fanOutWrites)
	return w, err
}

// fanOutWrites is the number of writes whose fan-out to all watchers is timed.
const fanOutWrites = 20

func (n *testbed) printWatchResults(all []watchResult) {
	fmt.Fprintf(n.Out, "from a write's acknowledgement until watchers have it; puts per second by %d workers alone, "+
		"and with %s watchers of other keys\n\n",
		n.Model.Workers, human.Thousands(n.Others))
	t := n.newTable(tabwriter.AlignRight)
	fmt.Fprintf(t, "\tone watcher\tp99\tat puts/s\tlast of %s\tworst\tputs/s alone\twith watchers\t\t\n",
		human.Thousands(n.Watchers))
	for _, w := range all {
		fmt.Fprintf(t, "%s\t", w.Store)
		if w.Rate == 0 || len(w.FanOutTimes) == 0 {
			fmt.Fprint(t, "\t\t\t\t\t")
		} else {
			var times []float64
			for _, took := range w.FanOutTimes {
				times = append(times, float64(took))
			}
			fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\t", human.Span(w.DelayP50), human.Span(w.DelayP99),
				human.Thousands(int(w.Rate)), human.Span(time.Duration(statistics.Median(times))),
				human.Span(slices.Max(w.FanOutTimes)))
		}
		alone, beside := statistics.Median(w.Alone), statistics.Median(w.WithWatchers)
		fmt.Fprintf(t, "%s\t%s\t%.2f×\t\n", human.Thousands(int(alone)), human.Thousands(int(beside)), beside/alone)
	}
	t.Flush()
}
