// Command simcover measures which statements of the node the simulator executes. Run it in the
// module's root: `make sim-cover`.
//
// It prints a row for each package that has a file in sim/testdata/uncovered, and exits with code 1
// if a seed fails. The file says why the remaining statements are not executed; see goal.go for its
// format. Files named deprecated*.go are not counted: they keep old exported names for other
// programs, and no node runs them.
//
// The share has no minimum, since executing a statement is far from finding its bugs. Command
// mutate measures that.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"syscall"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "simcover:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	var m measurement
	flag.Uint64Var(&m.from, "from", 1, "the first seed")
	flag.Uint64Var(&m.seeds, "seeds", 1000, "how many seeds to run")
	flag.Uint64Var(&m.workers, "workers", uint64(runtime.NumCPU()), "processes that run seeds")
	list := flag.String("list", "", "print the statements that no seed executes, of one package (such as kv) or all")
	again := flag.Bool("again", false, "report on "+profileFile+", which the last call wrote, and run no seed")
	flag.Parse()
	if flag.NArg() > 0 || m.seeds < 1 || m.workers < 1 {
		return errors.New("it takes only flags, and -seeds and -workers are at least 1; see -help")
	}
	goals, err := readGoals(goalsDir)
	if err != nil {
		return err
	}
	listed, err := selectGoals(goals, *list)
	if err != nil {
		return err
	}
	var failed error
	if !*again {
		if failed = m.run(ctx, goals); failed != nil && !errors.Is(failed, errSeedFailed) {
			return failed
		}
	}
	blocks, err := readProfile(profileFile)
	if err != nil {
		return err
	}
	var reports []*report
	for _, g := range goals {
		r, err := newReport(g, blocks)
		if err != nil {
			return err
		}
		if reports = append(reports, r); listed[g] {
			r.printRemaining(os.Stdout)
		}
	}
	printTable(os.Stdout, reports)
	if *list == "" {
		fmt.Println(`List what remains: make sim-cover ARGS="-again -list all"`)
	}
	return failed
}
