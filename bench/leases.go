package bench

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// leasedKeys is where the numbers of keys begin that have a lease.
const leasedKeys = 1 << 41

// expiryRest is how long after their TTL all leases must have ended.
const expiryRest = 5 * time.Second

// Leased is what live leases cost others, and their end.
type Leased struct {
	// Alone and Beside are operations a second before and after there were leases, and while they were renewed.
	Alone, Beside []float64
	// Lost is how many leases ended although they were renewed.
	Lost int
	// Rate is at how many operations a second Expiry was measured: how long those took that ended while the leases did.
	Rate   float64
	Expiry load.Latencies
	// BeforeExpiry is how long they took at that rate before the first lease ended.
	BeforeExpiry load.Latencies
}

// Leases measures a closed model so many rounds long before there are leases, while they are renewed, and after they expired together, which it measures
// by half of the rate.
func (s *Subject) Leases(ctx context.Context, m Model, leases int, ttl time.Duration, rounds int, granted func(int), progress func(what string, p load.Progress)) (l Leased, err error) {
	h, ok := s.opened[0].(driver.Holder)
	if !ok {
		return l, fmt.Errorf("%s: %s has no leases", s.Name, s.Driver.Name)
	}
	writer := s.workload.Writer(0)
	keys := make([][]byte, leases)
	for i := range keys {
		keys[i] = slices.Clone(writer.Write(workload.Step{Kind: history.Get, Key: leasedKeys + uint64(i)}).Key)
	}
	measure := func(what string, to *[]float64) error {
		for range rounds {
			r, err := s.Run(ctx, m, func(p load.Progress) { progress(what, p) })
			if err != nil {
				return err
			}
			*to = append(*to, r.Rate())
		}
		return nil
	}
	// An earlier release keeps a history from its first lease on. The rounds without leases must
	// pay for that, too.
	first, drop := context.WithCancel(ctx)
	_, err = h.Hold(first, ttl, keys[:min(1, leases)], func(int) {})
	drop()
	if err != nil {
		return l, fmt.Errorf("%s: %w", s.Name, err)
	}
	if err := measure("without leases", &l.Alone); err != nil {
		return l, err
	}
	holding, release := context.WithCancel(ctx)
	defer release()
	lost, err := h.Hold(holding, ttl, keys, granted)
	if err != nil {
		return l, fmt.Errorf("%s: %w", s.Name, err)
	}
	if err := measure("with leases", &l.Beside); err != nil {
		return l, err
	}
	l.Lost = lost()
	release()
	for _, one := range l.Alone {
		l.Rate += one / float64(2*len(l.Alone))
	}
	ending := m
	ending.For, ending.Warmup = ttl+expiryRest, 0
	ending = ending.Rate(l.Rate)
	r, err := s.Run(ctx, ending, func(p load.Progress) { progress("leases expire", p) })
	if err != nil {
		return l, err
	}
	for i := range r.Seconds {
		switch {
		case i < int(ttl.Seconds()*2/3): // each was renewed within the last third of its TTL
			l.BeforeExpiry.Merge(r.Seconds[i].Latencies)
		case i <= int(ttl.Seconds()) || r.Seconds[i].Latencies.Quantile(.99) > l.Expiry.Quantile(.99):
			// Later seconds count against a store that is still busy. Calm ones would dilute the tail.
			l.Expiry.Merge(r.Seconds[i].Latencies)
		}
	}
	return l, measure("without leases again", &l.Alone)
}
