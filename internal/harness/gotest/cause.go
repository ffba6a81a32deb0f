package gotest

import (
	"context"
	"fmt"
	"slices"
	"time"
)

// A Cause is what remains of a failing run after shrinking.
type Cause struct {
	Before int `json:"delays_before"`
	Count  int `json:"delay_count"`
	// Complete is false if the budget ended before the delays had been tried one by one.
	Complete bool `json:"complete"`
	// LongStall means that only an overloaded machine delays a goroutine for so long.
	LongStall bool `json:"long_stall,omitempty"`
	// Step is set if the failure needs slow steps.
	Step float64 `json:"step_seconds,omitempty"`
	// Random means that no delay is needed, but the random numbers of the seed are.
	Random bool `json:"random,omitempty"`
	// Delays describes up to eight delays. It is empty if an incomplete search has left more.
	Delays []Delay `json:"delays"`

	Seed    string `json:"seed"`             // of the shrunk run, as --seed takes it
	Replay  string `json:"replay,omitempty"` // left to the caller
	Hash    string `json:"trace_hash"`
	Failure string `json:"failure"`

	Runs       int     `json:"runs"`
	CPUSeconds float64 `json:"cpu_seconds"`
}

// findCause shrinks a failing run. It returns nil if the test is too slow for that, if the shrunk
// run does not repeat, or after an error, which must not change the verdict.
func (s *Search) findCause(ctx context.Context, t *Test) *Cause {
	plan, original := t.plan, t.Run
	cost := original.cpu / 2 // The seed ran twice.
	shrinks := s.Reduction == nil || !s.Reduction.IsExact()
	if shrinks && cost > shrinkCPUMax/2 {
		return nil
	}
	run := func(reduction Reduction, cpuMax time.Duration) (Run, bool) {
		plan.Reduction = reduction
		r, err := t.binary.run(ctx, "-test.run="+t.Pattern, plan, firstGOGC, cpuMax)
		i := slices.IndexFunc(r.failures, original.failure.resembles)
		// A test that leaves the simulation only with fewer delays fails for another reason.
		if err != nil || i < 0 || !s.matches(r) || (r.unsupported != "" && original.unsupported == "") {
			return r, false
		}
		r.failure = r.failures[i]
		return r, true
	}
	shrinker := shrinker{ctx: ctx, kept: plan.Reduction, delays: original.delays}
	shrinker.kept.keys = original.keys
	shrinker.run = func(reduction Reduction) (Run, bool) {
		s.Shrinking(t, shrinker.delays)
		return run(reduction, time.Second/2+3*cost) // With shorter steps, a busy loop takes more.
	}
	isComplete := !shrinks || shrinker.shrink()

	kept := shrinker.kept
	plan.describe = isComplete || shrinker.delays <= describedMax
	r, fails := run(kept, t.binary.cpuMax)
	if !fails {
		return nil
	}
	c := &Cause{
		Before: original.delays, Count: r.delays, Complete: isComplete,
		Delays: describeDelays(r), Seed: fmt.Sprintf("%d:%s", t.Seed, kept), Hash: r.Hash,
		Failure: r.failure.String(), Runs: shrinker.runs + 1, CPUSeconds: (shrinker.cpu + r.cpu).Seconds(),
	}
	c.LongStall = c.Count > 0 && (kept.stallMax > standardStallMax || kept.step > standardStepMax)
	if kept.step > calmStep {
		c.Step = kept.step.Seconds()
	}
	if c.Count == 0 && c.Step == 0 {
		calm, err := t.calm()
		c.Random = err == nil && !slices.ContainsFunc(calm.failures, r.failure.resembles)
	}
	return c
}
