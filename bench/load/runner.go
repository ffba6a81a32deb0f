package load

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// runner is a run in progress.
type runner struct {
	o         Options
	start     time.Time
	collector *collector
	workers   sync.WaitGroup
	reporter  sync.WaitGroup
	// inFlight counts the iterations that were handed to workers and have not completed.
	inFlight atomic.Int64
}

func (r *runner) now() time.Duration { return time.Since(r.start) }

// job is an iteration with its intended start time.
type job struct {
	due       time.Duration
	iteration workload.Iteration
}

// runOpenModel starts iterations according to the schedule. This goroutine generates every
// iteration, even those that it drops, so a seed gives the same operations at the same times
// however the store performs.
func (r *runner) runOpenModel(ctx context.Context) {
	source := r.o.Workload.Source(r.o.Seed, 0)
	jobs := make(chan job, r.o.InFlight) // never full, because inFlight is bounded
	workers := 0
	for {
		due, ok := r.o.Schedule.Next()
		if !ok || !r.sleepUntil(ctx, due) {
			break
		}
		j := job{due, source.Next()}
		if r.inFlight.Load() >= int64(r.o.InFlight) {
			r.collector.recordDrop(due, j.iteration.Count)
			continue
		}
		if r.inFlight.Add(1) > int64(workers) { // all workers are busy
			workers++
			r.workers.Go(r.newWorker(workers).loop(ctx, jobs))
		}
		jobs <- j
	}
	close(jobs)
	r.workers.Wait()
}

// sleepUntil waits until due, a time since the start of the run. It returns false if ctx is done.
func (r *runner) sleepUntil(ctx context.Context, due time.Duration) bool {
	for r.o.Nap != nil {
		left := due - r.now()
		if left <= 0 {
			break
		}
		if left <= napMax {
			r.o.Nap(left)
		} else if !wait.For(ctx, left-napMax) {
			return false
		}
	}
	return wait.For(ctx, due-r.now())
}

// runClosedModel has each worker start an iteration as soon as its previous one has completed.
func (r *runner) runClosedModel(ctx context.Context) {
	end := r.o.Length()
	for i := range r.o.Workers {
		source, w := r.o.Workload.Source(r.o.Seed, i), r.newWorker(i+1)
		r.workers.Go(func() {
			for now := r.now(); now < end && ctx.Err() == nil; {
				iteration := source.Next()
				now = w.runIteration(ctx, now, &iteration)
			}
		})
	}
	r.workers.Wait()
}

// worker executes one operation at a time.
type worker struct {
	runner *runner
	client Client
	shard  *shard
	// These are part of the worker, since each separate object costs a cache miss per operation if
	// there are thousands of workers.
	writer    workload.Writer
	operation workload.Operation
}

func (r *runner) newWorker(number int) *worker {
	return &worker{
		runner: r, client: r.o.Clients[number%len(r.o.Clients)], writer: *r.o.Workload.Writer(int32(number)),
		shard: r.collector.shard(number),
	}
}

func (w *worker) loop(ctx context.Context, jobs <-chan job) func() {
	return func() {
		for j := range jobs {
			w.runIteration(ctx, j.due, &j.iteration)
			w.runner.inFlight.Add(-1)
		}
	}
}

// runIteration executes the steps of an iteration in order, and returns the time at which the last
// one ended. Each step after the first is due when the previous one has completed. In the closed
// model a step is due when it is sent.
func (w *worker) runIteration(ctx context.Context, due time.Duration, i *workload.Iteration) time.Duration {
	measured, asked := due >= w.runner.o.Warmup, w.runner.o.Workload
	revision := uint64(0) // returned by the previous step
	for n := range i.Count {
		step := asked.Begin(i.Steps[n])
		w.operation = w.writer.Write(step)
		if step.Kind == workload.NextPage {
			w.operation.Revision = revision
		}
		s := sample{kind: step.Kind, due: due, sent: w.runner.now(), measured: measured, first: n == 0}
		if w.runner.o.Schedule == nil {
			s.due = s.sent
		}
		a := w.client.Do(ctx, &w.operation)
		s.ended, s.outcome, s.err = w.runner.now(), a.Outcome, a.Err
		asked.End(step, a.Outcome == history.Done)
		revision = a.Revision
		s.absent = workload.Reads(step.Kind) && a.Outcome == history.Done && !a.Found
		w.runner.collector.record(w.shard, &s)
		due = s.ended
	}
	return due
}

// reportProgress calls Options.Progress periodically until ctx is done.
func (r *runner) reportProgress(ctx context.Context) {
	for r.o.Progress != nil && wait.For(ctx, progressInterval) {
		now := r.now()
		p := r.collector.progress(now)
		p.After, p.Of = now, r.o.Length()
		r.o.Progress(p)
	}
}
