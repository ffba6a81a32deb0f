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
	o       Options
	start   time.Time
	tally   *tally
	working sync.WaitGroup
	telling sync.WaitGroup
	// inFlight counts the iterations that were handed to workers and are not over.
	inFlight atomic.Int64
}

func (r *runner) now() time.Duration { return time.Since(r.start) }

// job is an iteration that was due at a moment.
type job struct {
	due       time.Duration
	iteration workload.Iteration
}

// open begins what the schedule says. All is drawn by this goroutine, also what is dropped, so that a seed asks for the same at the
// same moments, however the store does.
func (r *runner) open(ctx context.Context) {
	source := r.o.Workload.Source(r.o.Seed, 0)
	jobs := make(chan job, r.o.InFlight) // never full: inFlight is bounded
	workers := 0
	for {
		due, ok := r.o.Schedule.Next()
		if !ok || !r.await(ctx, due) {
			break
		}
		j := job{due, source.Next()}
		if r.inFlight.Load() >= int64(r.o.InFlight) {
			r.tally.drop(due, j.iteration.Count)
			continue
		}
		if r.inFlight.Add(1) > int64(workers) { // no worker is free
			workers++
			r.working.Go(r.newWorker(workers).serve(ctx, jobs))
		}
		jobs <- j
	}
	close(jobs)
	r.working.Wait()
}

// await waits until an iteration is due; false when the context has ended.
func (r *runner) await(ctx context.Context, due time.Duration) bool {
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

// closed has each worker begin when it is free.
func (r *runner) closed(ctx context.Context) {
	end := r.o.Length()
	for i := range r.o.Workers {
		source, w := r.o.Workload.Source(r.o.Seed, i), r.newWorker(i+1)
		r.working.Go(func() {
			for now := r.now(); now < end && ctx.Err() == nil; now = r.now() {
				w.do(ctx, now, source.Next())
			}
		})
	}
	r.working.Wait()
}

// worker does one operation at a time.
type worker struct {
	runner *runner
	client Client
	writer *workload.Writer
	shard  *shard
}

func (r *runner) newWorker(number int) *worker {
	return &worker{runner: r, client: r.o.Clients[number%len(r.o.Clients)], writer: r.o.Workload.Writer(int32(number)), shard: r.tally.shard(number)}
}

func (w *worker) serve(ctx context.Context, jobs <-chan job) func() {
	return func() {
		for j := range jobs {
			w.do(ctx, j.due, j.iteration)
			w.runner.inFlight.Add(-1)
		}
	}
}

// do carries out an iteration. A step after the first is due when the one before has ended.
func (w *worker) do(ctx context.Context, due time.Duration, i workload.Iteration) {
	measured, asked := due >= w.runner.o.Warmup, w.runner.o.Workload
	revision := uint64(0) // of the last step
	for n, step := range i.Steps[:i.Count] {
		step = asked.Begin(step)
		o := w.writer.Write(step)
		if step.Kind == workload.NextPage {
			o.Revision = revision
		}
		s := sample{kind: step.Kind, due: due, sent: w.runner.now(), measured: measured, first: n == 0}
		a := w.client.Do(ctx, &o)
		s.ended, s.outcome, s.err = w.runner.now(), a.Outcome, a.Err
		asked.End(step, a.Outcome == history.Done)
		revision = a.Revision
		s.absent = workload.Reads(step.Kind) && a.Outcome == history.Done && !a.Found
		w.runner.tally.add(w.shard, &s)
		due = s.ended
	}
}

// tell tells how it goes.
func (r *runner) tell(ctx context.Context) {
	for r.o.Progress != nil && wait.For(ctx, progressEvery) {
		now := r.now()
		p := r.tally.progress(now)
		p.After, p.Of = now, r.o.Length()
		r.o.Progress(p)
	}
}
