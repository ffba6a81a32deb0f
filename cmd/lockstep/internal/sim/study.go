package sim

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// studyLifeTimeMax bounds each run of a study. Studies run thousands of variations, and some of them hang.
const studyLifeTimeMax = time.Minute

// study looks into one failure by running many variations of its plan.
type study struct {
	*Settings
	plan *plan.Plan
	file []byte // of the plan
	pool *fleet.Pool
	// replay is the command that runs the plan again.
	replay string
}

// study prepares one. It must be closed.
func (s *Settings) study() (*study, error) {
	r, err := s.recording()
	if err != nil {
		return nil, err
	}
	if err := s.writable(); err != nil {
		return nil, err
	}
	return &study{Settings: s, plan: r.Plan, file: r.File, replay: r.Replay, pool: fleet.NewPool(s.Workers, worker, studyLifeTimeMax)}, nil
}

func (s *study) close() { s.pool.Close() }

// noResult is the end of a study that err ended, or that found that the plan passes.
func (s *study) noResult(ctx context.Context, err error, passes bool) error {
	switch {
	case passes:
		return exit.New(exit.Undecided, fmt.Sprintf("see it with `%s`", s.replay), "%s does not fail: there is nothing to study", s.what())
	case ctx.Err() != nil:
		return exit.New(exit.Undecided, "", "interrupted before the plan ran once")
	}
	return exit.Wrap(exit.Failure, "", err)
}

// keep repeats the run of a plan, and keeps it in a folder. An interruption does not keep it from that.
func (s *study) keep(ctx context.Context, p *plan.Plan, before *fleet.Report, l fleet.Task) error {
	l.Seed, l.Plan, l.Version, l.Check = p.Seed, p, version(), s.check(l.Keep)
	parted, err := s.pool.Keep(context.WithoutCancel(ctx), l, *before)
	if err == nil && parted != nil {
		err = exit.New(exit.Failure, "", "the plan gave another run when it was repeated: %s: %s", parted.Kind, parted.Message)
	}
	return err
}

// printWay shows how the run fails.
func (s *study) printWay(r *fleet.Report) {
	fmt.Fprintf(s.Out, "%s fails: %s\n  %s%s\n\n", s.what(), r.Failure.Kind, r.Failure.Message, when(r.Failure))
}
