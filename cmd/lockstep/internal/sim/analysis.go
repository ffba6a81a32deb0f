package sim

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// analysisRunTimeout limits the wall-clock time of each run of an analysis. An analysis runs
// thousands of variants of a plan, and some of them hang.
const analysisRunTimeout = time.Minute

// analysis is the state that `sim shrink` and `sim likelihood` share. Both investigate one failure
// by running many variants of its plan in worker processes.
type analysis struct {
	*settings
	plan *plan.Plan
	file []byte // the plan as YAML
	pool *fleet.Pool
	// replay is the command line that runs the plan again.
	replay string
}

// startAnalysis loads the plan and creates the pool of workers. The caller must close the result.
func (s *settings) startAnalysis() (*analysis, error) {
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

// failureError returns the command's error when `sim shrink` or `sim likelihood` has no result.
// passes means that the run to analyze did not fail. Otherwise the cause is an interruption, or
// err.
func (s *analysis) failureError(ctx context.Context, err error, passes bool) error {
	switch {
	case passes:
		return exit.New(exit.Undecided, fmt.Sprintf("see it with `%s`", s.replay),
			"%s does not fail: there is nothing to study", s.runLabel())
	case ctx.Err() != nil:
		return exit.New(exit.Undecided, "", "interrupted before the plan ran once")
	}
	return exit.Wrap(exit.Failure, "", err)
}

// saveRun runs a plan again and saves its files in the directory l.Keep, even after an
// interruption. It fails if the result differs from `before`, the report of the plan's earlier run.
func (s *analysis) saveRun(ctx context.Context, p *plan.Plan, before *fleet.Report, l fleet.Task) error {
	l.Seed, l.Plan, l.Version, l.Check = p.Seed, p, buildVersion(), s.checkCommand(l.Keep)
	parted, err := s.pool.Keep(context.WithoutCancel(ctx), l, *before)
	if err == nil && parted != nil {
		err = exit.New(exit.Failure, "", "the plan gave another run when it was repeated: %s: %s",
			parted.Kind, parted.Message)
	}
	return err
}

// printOriginalFailure prints the failure that is being analyzed.
func (s *analysis) printOriginalFailure(r *fleet.Report) {
	fmt.Fprintf(s.Out, "%s fails: %s\n  %s%s\n\n",
		s.runLabel(), r.Failure.Kind, r.Failure.Message, formatFailureTime(r.Failure))
}
