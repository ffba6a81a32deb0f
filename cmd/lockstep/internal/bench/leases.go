package bench

import (
	"context"
	"errors"
	"fmt"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/statistics"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
)

// leaseResult is the result of `bench leases` for one store.
type leaseResult struct {
	Store string `json:"store"`
	// Alone and WithLeases are the puts per second of each round: without leases, and while the
	// leases were being renewed.
	Alone      []float64 `json:"puts_alone"`
	WithLeases []float64 `json:"puts_with_leases"`
	Lost       int       `json:"lost"`
	// Rate is the puts per second at which the put latencies below were measured. ExpiryP50 and
	// ExpiryP99 are latency percentiles of the puts made while the leases were expiring, and
	// BeforeP99 of the puts made before that.
	Rate      float64       `json:"rate"`
	ExpiryP50 time.Duration `json:"expiry_p50_ns"`
	ExpiryP99 time.Duration `json:"expiry_p99_ns"`
	BeforeP99 time.Duration `json:"before_expiry_p99_ns"`
}

// runLeases measures how much renewing leases, and their expiry, slow down other writes.
func runLeases(ctx context.Context, s settings) error {
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		var all []leaseResult
		var aborted error
		for _, subject := range n.subjects {
			l, err := n.measureLeases(ctx, subject)
			if len(l.Beside) > 0 {
				all = append(all, leaseResult{
					subject.Name, l.Alone, l.Beside, l.Lost, l.Rate, l.Expiry.Quantile(.5), l.Expiry.Quantile(.99),
					l.BeforeExpiry.Quantile(.99),
				})
			}
			if aborted = n.abortError(ctx, err); aborted != nil {
				break
			}
		}
		return errors.Join(aborted, n.reportResults(jsonResults{Leases: all}, aborted,
			func() { n.printLeaseResults(all) }))
	})
}

func (n *testbed) measureLeases(ctx context.Context, subject *bench.Subject) (bench.Leased, error) {
	granted := func(done int) {
		n.line.Show(subject.Name+"grant", fmt.Sprintf("%s %s: %s of %s leases granted",
			progress.Bar(float64(done), float64(n.Leases)), subject.Name, human.Thousands(done),
			human.Thousands(n.Leases)))
	}
	return subject.Leases(ctx, n.Model, n.Leases, n.TTL, n.Repeat, granted, func(what string, p load.Progress) {
		n.showProgress(subject.Name+", "+what, p)
	})
}

func (n *testbed) printLeaseResults(all []leaseResult) {
	fmt.Fprintf(n.Out, "%s leases of %v, each with a key and renewed every %v; puts per second by %d workers\n\n",
		human.Thousands(n.Leases), n.TTL, (n.TTL / 3).Round(time.Millisecond), n.Model.Workers)
	t := n.newTable(tabwriter.AlignRight)
	fmt.Fprintln(t, "\tputs/s alone\twith leases\t\tleases lost\ta put while all expire\tp99\tp99 before\tat puts/s\t")
	for _, l := range all {
		alone, beside := statistics.Median(l.Alone), statistics.Median(l.WithLeases)
		fmt.Fprintf(t, "%s\t%s\t%s\t%.2f×\t%s\t%s\t%s\t%s\t%s\t\n", l.Store, human.Thousands(int(alone)),
			human.Thousands(int(beside)), beside/alone, human.Thousands(l.Lost), human.Span(l.ExpiryP50),
			human.Span(l.ExpiryP99), human.Span(l.BeforeP99), human.Thousands(int(l.Rate)))
	}
	t.Flush()
}
