package bench

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

// failing takes its time, and fails some of each hundred operations.
type failing struct {
	took  time.Duration
	of100 int64
	asked atomic.Int64
}

func (f *failing) Do(context.Context, *workload.Operation) load.Answer {
	time.Sleep(f.took)
	if f.asked.Add(1)%100 < f.of100 {
		return load.Answer{Outcome: history.Refused, Err: errors.New("no leader")}
	}
	return load.Answer{Outcome: history.Done}
}

// measured is what 100 operations a second for ten seconds find, of which so many may be under way.
func measured(t *testing.T, f *failing, inFlight int) (r *bench.Result) {
	synctest.Test(t, func(t *testing.T) {
		w, err := workload.New(workload.Options{Mix: "put", Keys: 100, KeyBytes: 32, ValueBytes: 64})
		require.NoError(t, err)
		schedule, err := load.NewSchedule([]load.Stage{{From: 100, To: 100, For: 10 * time.Second}}, load.Even, 1, 1)
		require.NoError(t, err)
		found, err := load.Run(t.Context(), load.Options{Clients: []load.Client{f}, Workload: w, Schedule: schedule, InFlight: inFlight})
		require.NoError(t, err)
		r = &bench.Result{Result: found}
	})
	return r
}

// What fails or is dropped took longer than any bound: a store that does next to nothing can't be fast.
func TestThresholds(t *testing.T) {
	ms := time.Millisecond
	for _, c := range []struct {
		store    *failing
		inFlight int
		bounds   Thresholds
		want     string
	}{
		{&failing{took: 10 * ms}, 100, Thresholds{P99Max: 20 * ms, ThroughputMin: 99}, ""},
		{&failing{took: 10 * ms}, 100, Thresholds{P99Max: 9 * ms}, "p99 was 10ms, above 9ms"},
		{&failing{took: 10 * ms, of100: 1}, 100, Thresholds{P99Max: 20 * ms}, ""},
		{&failing{took: 10 * ms, of100: 91}, 100, Thresholds{P99Max: 20 * ms}, "p99 was above 20ms: of the operations that were due 910 failed and 0 were dropped"},
		{&failing{took: 95 * ms}, 1, Thresholds{P99Max: time.Hour}, "and 900 were dropped"},
		{&failing{took: 10 * ms, of100: 100}, 100, Thresholds{P99Max: 20 * ms}, "nothing was done"},
		{&failing{took: 10 * ms, of100: 100}, 100, Thresholds{}, "nothing was done"},
		{&failing{took: 10 * ms}, 100, Thresholds{ThroughputMin: 200}, "operations/s were done, below 200"},
	} {
		missed := c.bounds.missed(measured(t, c.store, c.inFlight))
		if c.want == "" {
			require.Empty(t, missed)
		}
		require.Contains(t, missed, c.want)
	}
}

func TestTheRateOfASweep(t *testing.T) {
	bound := Thresholds{ThroughputMin: 500}
	require.Empty(t, bound.low(bench.Found{Rate: 500}))
	require.Contains(t, bound.low(bench.Found{Rate: 499, AtLeast: true}), "499/s, below 500")
	require.Contains(t, (&Thresholds{}).low(bench.Found{}), "no rate was found", "also without a bound")
}

// In the open model all stores do as many operations: one that is slower, or that does not keep up, shows in how long clients wait.
func TestSlower(t *testing.T) {
	const ms = time.Millisecond
	standing := func(name string, took time.Duration, of100 int64, inFlight int) bench.Summary {
		s := bench.Summary{Name: name}
		for i := range bench.RoundsMin {
			s.Runs = append(s.Runs, measured(t, &failing{took: took + time.Duration(i)*ms/10, of100: of100}, inFlight))
		}
		return s
	}
	open := bench.Model{}.Rate(100)
	bound := Thresholds{SlowerMax: .5}
	first := standing("first", 10*ms, 0, 100)
	for _, c := range []struct {
		other bench.Summary
		want  string
	}{
		{standing("alike", 11*ms, 0, 100), ""},
		{standing("faster", 2*ms, 0, 100), ""},
		{standing("slow", 20*ms, 0, 100), "p99 of slow was 20.3ms, that of first 10.3ms"},
		{standing("broken", 1*ms, 10, 100), "p99 of broken was above any bound, with what failed or was dropped, that of first 10.3ms"},
		{standing("full", 95*ms, 0, 5), "p99 of full was above any bound"},
	} {
		got := bound.slower(&open, []bench.Summary{first, c.other})
		require.Equal(t, c.want == "", got == "", got)
		require.Contains(t, got, c.want)
	}
	all := []bench.Summary{first, standing("half", 95*ms, 0, 5)}
	require.Contains(t, bound.slower(&bench.Model{}, all), "half did 50% fewer operations than first", "the closed model goes by the throughput")
	require.Empty(t, (&Thresholds{}).slower(&open, all))
}
