package main

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/lockstepdb/lockstep/internal/compat/etcd/suite/testenv"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// outcome says how a test or subtest did not pass.
type outcome string

const (
	failed  outcome = "failed"
	skipped outcome = "skipped"         // by the test itself
	noNode  outcome = "started no node" // it passed, but says nothing about Lockstep
	varies  outcome = "varies"          // only in the list: it is run, and any result is accepted
	leftOut outcome = "left out"        // it is not run
)

// test is one of etcd's test functions.
type test struct {
	name     string // file:function
	file     string // relative to etcd's directory integration
	function string
	outcomes map[string]outcome // by the name of the test or its subtests; empty if all passed
}

var testFunction = regexp.MustCompile(`(?m)^func (Test\w*)\(\w+ \*testing\.T\)`)

// findTests returns the tests in all Go files of a directory tree.
func findTests(tree fs.FS) (tests []*test, err error) {
	err = fs.WalkDir(tree, ".", func(file string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(file, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(tree, file)
		for _, m := range testFunction.FindAllStringSubmatch(string(source), -1) {
			tests = append(tests, &test{name: file + ":" + m[1], file: file, function: m[1]})
		}
		return err
	})
	return tests, err
}

// pkg returns the directory of the test's package within its module.
func (t *test) pkg() string { return path.Join("integration", path.Dir(t.file)) }

// run runs the test from the copy in dir, and sets its outcomes. The test's process exits with this
// one, and its nodes exit with it.
func (t *test) run(ctx context.Context, o options, dir, logs string) error {
	logs = filepath.Join(logs, t.pkg(), t.function)
	data, err := os.MkdirTemp(dir, "data")
	if err := errors.Join(err, os.MkdirAll(logs, 0o700)); err != nil {
		return err
	}
	defer os.RemoveAll(data)
	log, err := process.OpenLog(filepath.Join(logs, "test.log"), 0o600)
	if err != nil {
		return err
	}
	// The test's own timeout prints its goroutines, but does not cover TestMain.
	bounded, cancel := context.WithTimeout(ctx, 2*o.timeout)
	defer cancel()
	command := exec.CommandContext(bounded, filepath.Join(dir, t.pkg(), testBinary),
		"-test.v", "-test.run=^"+t.function+"$", "-test.timeout="+o.timeout.String())
	command.Dir, command.Stdout, command.Stderr = filepath.Join(dir, t.pkg()), log.File, log.File
	command.Env = append(os.Environ(), "TMPDIR="+data, testenv.Binary+"="+o.binary, testenv.Logs+"="+logs,
		testenv.Certificates+"="+filepath.Join(dir, certificatesDir))
	p, err := process.Start(command, log, process.OnThread)
	if err != nil {
		return err
	}
	succeeded := p.Wait().Code == 0
	printed, err := os.ReadFile(log.Name())
	t.outcomes = parseOutcomes(t, string(printed), succeeded)
	if _, err := os.Stat(filepath.Join(logs, "node-1.log")); err != nil && len(t.outcomes) == 0 {
		t.outcomes[t.name] = noNode
	}
	return errors.Join(err, ctx.Err())
}

var resultLine = regexp.MustCompile(`(?m)^ *--- (FAIL|SKIP): (\S+) \(`)

// parseOutcomes reads the output of -test.v. It returns the skipped tests, and the failed ones that
// have no failed subtest. If the process was cut short, or failed after the test had passed, the
// test has failed as a whole.
func parseOutcomes(t *test, printed string, succeeded bool) map[string]outcome {
	found, anyFailed := map[string]outcome{}, false
	for _, m := range resultLine.FindAllStringSubmatch(printed, -1) {
		if name := t.file + ":" + m[2]; m[1] == "SKIP" {
			found[name] = skipped
		} else if !strings.Contains(printed, "--- FAIL: "+m[2]+"/") {
			found[name], anyFailed = failed, true
		}
	}
	if !succeeded && !(anyFailed && strings.Contains(printed, "\nFAIL\n")) {
		return map[string]outcome{t.name: failed}
	}
	return found
}
