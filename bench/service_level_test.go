package bench

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

func TestASweep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := subjectIn(t, &memoryClient{keys: map[string]string{}, slow: 20 * time.Millisecond}, "put", nil)
		m := Model{For: time.Second, InFlight: 10, Arrivals: load.Even}
		f, err := Sweep(t.Context(), s, m, 100, Level{P99: 50 * time.Millisecond}, nil, nil)
		require.NoError(t, err)
		require.InEpsilon(t, 500, f.Rate, .06, "ten at once, of 20 ms each")
		require.False(t, f.AtLeast, "it was the store that had too many under way")
		tried := map[float64]int{}
		for _, one := range f.Steps {
			tried[one.Rate]++
			require.GreaterOrEqual(t, one.Result.Ended()+one.Result.Dropped, sweepOperationsMin-1, "too few for a p99")
			if one.Standard != Held {
				require.Contains(t, one.Why, "dropped")
			}
		}
		require.Equal(t, 1, tried[400])
		require.Equal(t, 2, tried[800], "a rate that is too much is tried again")
	})
}

// hiccupClient stalls once.
type hiccupClient struct {
	*memoryClient
	from, to time.Time
}

func (h *hiccupClient) Do(ctx context.Context, o *workload.Operation) load.Answer {
	if now := time.Now(); now.After(h.from) {
		time.Sleep(h.to.Sub(now))
	}
	return h.memoryClient.Do(ctx, o)
}

// A single stall in one run does not make the sweep reject that rate.
func TestASweepTriesAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := subjectIn(t, &memoryClient{keys: map[string]string{}, slow: 20 * time.Millisecond}, "put", nil)
		s.clients = []load.Client{
			&hiccupClient{
				&memoryClient{keys: map[string]string{}, slow: 20 * time.Millisecond}, time.Now().Add(time.Second),
				time.Now().Add(2 * time.Second),
			},
		}
		f, err := Sweep(t.Context(), s, Model{For: 4 * time.Second, InFlight: 10, Arrivals: load.Even}, 400,
			Level{P99: 50 * time.Millisecond}, nil, nil)
		require.NoError(t, err)
		require.Equal(t, Missed, f.Steps[0].Standard)
		require.InEpsilon(t, 500, f.Rate, .06)
	})
}

// stallingClient responds immediately, except for a stall in the last half second of every two.
type stallingClient struct{ began time.Time }

func (s stallingClient) Do(context.Context, *workload.Operation) load.Answer {
	time.Sleep(time.Millisecond)
	if at := time.Since(s.began) % (2 * time.Second); at >= 1500*time.Millisecond {
		time.Sleep(2*time.Second - at)
	}
	return load.Answer{Outcome: history.Done, Found: true}
}

// A write that follows a read is not due while the read waits. Measured by its writes alone, a
// store that stalls for a quarter of the time would meet the level.
func TestTheSlowestKindIsJudged(t *testing.T) {
	for _, mix := range []string{"f", "mixed", "a", "put"} {
		synctest.Test(t, func(t *testing.T) {
			s := subjectIn(t, nil, mix, nil)
			s.clients = []load.Client{stallingClient{time.Now()}}
			r, err := s.Run(t.Context(), Model{For: 10 * time.Second, InFlight: 1000, Arrivals: load.Even}.Rate(200),
				nil)
			require.NoError(t, err)
			if mix == "f" {
				writes, _ := r.Of(history.Put)
				require.Less(t, writes.Quantile(.98), 10*time.Millisecond)
			}
			j := Level{P99: 100 * time.Millisecond}.Judge(r)
			require.Equal(t, Missed, j.Standard, mix)
			require.Greater(t, j.Latencies.Quantile(.99), 450*time.Millisecond)
		})
	}
}

// A missed level is undecided only if the generator's own lag caused it, and not if a slow store
// kept the generator busy.
func TestALateGenerator(t *testing.T) {
	judge := func(t *testing.T, slow time.Duration, inFlight int, l Level) (j Judgement) {
		synctest.Test(t, func(t *testing.T) {
			s := subjectIn(t, &memoryClient{keys: map[string]string{}, slow: slow}, "put", nil)
			s.Nap = func(d time.Duration) { time.Sleep(d + 60*time.Millisecond) }
			r, err := s.Run(t.Context(), Model{For: 4 * time.Second, InFlight: inFlight, Arrivals: load.Even}.Rate(500),
				nil)
			require.NoError(t, err)
			j = l.Judge(r)
		})
		return j
	}
	const ms = time.Millisecond
	late := judge(t, 10*ms, 1000, Level{P99: 50 * ms})
	require.Equal(t, Undecided, late.Standard)
	require.Contains(t, late.Why, "ms, but 10ms from the sending: the generator was late")
	require.Equal(t, Held, judge(t, 10*ms, 1000, Level{P99: 100 * ms}).Standard,
		"the level is held in spite of the generator")
	require.Equal(t, Missed, judge(t, 60*ms, 1000, Level{P99: 50 * ms}).Standard, "the store alone is too slow")
	require.Equal(t, Undecided, judge(t, 10*ms, 15, Level{P99: 50 * ms}).Standard,
		"dropped, because the generator begins many at once")
}
