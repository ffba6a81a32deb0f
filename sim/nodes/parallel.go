package main

import (
	"context"
	"iter"
	"sync"
	"time"
)

const (
	// aheadMax is how many jobs may finish while an earlier one still runs.
	aheadMax         = 1000
	progressInterval = 200 * time.Millisecond
)

// runAll runs jobs in parallel and yields their results in the order of the jobs, so that what a
// search finds does not depend on the number of workers. Meanwhile it shows status as progress.
// When the loop exits, no process is left. jobs is read by another goroutine.
func (c *command) runAll(ctx context.Context, jobs iter.Seq[job], status func() string) iter.Seq2[result, error] {
	type finished struct {
		result
		err error
	}
	return func(yield func(result, error) bool) {
		var running sync.WaitGroup
		defer running.Wait()
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		queue, slots := make(chan chan finished, aheadMax), make(chan struct{}, c.workers)
		running.Go(func() {
			defer close(queue)
			for j := range jobs {
				done := make(chan finished, 1)
				select {
				case queue <- done:
				case <-ctx.Done():
					return
				}
				slots <- struct{}{}
				running.Go(func() {
					r, err := c.runJob(ctx, j)
					done <- finished{r, err}
					<-slots
				})
				if ctx.Err() != nil {
					return
				}
			}
		})
		ticker := time.NewTicker(progressInterval)
		defer ticker.Stop()
		for done := range queue {
			for waiting := true; waiting; {
				select {
				case <-ticker.C:
					if !c.trace {
						c.line.Show("run", status())
					}
				case f := <-done:
					if waiting = false; !yield(f.result, f.err) {
						return
					}
				}
			}
		}
	}
}

// runOne runs one job, and shows status as progress.
func (c *command) runOne(ctx context.Context, j job, status string) (result, error) {
	for r, err := range c.runAll(ctx, func(yield func(job) bool) { yield(j) }, func() string { return status }) {
		return r, err
	}
	return result{}, ctx.Err()
}
