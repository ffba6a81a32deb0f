package bench

import (
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// putLatencies is the latency of the puts of a run at a fixed rate. Puts that failed or were
// dropped count as load.Never, or a stall beyond the timeout would improve the figures.
type putLatencies struct {
	p50, p99, max time.Duration
	failed        int // operations of any kind that failed or were dropped
}

func putLatenciesOf(r *load.Result) putLatencies {
	puts := load.Result{Dropped: r.Dropped} // the kinds of dropped operations are not recorded
	for _, o := range r.Operations {
		if o.Kind == history.Put {
			puts.Operations = append(puts.Operations, o)
		}
	}
	l := putLatencies{failed: r.Count(history.Refused) + r.Count(history.Unknown) + r.Dropped}
	if len(puts.Operations) > 0 || puts.Dropped > 0 {
		l.p50, l.p99, l.max = puts.Waited(.5), puts.Waited(.99), puts.Waited(1)
	}
	return l
}

// formatLatency formats a latency in nanoseconds that may be load.Never, or a median with it.
func formatLatency(nanos float64) string {
	if nanos > float64(load.LengthMax) {
		return "unbounded"
	}
	return human.Span(time.Duration(nanos))
}
