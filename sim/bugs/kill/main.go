// Command kill runs the simulator against each planted bug ("kills the mutants"). Run it in the
// module's root: `make sim-bugs`, or `go run ./sim/bugs/kill`.
//
// By default it runs each bug's regression plan, and exits with code 1 if a plan does not show its
// bug. With -count, or any flag that implies it, it measures the CPU time and the seeds until the
// simulator finds each bug, and exits with code 1 if one is not found.
//
// Arguments restrict it to the bugs with those names. For a single name it also prints the bug and
// the failure, and keeps a binary that replays the failure.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/lockstepdb/lockstep/sim/bugs"
	"github.com/lockstepdb/lockstep/sim/plan"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "kill:", err)
		os.Exit(1)
	}
}

// options holds the command's flags.
type options struct {
	count, renew bool
	trial        bugs.Trial
}

func parseFlags() (options, error) {
	var o options
	t := &o.trial
	flag.BoolVar(&o.renew, "renew", false,
		"find and shrink a new plan for each of the named bugs; without names for those whose plan shows nothing")
	flag.StringVar(&t.Plans, "regressions", "sim/testdata/regressions", "the directory of the plans")
	flag.IntVar(&t.Workers, "workers", 2, "processes that run seeds")
	flag.StringVar(&t.Profile, "profile", plan.Profiles[0], "the kind of plan that a seed generates")
	flag.Uint64Var(&t.SeedsMax, "seeds-max", 2000, "give a search up after this many seeds")
	flag.Uint64Var(&t.From, "from", 1, "the first seed of a bug's first search; the next starts a million later")
	flag.DurationVar(&t.ShrinkCPU, "shrink-cpu", bugs.DefaultShrinkCPU, "the most CPU time for shrinking one plan")
	flag.BoolVar(&o.count, "count", false, "measure the CPU time and the seeds until each bug is found")
	flag.IntVar(&t.Starts, "starts", 3, "searches for each bug, each with other seeds; implies -count")
	flag.Parse()
	flag.Visit(func(f *flag.Flag) {
		switch f.Name {
		case "starts":
			o.count = true
		case "seeds-max", "profile", "from":
			o.count = o.count || !o.renew
		}
	})
	if t.Workers < 1 || t.Starts < 1 || t.SeedsMax < 1 {
		return o, errors.New("-workers, -starts and -seeds-max are at least 1")
	}
	if t.ShrinkCPU <= 0 {
		return o, errors.New("-shrink-cpu is a time above 0, such as 3s")
	}
	if o.count && o.renew {
		return o, errors.New("-renew does not count: omit the flags that belong to -count")
	}
	return o, nil
}

func run(ctx context.Context) error {
	o, err := parseFlags()
	if err != nil {
		return err
	}
	selected, err := bugs.Find(flag.Args())
	if err != nil {
		return err
	}
	if len(flag.Args()) == 1 && len(selected) == 1 && !o.count && !o.renew {
		return explainBug(ctx, &o, selected[0])
	}
	dir, err := os.MkdirTemp("", "lockstep-bugs-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	fmt.Fprintln(os.Stderr, "building a binary with all bugs")
	if o.trial.Mutants, err = bugs.BuildBank(ctx, dir); err != nil {
		return err
	}
	// With further CPUs, a worker's garbage collector would use time that depends on the machine.
	if err := os.Setenv("GOMAXPROCS", "1"); err != nil {
		return err
	}
	switch {
	case o.count:
		return countSeeds(ctx, o.trial, selected)
	case o.renew:
		return renewPlans(ctx, &o, selected, len(flag.Args()) > 0)
	}
	_, err = checkPlans(ctx, &o, selected)
	return err
}
