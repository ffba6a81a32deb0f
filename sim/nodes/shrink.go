package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/outcome"
	"github.com/lockstepdb/lockstep/sim/plan"
)

const (
	shrinkTimeMax = time.Minute
	// durationMin is the length below which neither a fault nor a plan is shortened.
	durationMin = plan.Duration(time.Second)
)

// scheduleRounds lists, for each round of shrinking, the schedules that a candidate tries, relative
// to the one that failed last. Any change of the plan gives another order of goroutines, so a run
// that passes proves little. The first round is quick, and the second uses the remaining time.
var scheduleRounds = [][]uint64{{0, 1}, {2, 3, 4, 5}}

// loggedWorkloads finds the workloads in the merged log, since a run that crashes has no Outcome.
var loggedWorkloads = regexp.MustCompile(`; workloads \[(.*)\]`)

// shrinkAndPrint reduces a saved failure, and saves the result in a directory below it.
func (c *command) shrinkAndPrint(ctx context.Context, failed *result) error {
	original, err := readPlan(filepath.Join(failed.reportDir, outcome.PlanFile))
	if err != nil {
		return err
	}
	best, check, runs, began := *failed, failed.checks()[0], 0, time.Now()
	best.plan, best.reportDir, best.twice = original, "", false
	c.printWrapped("\nshrinking %s for up to %.0f s; Ctrl-C stops early\n", describe(best.job), shrinkTimeMax.Seconds())
	status := func() string {
		return fmt.Sprintf("%s shrinking: %s after %s", progress.Bar(time.Since(began).Seconds(),
			shrinkTimeMax.Seconds()), describe(best.job), human.Count(runs, "run"))
	}
	limited, cancel := context.WithTimeout(ctx, shrinkTimeMax)
	defer cancel()
	workloads := failed.Workloads
	log, _ := os.ReadFile(filepath.Join(failed.reportDir, outcome.LogFile))
	if m := loggedWorkloads.FindSubmatch(log); workloads == nil && m != nil {
		workloads = strings.Fields(string(m[1]))
	}
	for _, offsets := range scheduleRounds {
		shrink(best.job, workloads, func(candidate job) bool {
			jobs := slices.Repeat([]job{candidate}, len(offsets))
			for i, offset := range offsets {
				jobs[i].schedule = best.schedule + offset
			}
			for r, err := range c.runAll(limited, slices.Values(jobs), status) {
				if err != nil {
					break
				}
				if runs++; slices.Contains(r.checks(), check) {
					best = r
					return true
				}
			}
			return false
		})
	}
	if best.plan == original && len(best.without) == len(failed.without) {
		return fmt.Errorf("no smaller plan failed in %s", human.Count(runs, "run"))
	}

	best.reportDir = filepath.Join(failed.reportDir, "shrunk")
	if err := best.savePlan(best.reportDir + ".yaml"); err != nil {
		return err
	}
	if err := c.runForReport(ctx, &best); err != nil {
		return err
	}
	if err := c.saveReport(ctx, &best); err != nil {
		return err
	}
	text, err := os.ReadFile(best.planFile)
	if err != nil {
		return err
	}
	c.printf("shrunk in %s to %s\n", human.Count(runs, "run"), describe(best.job))
	for line := range strings.Lines(string(text)) {
		if !strings.HasPrefix(line, "#") {
			c.printf("  %s", line)
		}
	}
	if len(best.Workloads) > 0 {
		c.printWrapped("workloads  %s\n", strings.Join(best.Workloads, ", "))
	}
	c.printf("It fails with\n")
	c.summary.Shrunk = c.replayCommand(best.job)
	c.printRun(&best, c.summary.Shrunk)
	return nil
}

func describe(j job) string {
	text := fmt.Sprintf("%s in %v", human.Count(len(j.plan.Faults), "fault"), j.plan.Safety)
	if len(j.without) > 0 {
		text += ", without " + human.Count(len(j.without), "workload")
	}
	return text
}

// shrink offers ever smaller variants of j to fails, until none of them fails. Each variant is
// derived from the last one that failed.
func shrink(j job, allWorkloads []string, fails func(job) bool) {
	for progressed := true; progressed; {
		progressed = false
		try := func(edit func(*job, *faults.Plan)) bool {
			candidate, p := j, *j.plan
			candidate.plan, p.Faults = &p, slices.Clone(p.Faults)
			if edit(&candidate, &p); p.Validate() != nil || !fails(candidate) {
				return false
			}
			j, progressed = candidate, true
			return true
		}
		dropChunks(len(j.plan.Faults), func(from, to int) bool {
			return try(func(_ *job, p *faults.Plan) { p.Faults = slices.Delete(p.Faults, from, to) })
		})
		// The plan is shortened before the workloads are dropped, since that makes all runs faster.
		for j.plan.Safety >= 2*durationMin && try(func(_ *job, p *faults.Plan) { halvePlan(p) }) {
		}
		workloads := slices.DeleteFunc(slices.Clone(allWorkloads),
			func(name string) bool { return slices.Contains(j.without, name) })
		dropChunks(len(workloads), func(from, to int) bool {
			dropped := try(func(j *job, _ *faults.Plan) { j.without = slices.Concat(j.without, workloads[from:to]) })
			if dropped {
				workloads = slices.Concat(workloads[:from], workloads[to:])
			}
			return dropped
		})
		for i := range j.plan.Faults {
			for j.plan.Faults[i].For >= 2*durationMin && try(func(_ *job, p *faults.Plan) {
				p.Faults[i].For = half(p.Faults[i].For)
			}) {
			}
		}
	}
}

// dropChunks offers drop all of n items, then halves, and so on down to single items. drop reports
// whether it has removed the items from the index from up to, but excluding, the index to.
func dropChunks(n int, drop func(from, to int) bool) {
	for size := n; n > 0; size = (min(size, n) + 1) / 2 {
		for from := 0; from < n; {
			if to := min(n, from+size); drop(from, to) {
				n -= to - from
			} else {
				from = to
			}
		}
		if size == 1 {
			return
		}
	}
}

// halvePlan halves the plan's length. It moves the faults forward, and shortens only those that
// would outlast the plan.
func halvePlan(p *faults.Plan) {
	p.Safety = half(p.Safety)
	for i := range p.Faults {
		f := &p.Faults[i]
		f.At = half(f.At)
		f.For = max(0, min(f.For, p.Safety-f.At))
	}
}

// half rounds to milliseconds, so that the plan stays easy to read.
func half(d plan.Duration) plan.Duration {
	return plan.Duration(time.Duration(d / 2).Truncate(time.Millisecond))
}
