package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/bench/machine"
	"github.com/lockstepdb/lockstep/bench/statistics"
	"github.com/lockstepdb/lockstep/bench/usage"
	"github.com/lockstepdb/lockstep/internal/harness/launch"
)

// rateResult is the output of the command "rate".
type rateResult struct {
	Machine machine.Machine  `json:"machine"`
	Workers int              `json:"workers"`
	Stores  []*measuredStore `json:"stores"`
	Ratio   float64          `json:"ratio"` // Lockstep's median divided by etcd's
	P       float64          `json:"p"`
	Seconds float64          `json:"seconds"`
}

// measuredStore is a store with its own API server, and its measurements, one per round. The CPU
// times are empty if the operating system does not report them.
type measuredStore struct {
	Store     string    `json:"store"`
	Rates     []float64 `json:"objects_per_second"`
	StoreCPU  []float64 `json:"store_cpu_us_per_object,omitempty"`
	ServerCPU []float64 `json:"apiserver_cpu_us_per_object,omitempty"`

	cluster *launch.Cluster
	api     *apiServer
	created atomic.Int64
}

// runRate implements the command "rate".
func runRate(ctx context.Context, o options) (_ result, err error) {
	out := &rateResult{Workers: o.workers, Stores: []*measuredStore{{Store: lockstep}, {Store: etcd}}}
	if out.Machine, err = machine.Describe(o.dir); err != nil {
		return nil, err
	}
	for _, s := range out.Stores {
		o.store = s.Store
		if s.cluster, err = startCluster(ctx, o); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, s.cluster.Kill()) }()
		if s.api, err = startAPIServer(ctx, o, s.cluster.Addresses("http://")); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, s.api.Kill()) }()
		if _, err := s.createObjects(ctx, o); err != nil { // warm-up
			return nil, err
		}
	}
	for turn := range o.rounds {
		for i := range out.Stores {
			s := out.Stores[(turn+i)%len(out.Stores)] // alternate which store runs first
			if err := s.measure(ctx, o); err != nil {
				return nil, err
			}
			logProgress("turn %d of %d: %s, %.0f objects/s", turn+1, o.rounds, s.Store, s.Rates[turn])
		}
	}
	ours, theirs := out.Stores[0].Rates, out.Stores[1].Rates
	out.Ratio, out.P = statistics.Median(ours)/statistics.Median(theirs), statistics.MannWhitney(ours, theirs)
	out.Seconds = time.Since(startTime).Seconds()
	return out, nil
}

func (s *measuredStore) measure(ctx context.Context, o options) error {
	store, server, start := cpuTimer(s.cluster.Processes()...), cpuTimer(s.api.Process.PID), time.Now()
	count, err := s.createObjects(ctx, o)
	if err != nil {
		return err
	}
	s.Rates = append(s.Rates, float64(count)/time.Since(start).Seconds())
	storeCPU, storeKnown := store()
	if serverCPU, known := server(); known && storeKnown {
		s.StoreCPU = append(s.StoreCPU, float64(storeCPU.Microseconds())/float64(count))
		s.ServerCPU = append(s.ServerCPU, float64(serverCPU.Microseconds())/float64(count))
	}
	return nil
}

// cpuTimer returns a function that reports the CPU time that the processes have used since this
// call.
func cpuTimer(pids ...int) func() (used time.Duration, known bool) {
	before, errBefore := usage.Of(pids...)
	return func() (time.Duration, bool) {
		after, err := usage.Of(pids...)
		return after.CPU - before.CPU, errBefore == nil && err == nil
	}
}

// createObjects runs one round of a closed model in which the workers create ConfigMaps. Any
// failure stops the measurement.
func (s *measuredStore) createObjects(ctx context.Context, o options) (count int64, err error) {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	before, end := s.created.Load(), time.Now().Add(o.duration)
	var writers sync.WaitGroup
	for range o.workers {
		writers.Go(func() {
			for more := true; more; more = ctx.Err() == nil && time.Now().Before(end) {
				object := configMaps.object(fmt.Sprint("object-", s.created.Add(1)), 0, randomValue(valueBytes))
				if err := s.api.call(ctx, http.MethodPost, configMaps.path(), object, nil); err != nil {
					stop(fmt.Errorf("create on %s: %w", s.Store, err))
				}
			}
		})
	}
	writers.Wait()
	return s.created.Load() - before, context.Cause(ctx)
}

// passed is always true, because this measurement has no threshold.
func (*rateResult) passed() bool { return true }

func (r *rateResult) String() string {
	var b strings.Builder
	for _, s := range r.Stores {
		fmt.Fprintf(&b, "%-9s %6.0f objects/s ±%2.0f%%",
			s.Store, statistics.Median(s.Rates), 100*statistics.Spread(s.Rates))
		if len(s.StoreCPU) > 0 {
			fmt.Fprintf(&b, "   CPU for each: %4.0f µs in the store, %4.0f µs in kube-apiserver",
				statistics.Median(s.StoreCPU), statistics.Median(s.ServerCPU))
		}
		b.WriteByte('\n')
	}
	fmt.Fprintf(&b, "%.2f times etcd (p = %.3f); %d writers, %d CPUs, load %.1f before; took %.0f s\n",
		r.Ratio, r.P, r.Workers, r.Machine.Processors, r.Machine.Load, r.Seconds)
	return b.String()
}
