// Command etcdsuite runs etcd's own integration tests with Lockstep processes instead of etcd's
// embedded cluster, and compares the results with exceptions.yaml. `make etcd-suite` runs it, in
// this directory.
//
// The tests come unchanged from their Go module. Only the framework that starts their servers is
// changed, in a temporary copy (build.go). Each test runs in a process of its own (run.go), so a
// panic or a hang affects no other test.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"regexp"
	"slices"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/parallel"
)

const help = `Usage: make etcd-suite ARGS="[flags]"

Runs etcd's integration tests against Lockstep, and compares the results with
internal/compat/etcd/suite/exceptions.yaml. Exit codes: 0 they agree, 1 they differ, 2 the run could not be completed.

`

type options struct {
	binary  string
	run     *regexp.Regexp
	workers int
	timeout time.Duration
	json    bool
	keep    bool
}

func main() {
	o := options{run: regexp.MustCompile("")}
	flag.StringVar(&o.binary, "binary", "../../bin/lockstep", "Lockstep's binary, absolute or from internal/compat/etcd/suite")
	flag.TextVar(o.run, "run", o.run, "only the tests whose `FILE:NAME` matches this regular expression")
	flag.IntVar(&o.workers, "workers", 4, "tests that run at a time")
	flag.DurationVar(&o.timeout, "timeout", 3*time.Minute, "time after which a test counts as failed")
	flag.BoolVar(&o.json, "json", false, "print the summary as JSON")
	flag.BoolVar(&o.keep, "keep", false, "keep the logs even if all results are as listed")
	flag.Usage = func() {
		fmt.Fprint(os.Stderr, help)
		flag.PrintDefaults()
	}
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	agree, err := run(ctx, o)
	if err != nil && ctx.Err() != nil {
		err = context.Cause(ctx)
	}
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "etcdsuite:", err)
		os.Exit(2)
	}
	if !agree {
		os.Exit(1)
	}
}

func run(ctx context.Context, o options) (agree bool, err error) {
	switch {
	case flag.NArg() > 0:
		return false, fmt.Errorf("unexpected argument %q; select tests with --run", flag.Arg(0))
	case o.workers < 1 || o.timeout <= 0:
		return false, errors.New("--workers and --timeout must be above 0")
	}
	if o.binary, err = filepath.Abs(o.binary); err != nil {
		return false, err
	}
	dir, err := os.MkdirTemp("", "etcd-suite-")
	if err != nil {
		return false, err
	}
	defer os.RemoveAll(dir)
	logProgress("copying %s", testsModule)
	if err := copyTests(ctx, o.binary, dir); err != nil {
		return false, err
	}
	tests, err := findTests(os.DirFS(filepath.Join(dir, "integration")))
	if err != nil {
		return false, err
	}
	list, err := readExceptions(exceptionsYAML, tests)
	if err != nil {
		return false, fmt.Errorf("exceptions.yaml: %w", err)
	}
	tests = slices.DeleteFunc(tests, func(t *test) bool { return !o.run.MatchString(t.name) })
	toRun := slices.DeleteFunc(slices.Clone(tests), list.leavesOut)
	if len(toRun) == 0 {
		return false, fmt.Errorf("--run matches %d tests, and none that is not left out; a name looks like "+
			"clientv3/kv_test.go:TestKVPut", len(tests))
	}
	if err := compileTests(ctx, dir, toRun); err != nil {
		return false, err
	}

	logs, err := os.MkdirTemp("", "etcd-suite-logs-")
	if err != nil {
		return false, err
	}
	var finished atomic.Int64
	err = parallel.For(ctx, o.workers, len(toRun), func(_, i int) error {
		t := toRun[i]
		if err := t.run(ctx, o, dir, logs); err != nil {
			return err
		}
		verdict := "passes"
		if len(list.mismatches(t)) > 0 {
			verdict = "UNEXPECTED"
		} else if len(t.outcomes) > 0 {
			verdict = "as listed"
		}
		logProgress("%3d/%d %-10s %s", finished.Add(1), len(toRun), verdict, t.name)
		return nil
	})
	if err != nil {
		return false, errors.Join(err, os.RemoveAll(logs))
	}

	s := list.summarize(tests)
	if o.json {
		err = json.NewEncoder(os.Stdout).Encode(s)
	} else {
		fmt.Print(s)
	}
	if agree = len(s.Unexpected) == 0; agree && !o.keep {
		return true, errors.Join(err, os.RemoveAll(logs))
	}
	logProgress("the logs of the tests and their nodes are in %s", logs)
	return agree, err
}

var startTime = time.Now()

func logProgress(format string, args ...any) {
	fmt.Fprintf(os.Stderr, "%4.0f s  %s\n", time.Since(startTime).Seconds(), fmt.Sprintf(format, args...))
}
