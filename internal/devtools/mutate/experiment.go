package main

import (
	"context"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/devtools/mutate/mutant"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// seedsPerSample separates the seeds of the samples from each other, and from those that tests use.
const seedsPerSample = 1_000_000_000_000

// experiment measures one sample of mutants.
type experiment struct {
	options
	sample  []*mutation
	temp    string // holds the instrumented sources and the binaries
	overlay string
	worker  string
	journal *journal
	line    *progress.Line
}

// result is what has found a mutant.
type result struct {
	*mutation
	search
	Test string `json:"test,omitempty"` // a unit test that fails; tests run only if no seed fails
}

// build compiles all mutants into one worker, and opens the journal of that build.
func (e *experiment) build(ctx context.Context) (err error) {
	e.line.Show("build", fmt.Sprintf("building a simulator with %d mutants", len(e.sample)))
	if e.overlay, err = writeOverlay(e.temp, e.sample); err != nil {
		return err
	}
	e.worker = filepath.Join(e.temp, "worker")
	err = runGo(ctx, "build", "-buildvcs=false", "-trimpath", "-overlay", e.overlay, "-o", e.worker, ownPackage)
	if err != nil {
		return err
	}
	binary, err := os.ReadFile(e.worker)
	if err != nil {
		return err
	}
	e.journal, err = openJournal(filepath.Join(reportsDir, "journal-"+hash(string(binary), e.seeds)+".jsonl"))
	return err
}

// measure runs the healthy seeds, then each mutant's seeds, and then the tests of the survivors.
func (e *experiment) measure(ctx context.Context) ([]result, error) {
	runs := make([]healthyRun, e.seeds)
	pool := e.newPool(e.workers, mutant.Record)
	err := e.forEach(ctx, "seeds without a mutant", len(runs), func(ctx context.Context, i int) (err error) {
		task := fleet.Task{Seed: uint64(e.number*seedsPerSample + i), Profile: plan.Profiles[0]}
		runs[i], err = once(e.journal, fmt.Sprint("seed ", task.Seed), func() (healthyRun, error) {
			return e.runHealthy(ctx, pool, task)
		})
		return err
	})
	if pool.Close(); err != nil {
		return nil, err
	}
	for _, r := range runs {
		if r.Failure != nil {
			e.line.Clear()
			fmt.Fprintf(os.Stderr, "seed %d fails without a mutant, and is left out: %s\n", r.Task.Seed, r.Failure.Kind)
		}
	}

	results := make([]result, len(e.sample))
	err = e.forEach(ctx, "mutants in the simulator", len(results), func(ctx context.Context, i int) (err error) {
		results[i].mutation = e.sample[i]
		results[i].search, err = once(e.journal, "search "+e.sample[i].ID, func() (search, error) {
			return e.searchFor(ctx, i+1, runs)
		})
		return err
	})
	if err != nil || !e.tests {
		return results, err
	}

	runTests := map[string]func(int) (string, error){}
	for _, dir := range mutatedPackages {
		runTests[dir] = e.testRunner(ctx, dir)
	}
	return results, e.forEach(ctx, "mutants in unit tests", len(results), func(_ context.Context, i int) (err error) {
		if r := &results[i]; r.Check == "" {
			r.Test, err = once(e.journal, "tests "+r.ID, func() (string, error) {
				return runTests[path.Dir(r.File)](i + 1)
			})
		}
		return err
	})
}

// forEach calls work for the numbers below count, on all workers. It stops at the first error.
func (e *experiment) forEach(ctx context.Context, what string, count int, work func(context.Context, int) error) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var next atomic.Int64
	var busy sync.WaitGroup
	var showing sync.Mutex
	for range e.workers {
		busy.Go(func() {
			for i := int(next.Add(1)) - 1; i < count && ctx.Err() == nil; i = int(next.Add(1)) - 1 {
				showing.Lock()
				e.line.Show(what, fmt.Sprintf("%s %d of %d %s", progress.Bar(float64(i), float64(count)), i, count, what))
				showing.Unlock()
				if err := work(ctx, i); err != nil {
					cancel(err)
				}
			}
		})
	}
	busy.Wait()
	return context.Cause(ctx)
}
