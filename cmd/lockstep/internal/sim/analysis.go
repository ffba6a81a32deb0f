package sim

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/terminal"
	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// analysisRunTimeout limits the wall-clock time of each simulated run of `sim shrink` and `sim
// likelihood`. They run thousands of variants of a failing run, and some variants hang.
const analysisRunTimeout = time.Minute

// analysis is the state that `sim shrink` and `sim likelihood` share. Both investigate one failing
// simulation by running many variants of its plan (its faults and operations) in worker processes.
type analysis struct {
	*settings
	plan *plan.Plan
	file []byte // the plan as YAML
	pool *fleet.Pool
	// replay is the command line that repeats the failing simulation.
	replay string
}

// startAnalysis prepares `sim shrink` or `sim likelihood`. It generates or reads the plan (faults
// and operations) of the failing run, verifies that the results can be written, and creates the
// pool of worker processes. The caller must close the result.
func (s *settings) startAnalysis() (*analysis, error) {
	if s.File != "" {
		var err error
		if s.source, err = s.readPlanFile(); err != nil {
			return nil, err
		}
		if s.source.isStudy() {
			return nil, exit.New(exit.BadData,
				"replay one of its runs with the command on the study's page, and then use "+s.savedPlan(),
				"%s is a study of many runs", s.runLabel())
		}
		s.Seed = s.source.Seed
	}
	r, err := s.newRecording()
	if err != nil {
		return nil, err
	}
	if err := s.checkWritable(); err != nil {
		return nil, err
	}
	return &analysis{
		settings: s, plan: r.Plan, file: r.File, replay: r.Replay,
		pool: fleet.NewPool(s.Workers, workerCommand, analysisRunTimeout),
	}, nil
}

func (s *analysis) close() { s.pool.Close() }

// failureError returns the command's error when `sim shrink` or `sim likelihood` has no result. If
// `passes` is set, the reason is that the simulation to analyze did not fail. Otherwise it is an
// interruption, or err.
func (s *analysis) failureError(ctx context.Context, err error, passes bool) error {
	switch {
	case passes:
		return exit.New(exit.Undecided, fmt.Sprintf("see it with `%s`", s.replay),
			"%s does not fail: there is nothing to analyze", s.runLabel())
	case ctx.Err() != nil:
		return exit.New(exit.Undecided, "", "interrupted before the plan ran once")
	}
	return exit.Wrap(exit.Failure, "", err)
}

// saveRun simulates the plan p again and saves the run's files in the directory l.Keep, even if ctx
// is canceled. It fails if the result differs from `before`, the report of an earlier run of p.
func (s *analysis) saveRun(ctx context.Context, p *plan.Plan, before *fleet.Report, l fleet.Task) error {
	l.Seed, l.Plan, l.Version, l.Check = p.Seed, p, buildVersion(), s.checkCommand(l.Keep)
	parted, err := s.pool.Keep(context.WithoutCancel(ctx), l, *before)
	if err == nil && parted != nil {
		err = exit.New(exit.Failure, "", "two runs of the same plan differ: %s: %s",
			parted.Kind, parted.Message)
	}
	return err
}

// printOriginalFailure prints the failure that is being analyzed.
func (s *analysis) printOriginalFailure(r *fleet.Report) {
	fmt.Fprintf(terminal.NewWriter(s.Out), "%s fails: %s", s.runLabel(), formatFailure(r.Failure))
	printCaveats(s.Out, s.plan.Relaxations())
	fmt.Fprintln(s.Out)
}
