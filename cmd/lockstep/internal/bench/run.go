package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"

	"github.com/lockstepdb/lockstep/bench"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/internal/harness/rundir"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// The names of the files in a run's directory, and the hint after a failed cleanup.
const (
	pageName           = "index.html"
	jsonName           = "results.json"
	gobenchName        = "results.txt"
	cleanupFailureHint = "something that was started may still run"
)

// generatorGCPercent is the load generator's GOGC. It is high because the generator shares the CPUs
// with the stores, and can spare memory more easily than CPU time.
const generatorGCPercent = 400

// withTestbed starts the stores under test, calls the function `work`, and stops the stores. The
// context passed to `work` is also canceled if a node exits unexpectedly, because later
// measurements would be meaningless.
func (s *settings) withTestbed(ctx context.Context, work func(context.Context, *testbed) error) (err error) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(generatorGCPercent)
	}
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	n, err := s.openTestbed(ctx, abort)
	defer func() {
		if failed := n.close(); failed != nil {
			err = errors.Join(err, exit.Wrap(exit.Failure, cleanupFailureHint, failed))
		}
	}()
	if err != nil {
		return n.abortError(ctx, err)
	}
	return work(ctx, n)
}

// runOnce implements `bench run`: it measures a single store under one load.
func runOnce(ctx context.Context, s settings) error {
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		subject := n.subjects[0]
		r, err := subject.Run(ctx, s.Model, func(p load.Progress) { n.showProgress(subject.Name, p) })
		if err := n.abortError(ctx, err); err != nil {
			return err
		}
		n.report.Standings = []bench.Summary{{Name: subject.Name, Runs: []*bench.Result{r}}}
		return n.finish(ctx, nil, func() { n.printRun(r) }, s.checkRun(r))
	})
}

// runSweep implements `bench sweep`: it searches for the highest request rate at which the store
// stays within the limits on p99 latency and failures.
func runSweep(ctx context.Context, s settings) error {
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		subject := n.subjects[0]
		n.printSweepHeader()
		found, err := bench.Sweep(ctx, subject, s.Model, s.From, s.Level,
			func(rate float64, p load.Progress) {
				n.showProgress(fmt.Sprintf("%s at %s/s", subject.Name, human.Thousands(int(rate))), p)
			},
			func(step bench.Step) {
				n.line.Clear()
				n.printStep(step)
			})
		aborted := n.abortError(ctx, err)
		if len(found.Steps) == 0 {
			return aborted
		}
		standing := bench.Summary{Name: subject.Name}
		for _, step := range found.Steps {
			if step.Rate == found.Rate || found.Rate == 0 {
				standing.Runs = []*bench.Result{step.Result}
				n.report.Model.For = step.Result.Length
				n.report.Model = n.report.Model.Rate(step.Rate)
			}
		}
		n.report.Standings, n.report.Steps = []bench.Summary{standing}, found.Steps
		return n.finish(ctx, aborted, func() { n.printBest(found) }, s.checkSweep(found))
	})
}

// runCompare implements `bench compare`: it measures several stores or client protocols in
// alternating rounds.
func runCompare(ctx context.Context, s settings) error {
	return s.withTestbed(ctx, func(ctx context.Context, n *testbed) error {
		all, err := bench.Compare(ctx, n.subjects, s.Model, s.Rounds,
			func(round int, subject *bench.Subject, p load.Progress) {
				n.showProgress(fmt.Sprintf("round %d of %d, %s", round+1, s.Rounds, subject.Name), p)
			})
		aborted := n.abortError(ctx, err)
		// The first store is always measured first. So if it has no completed run, no store has
		// one, and there is nothing to report.
		if len(all[0].Runs) == 0 {
			return aborted
		}
		n.report.Standings = all
		return n.finish(ctx, aborted, n.printComparison, s.checkComparison(&s.Model, all))
	})
}

// finish checks the recorded histories for linearizability, writes the reports, and prints the
// results with the function `print`. `aborted` is the error that cut the measurement short, or nil.
// `missed` describes a performance threshold that was missed, or is empty. finish returns the most
// serious problem: the abort, then a failed check, then the missed threshold.
//
// The results of an aborted measurement are as valid as those of a shorter measurement, so they are
// reported. They are marked as partial, and neither histories nor thresholds are checked.
func (n *testbed) finish(ctx context.Context, aborted error, print func(), missed string) error {
	if aborted != nil {
		n.report.Cut = abortReason(aborted)
	} else if err := n.checkHistories(ctx); err != nil {
		return err
	}
	if err := n.writeReports(); err != nil {
		return errors.Join(aborted, err)
	}
	if !n.JSON {
		print()
		n.printHistories()
		n.printFooter()
	}
	if aborted != nil {
		return aborted
	}
	if err := n.historyError(); err != nil {
		return err
	}
	return n.thresholdError(missed)
}

// thresholdError turns the description of a missed threshold into an error, and "" into nil.
func (n *testbed) thresholdError(missed string) error {
	if missed == "" {
		return nil
	}
	return exit.New(exit.Threshold, "see "+n.dir, "%s", missed)
}

// writeReports writes the HTML, JSON and Go benchmark reports. With --json it also prints the JSON
// report.
func (n *testbed) writeReports() error {
	err := errors.Join(rundir.WriteFile(filepath.Join(n.dir, pageName), n.report.HTML),
		rundir.WriteFile(filepath.Join(n.dir, jsonName), n.report.JSON),
		rundir.WriteFile(filepath.Join(n.dir, gobenchName), n.report.GoBench))
	if err == nil && n.JSON {
		err = n.report.JSON(n.Out)
	}
	return err
}
