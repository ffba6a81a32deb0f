package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
)

// testScript runs the tests in $0. The limit on CPU time ends a mutant's endless loop, however busy
// the machine is, and the timeout ends a deadlock.
const testScript = `ulimit -t 120 && exec "$0" -test.short -test.failfast -test.parallel=8 -test.timeout=5m`

// failedTest matches the name of the first failed test, or the timeout, in the output of tests.
var failedTest = regexp.MustCompile(`(?m)^--- FAIL: (\S+)|^panic: test (timed out)`)

// hashOfTests identifies a package's tests, so that a journal has no results of earlier ones.
func hashOfTests(dir string) (sum string) {
	files, _ := filepath.Glob(dir + "/*_test.go")
	for _, file := range files {
		text, _ := os.ReadFile(file) // the build reports an unreadable file
		sum = hash(sum, string(text))
	}
	return sum
}

// testRunner returns a function that runs the short tests of a package with a mutant, and returns
// the name of a test that fails, or "". Its first call builds the tests, and requires that they
// pass without a mutant.
func (e *experiment) testRunner(ctx context.Context, dir string) func(number int) (string, error) {
	binary := filepath.Join(e.temp, strings.ReplaceAll(dir, "/", "_")+".test")
	run := func(number int) (string, error) {
		c := withMutant(exec.CommandContext(ctx, "sh", "-c", testScript, binary), number)
		c.Dir = dir
		out, err := c.CombinedOutput()
		if failure := new(exec.ExitError); ctx.Err() != nil || !errors.As(err, &failure) {
			return "", errors.Join(ctx.Err(), err)
		}
		if name := failedTest.FindSubmatch(out); name != nil {
			return string(name[1]) + string(name[2]), nil
		}
		return "crash", nil
	}
	prepare := sync.OnceValue(func() error {
		if err := runGo(ctx, "test", "-c", "-vet=off", "-overlay", e.overlay, "-o", binary, "./"+dir); err != nil {
			return err
		}
		test, err := run(0)
		if test != "" {
			err = fmt.Errorf("%s: %s fails without a mutant", dir, test)
		}
		return err
	})
	return func(number int) (string, error) {
		if err := prepare(); err != nil {
			return "", err
		}
		return run(number)
	}
}
