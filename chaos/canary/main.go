// Command canary verifies that the chaos harness detects real bugs. It builds lockstep binaries
// with planted bugs, and requires the harness to catch each within a time limit. The healthy binary
// must then pass under the same faults, because a harness that fails every binary proves nothing.
//
// Run it in the module's root: `make chaos-canary`, or `go run ./chaos/canary
// acknowledged-before-written`. It exits with code 0 if all bugs were caught and the healthy binary
// passed, with 1 otherwise, and with 2 if some tests cannot run on this machine.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"
)

const (
	exitFailed    = 1
	exitUndecided = 2
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code, err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "canary:", err)
	}
	os.Exit(code)
}

func run(ctx context.Context) (code int, err error) {
	s := searcher{}
	flag.DurationVar(&s.limit, "limit", 5*time.Minute, "how long a bug may stay hidden")
	flag.Uint64Var(&s.seed, "seed", 1, "the first seed that faults are drawn from")
	flag.StringVar(&s.out, "out", filepath.Join("reports", "chaos-canary"), "directory for the results")
	flag.Parse()
	canaries, err := selectCanaries(flag.Args())
	if err != nil {
		return exitFailed, err
	}
	rows, err := s.searchAll(ctx, canaries)
	if err != nil {
		return exitFailed, err
	}
	if err := printTable(os.Stdout, rows); err != nil {
		return exitFailed, err
	}
	return exitCode(rows)
}

// exitCode returns the command's exit code for the outcomes, and an error that explains any code
// but 0. A missed bug, or a failure of the binary without bugs, takes precedence over a test that
// was not run.
func exitCode(rows []outcome) (int, error) {
	code, err := 0, error(nil)
	for i := range rows {
		switch r := &rows[i]; {
		case r.notRun != "":
			if code == 0 {
				code, err = exitUndecided, fmt.Errorf("%s was not run: %s", r.bug, r.notRun)
			}
		case !r.caught:
			return exitFailed, errors.New("not every bug was caught")
		case r.healthy != healthyPassed:
			return exitFailed, errors.New("the healthy binary did not pass")
		}
	}
	return code, err
}
