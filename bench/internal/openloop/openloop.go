// Package openloop starts jobs when they are due, whether or not earlier ones have ended. It is the
// open model of package load, for any kind of job.
package openloop

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

// NapMax is the longest sleep that is passed to Loop.Nap, which cannot be canceled.
const NapMax = 2 * time.Millisecond

// Loop starts jobs of type J. Its times count from Start.
type Loop[J any] struct {
	Start time.Time
	// Due returns when the next job is due, or false at the end. Job then creates it, even if it is
	// dropped, so a seed gives the same jobs at the same times however fast they are done.
	Due func() (time.Duration, bool)
	Job func() J
	// Drop receives the jobs that are due while InFlight are in progress.
	InFlight int
	Drop     func(due time.Duration, job J)
	// NewWorker returns a function that does one job at a time. Workers are numbered from 1, and
	// are reused, since a new goroutine must grow its stack.
	NewWorker func(number int) func(due time.Duration, job J)
	// Nap is a precise sleep for the last moments before a job is due. It may be nil.
	Nap func(time.Duration)
}

// Run starts jobs until their end or that of ctx, and waits for those in progress.
func (l Loop[J]) Run(ctx context.Context) {
	type dueJob struct {
		due time.Duration
		job J
	}
	queue := make(chan dueJob, l.InFlight) // never full, because inFlight is bounded
	var inFlight atomic.Int64
	var running sync.WaitGroup
	workers := 0
	for due, ok := l.Due(); ok && l.sleepUntil(ctx, l.Start.Add(due)); due, ok = l.Due() {
		job := l.Job()
		if inFlight.Load() >= int64(l.InFlight) {
			l.Drop(due, job)
			continue
		}
		if inFlight.Add(1) > int64(workers) { // all workers are busy
			workers++
			do := l.NewWorker(workers)
			running.Go(func() {
				for j := range queue {
					do(j.due, j.job)
					inFlight.Add(-1)
				}
			})
		}
		queue <- dueJob{due, job}
	}
	close(queue)
	running.Wait()
}

// sleepUntil returns false if ctx is done.
func (l *Loop[J]) sleepUntil(ctx context.Context, due time.Time) bool {
	for left := time.Until(due); l.Nap != nil && left > 0; left = time.Until(due) {
		if left <= NapMax {
			l.Nap(left)
		} else if !wait.For(ctx, left-NapMax) {
			return false
		}
	}
	return wait.For(ctx, time.Until(due))
}
