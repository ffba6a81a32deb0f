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
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/rundir"
	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// The files in a run's folder.
const (
	pageName     = "index.html"
	jsonName     = "results.json"
	gobenchName  = "results.txt"
	closeFailure = "something that was started may still run"
)

// generatorGCPercent lets garbage grow to four times of what is used: the stores need the processors more than this process the memory.
const generatorGCPercent = 400

// withSession opens a session, works in it, and closes it. The context of the work ends as well when a node ends by itself: what is measured then is worth nothing.
func (s *settings) withSession(ctx context.Context, work func(context.Context, *session) error) (err error) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(generatorGCPercent)
	}
	ctx, cut := context.WithCancelCause(ctx)
	defer cut(nil)
	n, err := s.openSession(ctx, cut)
	defer func() {
		if failed := n.close(); failed != nil {
			err = errors.Join(err, exit.Wrap(exit.Failure, closeFailure, failed))
		}
	}()
	if err != nil {
		return n.abortError(ctx, err)
	}
	return work(ctx, n)
}

// runOnce measures one subject once.
func runOnce(ctx context.Context, s settings) error {
	return s.withSession(ctx, func(ctx context.Context, n *session) error {
		subject := n.subjects[0]
		r, err := subject.Run(ctx, s.Model, func(p load.Progress) { n.showProgress(subject.Name, p) })
		if err := n.abortError(ctx, err); err != nil {
			return err
		}
		n.report.Standings = []bench.Summary{{Name: subject.Name, Runs: []*bench.Result{r}}}
		return n.finish(ctx, nil, func() { n.printRun(r) }, s.checkRun(r))
	})
}

// runSweep looks for the highest rate that holds the level.
func runSweep(ctx context.Context, s settings) error {
	return s.withSession(ctx, func(ctx context.Context, n *session) error {
		subject := n.subjects[0]
		n.printSweepHeader()
		found, err := bench.Sweep(ctx, subject, s.Model, s.From, s.Level,
			func(rate float64, p load.Progress) {
				n.showProgress(fmt.Sprintf("%s at %s/s", subject.Name, human.Thousands(int(rate))), p)
			},
			func(one bench.Step) {
				n.line.Clear()
				n.printStep(one)
			})
		cut := n.abortError(ctx, err)
		if len(found.Steps) == 0 {
			return cut
		}
		standing := bench.Summary{Name: subject.Name}
		for _, one := range found.Steps {
			if one.Rate == found.Rate || found.Rate == 0 {
				standing.Runs = []*bench.Result{one.Result}
				n.report.Model.For = one.Result.Length
				n.report.Model = n.report.Model.Rate(one.Rate)
			}
		}
		n.report.Standings, n.report.Steps = []bench.Summary{standing}, found.Steps
		return n.finish(ctx, cut, func() { n.printBest(found) }, s.checkSweep(found))
	})
}

// runCompare measures several subjects in turns.
func runCompare(ctx context.Context, s settings) error {
	return s.withSession(ctx, func(ctx context.Context, n *session) error {
		all, err := bench.Compare(ctx, n.subjects, s.Model, s.Rounds, func(round int, one *bench.Subject, p load.Progress) {
			n.showProgress(fmt.Sprintf("round %d of %d, %s", round+1, s.Rounds, one.Name), p)
		})
		cut := n.abortError(ctx, err)
		if len(all[0].Runs) == 0 { // the first subject begins
			return cut
		}
		n.report.Standings = all
		return n.finish(ctx, cut, n.printComparison, s.checkComparison(&s.Model, all))
	})
}

// finish checks the histories, writes and prints all, and returns what is wrong, the gravest first. What was measured before it was cut short is
// worth as much as if no more had been asked for; it is marked, and nothing is concluded from it.
func (n *session) finish(ctx context.Context, cut error, print func(), missed string) error {
	if cut != nil {
		n.report.Cut = abortReason(cut)
	} else if err := n.checkHistories(ctx); err != nil {
		return err
	}
	if err := n.writeReports(); err != nil {
		return errors.Join(cut, err)
	}
	if !n.JSON {
		print()
		n.printHistories()
		n.printFooter()
	}
	if cut != nil {
		return cut
	}
	if err := n.historyError(); err != nil {
		return err
	}
	return n.thresholdError(missed)
}

func (n *session) thresholdError(missed string) error {
	if missed == "" {
		return nil
	}
	return exit.New(exit.Threshold, "see "+n.dir, "%s", missed)
}

// writeReports writes all reports, and prints the one that --json asks for.
func (n *session) writeReports() error {
	err := errors.Join(rundir.WriteFile(filepath.Join(n.dir, pageName), n.report.HTML), rundir.WriteFile(filepath.Join(n.dir, jsonName), n.report.JSON),
		rundir.WriteFile(filepath.Join(n.dir, gobenchName), n.report.GoBench))
	if err == nil && n.JSON {
		err = n.report.JSON(n.Out)
	}
	return err
}
