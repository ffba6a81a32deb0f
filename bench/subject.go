package bench

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	// preloadWorkers write the keys that are there before a run.
	preloadWorkers = 256
	// preloadTries is how often a key is tried, preloadPause how long a worker waits in between.
	preloadTries = 20
	preloadPause = 100 * time.Millisecond
	// answerPause is how long a store that does not answer yet is left alone.
	answerPause = 50 * time.Millisecond
	// preloadClients is the number of the first of them in a history. Those of the load begin at 1.
	preloadClients = load.InFlightMax + 1
)

// Options of Connect.
type Options struct {
	Name   string
	Driver *driver.Driver
	Store  Store
	// Connections are shared by all that is under way.
	Connections int
	// Timeout bounds each operation.
	Timeout  time.Duration
	Workload workload.Options
	// Beside are subjects that are measured with this one, with the same workload. All are asked for the same, but no two write the same
	// value, and those of one store share its keys.
	Beside []*Subject
	// Nap is load.Nap, where time is real.
	Nap func(time.Duration)
	// Recorder gets every operation, for a check of the history. It may be nil.
	Recorder *linearizability.Recorder
}

// Subject is a store with a way to use it.
type Subject struct {
	Options
	workload *workload.Workload
	opened   []driver.Client
	clients  []load.Client
}

// Connect connects to a store, and waits until it answers.
func Connect(ctx context.Context, o Options) (*Subject, error) {
	w, err := o.load()
	if err != nil {
		return nil, err
	}
	s := &Subject{Options: o, workload: w}
	if s.opened, err = o.Driver.Open(o.Store.Addresses(), o.Connections, o.Timeout); err != nil {
		return nil, fmt.Errorf("%s: %w", o.Name, err)
	}
	for _, c := range s.opened {
		if o.Recorder != nil {
			s.clients = append(s.clients, tap{c, o.Recorder})
		} else {
			s.clients = append(s.clients, c)
		}
	}
	if err := s.awaitAnswer(ctx); err != nil {
		return nil, errors.Join(fmt.Errorf("%s: %w", o.Name, err), s.Close())
	}
	return s, nil
}

// load is what clients ask for.
func (o *Options) load() (*workload.Workload, error) {
	for _, s := range o.Beside {
		if s.Store == o.Store {
			return s.workload, nil
		}
	}
	if len(o.Beside) > 0 {
		return o.Beside[0].workload.Another(), nil
	}
	return workload.New(o.Workload)
}

// awaitAnswer has every connection read something.
func (s *Subject) awaitAnswer(ctx context.Context) error {
	o := s.workload.Writer(0).Write(workload.Step{Kind: history.Get})
	for _, c := range s.opened {
		for a := c.Do(ctx, &o); a.Outcome != history.Done; a = c.Do(ctx, &o) {
			if !wait.For(ctx, answerPause) {
				return fmt.Errorf("it does not answer: %w", errors.Join(a.Err, ctx.Err()))
			}
		}
	}
	return nil
}

// Close ends the connections.
func (s *Subject) Close() error { return driver.Close(s.opened) }

// Steps is how many operations an iteration of the workload has on average.
func (s *Subject) Steps() float64 { return s.workload.Mix().Steps() }

// Preload writes the keys that the workload takes for granted. Subjects of one store need it once.
func (s *Subject) Preload(ctx context.Context, progress func(done, of int)) error {
	keys := s.Workload.Keys
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var next, done atomic.Int64
	var writing sync.WaitGroup
	for i := range min(preloadWorkers, keys) {
		source, writer := s.workload.Source(0, i), s.workload.Writer(int32(preloadClients+i))
		client := s.clients[i%len(s.clients)]
		writing.Go(func() {
			for key := next.Add(1) - 1; key < int64(keys) && ctx.Err() == nil; key = next.Add(1) - 1 {
				o := writer.Write(source.Put(uint64(key)))
				if err := write(ctx, client, &o); err != nil {
					cancel(fmt.Errorf("%s: the keys could not be written: %w", s.Name, err))
				}
				done.Add(1)
			}
		})
	}
	told := make(chan struct{})
	go func() {
		defer close(told)
		tellPreload(ctx, &done, keys, progress)
	}()
	writing.Wait()
	err := context.Cause(ctx)
	cancel(nil)
	<-told
	return err
}

func tellPreload(ctx context.Context, done *atomic.Int64, of int, progress func(done, of int)) {
	t := time.NewTicker(preloadPause)
	defer t.Stop()
	for {
		select {
		case <-t.C:
			progress(int(done.Load()), of)
		case <-ctx.Done():
			return
		}
	}
}

// write tries until the key is written: to write it twice does no harm.
func write(ctx context.Context, c load.Client, o *workload.Operation) error {
	var last error
	for range preloadTries {
		a := c.Do(ctx, o)
		if a.Outcome == history.Done {
			return nil
		}
		last = a.Err
		if !wait.For(ctx, preloadPause) {
			return ctx.Err()
		}
	}
	return fmt.Errorf("a key was tried %d times: %v", preloadTries, last)
}

// Run has clients use the store, and measures.
func (s *Subject) Run(ctx context.Context, m Model, progress func(load.Progress)) (*Result, error) {
	o := load.Options{Clients: s.clients, Workload: s.workload, Seed: m.Seed, Warmup: m.Warmup, InFlight: m.InFlight, Workers: m.Workers, For: m.For, Progress: progress, Nap: s.Nap}
	if len(m.Stages) > 0 {
		if err := s.schedule(&o, m); err != nil {
			return nil, err
		}
	}
	d, err := s.departure(m.Departure)
	if err != nil {
		return nil, err
	}
	if d != nil {
		o.Clients = d.listen(o.Clients)
	}
	w := watch(s.Store, s.Recorder, o.Warmup, d)
	if d != nil {
		d.silence.endAt(time.Now().Add(o.Length()))
		defer context.AfterFunc(ctx, func() { d.silence.endAt(time.Now()) })()
	}
	measured, err := load.Run(ctx, o)
	r, failed := w.end()
	if len(r.Faults) > 0 {
		r.Outage = d.silence.result()
	}
	r.Result = measured
	return r, errors.Join(err, failed)
}

func (s *Subject) schedule(o *load.Options, m Model) (err error) {
	stages, first := m.Stages, m.Stages[0]
	if first.From == 0 {
		o.Warmup = 0 // a rate that grows from nothing is one
	} else if m.Warmup > 0 {
		stages = append([]load.Stage{{From: first.From, To: first.From, For: m.Warmup}}, stages...)
	}
	o.Schedule, err = load.NewSchedule(stages, m.Arrivals, s.Steps(), m.Seed)
	return err
}
