package fleet

import (
	"context"
	"iter"
	"path/filepath"

	"github.com/lockstepdb/lockstep/sim"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// Simulator runs a plan. It is a function that calls sim.Run, possibly with further options, such
// as clients of its own. Its methods run tasks in the current process, so they need no workers, but
// they do not survive a run that hangs or exits. A nil Simulator is sim.Run.
type Simulator func(*plan.Plan, sim.Options) sim.Result

// Stream runs tasks one after another and yields their reports, like Pool.Stream.
func (s Simulator) Stream(ctx context.Context, tasks iter.Seq[Task]) iter.Seq2[Report, error] {
	return func(yield func(Report, error) bool) {
		for task := range tasks {
			if err := ctx.Err(); err != nil {
				yield(Report{}, err)
				return
			}
			if !yield(s.RunSeed(task)) {
				return
			}
		}
	}
}

// Repeat runs a task again, and returns a Failure of the kind Determinism if the run differs from
// the one that first reports. If task.Keep is set, the run is saved there, and the failure names
// the first line in which two traces differ.
func (s Simulator) Repeat(task Task, first Report) (*Failure, error) {
	second, err := s.RunSeed(task)
	if err != nil {
		return nil, err
	}
	failure := compareRuns(first, second)
	if failure == nil || task.Keep == "" {
		return failure, nil
	}
	return failure, locateDivergence(s.RunSeed, s.RunSeed, task, failure)
}

// locateDivergence repeats a nondeterministic task with a trace, and adds the first differing line
// to the failure. The first run is saved in the task's directory, with pages that show the failure,
// and the second in its subdirectory AgainName.
func locateDivergence(runFirst, runSecond Runner, task Task, failure *Failure) error {
	task.Divergence = failure.Message
	if _, err := runFirst(task); err != nil {
		return err
	}
	again := task
	again.Keep = filepath.Join(task.Keep, AgainName)
	for range divergenceTries {
		if _, err := runSecond(again); err != nil {
			return err
		}
		line, at, err := diffTraceFiles(filepath.Join(task.Keep, TraceName), filepath.Join(again.Keep, TraceName))
		if err != nil || line != "" {
			failure.Message, failure.At = failure.Message+"; "+line, at
			return err
		}
	}
	failure.Message += "; repeated, their traces are alike"
	return nil
}
