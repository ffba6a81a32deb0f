package sim

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// analysisRunTimeout bounds each run of a study. Studies run thousands of variations, and some of them hang.
const analysisRunTimeout = time.Minute

// analysis looks into one failure by running many variations of its plan.
type analysis struct {
	*settings
	plan *plan.Plan
	file []byte // of the plan
	pool *fleet.Pool
	// replay is the command that runs the plan again.
	replay string
}

// startAnalysis prepares one. It must be closed.
func (s *settings) startAnalysis() (*analysis, error) {
	r, err := s.newRecording()
	if err != nil {
		return nil, err
	}
	if err := s.checkWritable(); err != nil {
		return nil, err
	}
	return &analysis{settings: s, plan: r.Plan, file: r.File, replay: r.Replay, pool: fleet.NewPool(s.Workers, workerCommand, analysisRunTimeout)}, nil
}

func (s *analysis) close() { s.pool.Close() }

// failureError is the end of a study that err ended, or that found that the plan passes.
func (s *analysis) failureError(ctx context.Context, err error, passes bool) error {
	switch {
	case passes:
		return exit.New(exit.Undecided, fmt.Sprintf("see it with `%s`", s.replay), "%s does not fail: there is nothing to study", s.runLabel())
	case ctx.Err() != nil:
		return exit.New(exit.Undecided, "", "interrupted before the plan ran once")
	}
	return exit.Wrap(exit.Failure, "", err)
}

// saveRun repeats the run of a plan, and keeps it in a folder. An interruption does not keep it from that.
func (s *analysis) saveRun(ctx context.Context, p *plan.Plan, before *fleet.Report, l fleet.Task) error {
	l.Seed, l.Plan, l.Version, l.Check = p.Seed, p, buildVersion(), s.checkCommand(l.Keep)
	parted, err := s.pool.Keep(context.WithoutCancel(ctx), l, *before)
	if err == nil && parted != nil {
		err = exit.New(exit.Failure, "", "the plan gave another run when it was repeated: %s: %s", parted.Kind, parted.Message)
	}
	return err
}

// printOriginalFailure shows how the run fails.
func (s *analysis) printOriginalFailure(r *fleet.Report) {
	fmt.Fprintf(s.Out, "%s fails: %s\n  %s%s\n\n", s.runLabel(), r.Failure.Kind, r.Failure.Message, formatFailureTime(r.Failure))
}
