package bench

import (
	"context"
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
)

const (
	// sweepPrecision stops a sweep when the lowest failing rate is within this factor of the
	// highest passing one.
	sweepPrecision = 1.05
	// sweepStepsMax limits the number of rates that a sweep tries.
	sweepStepsMax = 30
	// SweepLeast is the lowest rate that a sweep tries. Lower rates take too long to yield a p99.
	SweepLeast = 50
	// sweepOperationsMin is the minimum number of operations at each rate. A run at a low rate is
	// extended to reach it.
	sweepOperationsMin = 1200
)

// Step is one run of a sweep.
type Step struct {
	Rate   float64
	Result *Result
	Judgement
}

// Found is the result of a sweep.
type Found struct {
	// Rate is the highest rate, in operations per second, that met the service level, or 0 if none
	// did.
	Rate float64
	// AtLeast is true if the field Rate is only a lower bound, because the load generator could not
	// keep up with a higher rate.
	AtLeast bool
	Steps   []Step
}

// Sweep searches for the highest rate that meets the service level l. The parameter from is the
// first rate, in operations per second. Sweep doubles or halves the rate until one rate has passed
// and one has failed, and then bisects. A failing rate is run a second time, so that a brief
// disturbance of the machine does not end the search. report receives each run's result. progress
// and report may be nil.
func Sweep(
	ctx context.Context, s *Subject, m Model, from float64, l Level, progress func(rate float64, p load.Progress),
	report func(Step),
) (f Found, err error) {
	try := func(rate float64) (Standard, error) {
		now := m
		now.For = max(m.For, time.Duration(sweepOperationsMin/rate*float64(time.Second)))
		r, err := s.Run(ctx, now.Rate(rate), func(p load.Progress) {
			if progress != nil {
				progress(rate, p)
			}
		})
		if err != nil {
			return Missed, err
		}
		step := Step{rate, r, l.Judge(r)}
		f.Steps = append(f.Steps, step)
		if report != nil {
			report(step)
		}
		return step.Standard, nil
	}
	f.Rate, f.AtLeast, err = searchMaxRate(from, sweepPrecision, func(rate float64) (Standard, error) {
		if got, err := try(rate); err != nil || got == Held {
			return got, err
		}
		return try(rate)
	})
	return f, err
}

// Search is the search of Sweep for any other measure of load. It returns the highest load for
// which try passes at the first or second attempt, or 0 if none from SweepLeast on does. It begins
// at from, and ends when a load fails that is at most precision times one that has passed.
func Search(from, precision float64, try func(load float64) (passed bool, err error)) (float64, error) {
	highest, _, err := searchMaxRate(from, precision, func(load float64) (Standard, error) {
		for range 2 {
			if passed, err := try(load); err != nil || passed {
				return Held, err
			}
		}
		return Missed, nil
	})
	return highest, err
}

// searchMaxRate returns the highest rate that meets the service level, or 0 if none does. The
// function try tests one rate, and the parameter from is the first rate to test. The search assumes
// that all rates below a passing one pass too. It stops early, with atLeast set, if the load
// generator cannot keep up with a rate above a passing one.
func searchMaxRate(
	from, precision float64, try func(rate float64) (Standard, error),
) (good float64, atLeast bool, err error) {
	bad := 0.
	for rate, n := from, 0; n < sweepStepsMax && rate >= SweepLeast; n++ {
		got, err := try(rate)
		if err != nil {
			return good, false, err
		}
		if got == Held {
			good = rate
		} else {
			bad, atLeast = rate, got == Undecided
		}
		switch {
		case bad == 0:
			rate = 2 * good
		case good == 0:
			rate = bad / 2
		case atLeast || bad/good <= precision:
			return good, atLeast, nil
		default:
			rate = (good + bad) / 2
		}
	}
	return good, atLeast, nil
}
