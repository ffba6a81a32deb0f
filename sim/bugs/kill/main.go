// Command kill runs the simulator against each planted bug ("kills the mutants"). Run it in the
// module's root: `make sim-bugs`, or `go run ./sim/bugs/kill`.
//
// By default it runs each bug's regression plan, and exits with code 1 if a plan does not show its
// bug. With -count, or any flag that implies it, it counts the seeds until the simulator finds each
// bug, and exits with code 1 if one is not found.
//
// Arguments restrict it to the bugs with those names.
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
	part         string
	plansDir     string
	file         string
	markdown     bool
	bands        bool
	trial        bugs.Trial
}

func parseFlags() (options, error) {
	var o options
	t := &o.trial
	flag.BoolVar(&o.renew, "renew", false,
		"find and shrink a new plan for each of the named bugs; without names for those whose plan shows nothing")
	flag.StringVar(&o.part, "part", "", "only a part of the bugs: 2/5 is the second fifth, and auto/5 that of the day")
	flag.StringVar(&o.plansDir, "regressions", "sim/testdata/regressions", "the directory of the plans")
	flag.IntVar(&t.Workers, "workers", 2, "processes that run seeds")
	flag.StringVar(&t.Profile, "profile", plan.Profiles[0], "what plans are drawn from")
	flag.Uint64Var(&t.SeedsMax, "seeds-max", 2000, "give a hunt up after this many seeds")
	flag.BoolVar(&o.count, "count", false, "count the seeds until each bug is found; so do the flags below")
	flag.IntVar(&t.Starts, "starts", 3, "hunts for each bug, each from seeds of its own")
	flag.BoolVar(&t.Median, "median", false,
		"end each hunt as soon as it can't change the median of all hunts for that bug")
	flag.BoolVar(&t.Classes, "classes", true, "look also without each class of faults")
	flag.StringVar(&t.Plans, "plans", "", "write the smallest plan that shows each bug to this directory")
	flag.StringVar(&o.file, "json", "", "write the result to a file, as JSON")
	flag.BoolVar(&o.markdown, "markdown", false, "print a table in Markdown")
	flag.BoolVar(&o.bands, "bands", false, "print a short table in Markdown: which bugs take how many seeds")
	flag.Parse()
	flag.Visit(func(f *flag.Flag) {
		switch f.Name {
		case "starts", "median", "classes", "plans", "json", "markdown", "bands":
			o.count = true
		case "seeds-max", "profile":
			o.count = o.count || !o.renew
		}
	})
	if t.Workers < 1 || t.Starts < 1 || t.SeedsMax < 1 {
		return o, errors.New("-workers, -starts and -seeds-max are at least 1")
	}
	if o.count && o.renew {
		return o, errors.New("-renew does not count: leave the flags away that belong to -count")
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
	if selected, err = selectPart(selected, o.part); err != nil {
		return err
	}
	dir, err := os.MkdirTemp("", "lockstep-bugs-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	fmt.Fprintf(os.Stderr, "building a binary with %d bugs\n", len(selected))
	if o.trial.Woven, err = bugs.BuildMutants(ctx, selected, dir); err != nil {
		return err
	}
	switch {
	case o.count:
		return countSeeds(ctx, &o, selected)
	case o.renew:
		return renewPlans(ctx, &o, selected, len(flag.Args()) > 0)
	}
	return checkPlans(ctx, &o, selected)
}
