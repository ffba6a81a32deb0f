package main

import (
	"context"
	"sync"

	"github.com/lockstepdb/lockstep/sim/bugs"
)

// forEachBug calls work for each bug, and report with the bug's index and the result. Calls of
// report do not overlap. It stops at the first error.
//
// The workers of t are divided among bugs first. Workers that share one search run seeds beyond the
// first failing one, which is wasted time.
func forEachBug[T any](ctx context.Context, t bugs.Trial, selected []bugs.Bug,
	work func(*bugs.Trial, context.Context, bugs.Bug) (T, error), report func(int, T)) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	next := make(chan int, len(selected))
	for i := range selected {
		next <- i
	}
	close(next)
	atOnce := max(1, min(t.Workers, len(selected)))
	t.Workers /= atOnce
	var busy sync.WaitGroup
	var mu sync.Mutex
	for range atOnce {
		busy.Go(func() {
			for i := range next {
				result, err := work(&t, ctx, selected[i])
				if err != nil {
					cancel(err)
					return
				}
				mu.Lock()
				report(i, result)
				mu.Unlock()
			}
		})
	}
	busy.Wait()
	return context.Cause(ctx)
}
