// Package load has clients use a store, and measures how long they wait.
//
// Begin with Run. With a Schedule the model is open: operations begin when they are due, whether or not earlier ones have been
// answered, as they do where many people use a store who do not know of each other. Latency counts from the moment at which an operation
// was due, so that a store that stalls is charged for all who waited; the time from the actual sending is kept apart. Without a
// Schedule the model is closed: a number of workers each begin an operation when their last one has ended. That finds the
// highest throughput, and hides stalls, because no client asks while none is answered (Tene's "coordinated omission"; Schroeder et al.,
// "Open Versus Closed: A Cautionary Tale", NSDI 2006).
package load

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/harness/store"
)

const (
	// InFlightMax is the highest bound on iterations under way.
	InFlightMax = 100_000
	// LengthMax bounds a run: each second of it is kept.
	LengthMax = time.Hour
	// napMax is the longest time that Options.Nap sleeps: nothing interrupts it.
	napMax = 2 * time.Millisecond
	// progressEvery is how often Options.Progress is told.
	progressEvery = 500 * time.Millisecond
)

// Answer is what a client learned of an operation.
type Answer = store.Answer

// Client carries out operations for any number of goroutines. It bounds the time that each may take.
type Client interface {
	Do(ctx context.Context, o *workload.Operation) Answer
}

// Options of Run.
type Options struct {
	// Clients are shared evenly among workers.
	Clients  []Client
	Workload *workload.Workload
	Seed     uint64
	// Warmup is how long the run continues before anything counts.
	Warmup time.Duration

	// Schedule makes the model open; nil: closed. Up to InFlight iterations are under way, and those beyond it are dropped.
	Schedule *Schedule
	InFlight int
	// Nap waits for the next iteration when that is due soon; nil: timers do, as in simulated time.
	Nap func(time.Duration)

	// Workers and For, the length without the warm-up, are those of the closed model.
	Workers int
	For     time.Duration

	// Progress is told now and then how it goes, by one goroutine. It may be nil.
	Progress func(Progress)
}

// Progress is how a run goes.
type Progress struct {
	After   time.Duration // since the start, the warm-up included
	Of      time.Duration
	Rate    int // operations that were done in the last full second
	Failed  int // of all
	Dropped int
}

// Length is how long clients begin operations, the warm-up included.
func (o *Options) Length() time.Duration {
	if o.Schedule != nil {
		return o.Schedule.Length()
	}
	return o.Warmup + o.For
}

func (o *Options) check() error {
	switch {
	case len(o.Clients) == 0 || o.Workload == nil:
		return errors.New("load: no client or no workload")
	case o.Schedule != nil && (o.InFlight < 1 || o.InFlight > InFlightMax):
		return fmt.Errorf("%d operations in flight are not from 1 to %d", o.InFlight, InFlightMax)
	case o.Schedule == nil && (o.Workers < 1 || o.Workers > InFlightMax):
		return fmt.Errorf("%d workers are not from 1 to %d", o.Workers, InFlightMax)
	case o.Warmup < 0 || o.Length() <= o.Warmup:
		return fmt.Errorf("a run of %v has nothing left after a warm-up of %v", o.Length(), o.Warmup)
	case o.Length() > LengthMax:
		return fmt.Errorf("a run of %v is longer than %v", o.Length(), LengthMax)
	}
	return nil
}

// Run has the clients work until the load is over and everything under way was answered. When ctx ends it is cut short, and what was
// measured is returned with the context's error.
func Run(ctx context.Context, o Options) (*Result, error) {
	if err := o.check(); err != nil {
		return nil, err
	}
	r := &runner{o: o, start: time.Now()}
	r.tally = newTally(o.Warmup, o.Length())
	told, stop := context.WithCancel(context.Background())
	r.telling.Go(func() { r.tell(told) })
	if o.Schedule != nil {
		r.open(ctx)
	} else {
		r.closed(ctx)
	}
	stop()
	r.telling.Wait()
	return r.tally.result(), ctx.Err()
}
