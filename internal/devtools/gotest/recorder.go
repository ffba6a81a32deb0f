package main

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"
)

// event is a line of `go test -json`, as `go doc cmd/test2json` describes it.
type event struct {
	Action     string
	Package    string
	ImportPath string // the package that a line of build output is about
	Test       string
	Elapsed    float64
	Output     string
	Key, Value string // of an attribute, see testing.T.Attr
}

// key identifies a test, or a package if test is empty.
type key struct{ pkg, test string }

// outputLinesMax bounds the output that is kept for one test. The newest lines stay.
const outputLinesMax = 2000

// recorder counts test results, and prints what `go test` would print.
type recorder struct {
	// mu guards the fields below, since the runs with and without the race detector are concurrent.
	mu                      sync.Mutex
	out                     io.Writer
	output                  map[key][]string
	passed, failed, skipped int
	failures                []failure
	skips                   []skip
	broken                  bool // something other than a test has failed
}

// failure is a failed test, with the output lines that show how to rerun it or where it raced.
type failure struct {
	key
	rerun []string
}

type skip struct {
	key
	reason string
}

func newRecorder(out io.Writer) *recorder {
	return &recorder{out: out, output: map[key][]string{}}
}

// testAll runs `go test` with args. The parameter `race` selects the packages that get the race
// detector: all for "on", those that splitByRace selects for "auto", and otherwise none.
func (r *recorder) testAll(race string, args []string) error {
	// Linking without debug information takes two thirds of the time. Vet is off because `make
	// lint` runs it, and more thoroughly.
	args = append([]string{"-ldflags=-w", "-vet=off"}, args...)
	flags, patterns := splitArgs(args)
	atOnce := (runtime.GOMAXPROCS(0) + extraParallelism + 1) / 2
	if race != "auto" || len(patterns) == 0 {
		args = append([]string{"-p", fmt.Sprint(2 * atOnce)}, args...)
		if race == "on" {
			args = slices.Concat([]string{"-race"}, raceArgs, args)
		}
		return r.test(args)
	}
	all, err := listPackages(patterns)
	if err != nil {
		return err
	}
	raced, plain := splitByRace(all)
	if len(raced) == 0 || len(plain) == 0 {
		atOnce *= 2
	}
	flags = append([]string{"-p", fmt.Sprint(atOnce)}, flags...)
	// Test the packages with and without the race detector at once, so that one group can use the
	// CPU while the other waits.
	var (
		group    sync.WaitGroup
		problems [2]error
	)
	calculate, calculators := cpuBoundOf(raced)
	if slices.Contains(flags, "-run") || slices.Contains(flags, "-skip") {
		calculators = nil // the user's -run or -skip chooses the tests
	}
	if len(raced) > 0 {
		args := slices.Concat([]string{"-race"}, raceArgs, flags)
		if len(calculators) > 0 {
			args = append(args, "-skip", calculate)
		}
		group.Go(func() { problems[0] = r.test(append(args, raced...)) })
	}
	group.Go(func() {
		if len(plain) > 0 {
			problems[1] = r.test(slices.Concat(flags, plain))
		}
		if len(calculators) > 0 {
			problems[1] = errors.Join(problems[1],
				r.test(slices.Concat(flags, []string{"-run", calculate}, calculators)))
		}
	})
	group.Wait()
	return errors.Join(problems[:]...)
}

// test runs `go test -json` and records its events.
func (r *recorder) test(args []string) error {
	c := exec.Command("go", append([]string{"test", "-json"}, args...)...)
	c.Stderr = os.Stderr
	pipe, err := c.StdoutPipe()
	if err != nil {
		return err
	}
	if slices.Contains(args, "-race") {
		c.Env = append(os.Environ(), raceEnv...)
	}
	r.mu.Lock()
	fmt.Fprintln(r.out, "go test", strings.ReplaceAll(strings.Join(args, " "), module+"/", "./"))
	r.mu.Unlock()
	if err := c.Start(); err != nil {
		return err
	}
	explained := r.follow(pipe)
	if err := c.Wait(); err != nil && !explained {
		return fmt.Errorf("go test: %w", err)
	}
	return nil
}

// follow reads the output of `go test -json` until it ends, and records each event. It reports
// whether any test or build has failed.
func (r *recorder) follow(in io.Reader) (failed bool) {
	lines := bufio.NewReader(in)
	for {
		line, err := lines.ReadBytes('\n')
		var e event
		if len(line) > 0 {
			r.mu.Lock()
			if json.Unmarshal(line, &e) == nil && e.Action != "" {
				r.handleEvent(e)
				failed = failed || e.Action == "fail" || e.Action == "build-fail"
			} else {
				fmt.Fprint(r.out, string(line)) // not JSON: print it unchanged
			}
			r.mu.Unlock()
		}
		if err != nil {
			return failed
		}
	}
}

func (r *recorder) handleEvent(e event) {
	k := key{e.Package, e.Test}
	switch e.Action {
	case "output":
		r.appendOutput(k, e.Output)
	case "attr":
		fmt.Fprintf(r.out, "  %s %s %s: %s\n", short(e.Package), e.Test, e.Key, e.Value)
	case "build-output":
		fmt.Fprint(r.out, e.Output)
	case "build-fail":
		r.broken = true
	case "pass", "fail", "skip":
		if e.Test == "" {
			r.endPackage(k, e)
		} else {
			r.endTest(k, e)
		}
		delete(r.output, k)
	}
}

func (r *recorder) appendOutput(k key, line string) {
	if lines := r.output[k]; len(lines) >= outputLinesMax {
		r.output[k] = append(lines[:0:0], lines[len(lines)/2:]...)
	}
	r.output[k] = append(r.output[k], line)
}

func (r *recorder) endTest(k key, e event) {
	switch e.Action {
	case "pass":
		r.passed++
	case "skip":
		r.skipped++
		r.skips = append(r.skips, skip{k, reasonOf(r.output[k])})
	case "fail":
		r.failed++
		r.failures = append(r.failures, failure{k, append(rerunLines(r.output[k]), racingAccesses(r.output[k])...)})
		fmt.Fprint(r.out, strings.Join(r.output[k], ""))
	}
}

// endPackage prints the package's own line: ok, FAIL or no test files.
func (r *recorder) endPackage(k key, e event) {
	switch e.Action {
	case "fail":
		fmt.Fprint(r.out, strings.Join(r.output[k], ""))
		r.broken = true
		if !slices.ContainsFunc(r.failures, func(f failure) bool { return f.pkg == k.pkg }) {
			// The package does not build, or its test binary failed outside of a test.
			r.failures = append(r.failures, failure{key: key{k.pkg, "(the package itself)"}})
		}
	case "skip":
		fmt.Fprintf(r.out, "?   \t%s\t[no test files]\n", k.pkg)
	default:
		fmt.Fprintf(r.out, "ok  \t%s\t%v\n",
			k.pkg, time.Duration(e.Elapsed*float64(time.Second)).Round(time.Millisecond))
	}
}

var (
	framing  = regexp.MustCompile(`^\s*(=== |--- )`)
	position = regexp.MustCompile(`^\s*\S+\.go:\d+:\s*`)
)

// reasonOf extracts the message of t.Skip from a test's output.
func reasonOf(output []string) string {
	var words []string
	for _, line := range output {
		if framing.MatchString(line) {
			continue
		}
		if text := strings.TrimSpace(position.ReplaceAllString(line, "")); text != "" {
			words = append(words, text)
		}
	}
	if len(words) == 0 {
		return "it gives no reason"
	}
	return strings.Join(words, " ")
}

// rerunLinesMax bounds how many lines of a failed test's output are repeated in the summary.
const rerunLinesMax = 3

// rerunHint matches the lines in which rapid, the simulator, the fuzzer and package seeds say how
// to reproduce a failure.
var rerunHint = regexp.MustCompile(`-rapid\.seed=|replay: |go test -run`)

func rerunLines(output []string) (lines []string) {
	for _, line := range output {
		line = strings.TrimSpace(position.ReplaceAllString(line, ""))
		if len(lines) < rerunLinesMax && rerunHint.MatchString(line) && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	return lines
}

// close prints the summary and returns the exit code.
func (r *recorder) close() int {
	if len(r.skips) > 0 {
		fmt.Fprintln(r.out, "\nSkipped, and what would enable it:")
		for _, s := range r.skips {
			fmt.Fprintf(r.out, "  %s %s: %s\n", short(s.pkg), s.test, s.reason)
		}
	}
	if len(r.failures) > 0 {
		fmt.Fprintln(r.out, "\nFailed:")
		for _, f := range r.failures {
			fmt.Fprintf(r.out, "  %s %s\n", short(f.pkg), f.test)
			for _, line := range f.rerun {
				fmt.Fprintf(r.out, "    %s\n", line)
			}
		}
	}
	if r.broken && r.failed == 0 {
		r.failed++ // a package that does not build has no failed test
	}
	fmt.Fprintf(r.out, "\n%d passed, %d failed, %d skipped\n", r.passed, r.failed, r.skipped)
	if r.failed > 0 {
		return 1
	}
	return 0
}

const module = "github.com/lockstepdb/lockstep"

func short(pkg string) string {
	return strings.TrimPrefix(strings.TrimPrefix(pkg, module), "/")
}

func firstLine(s string) string {
	line, _, _ := strings.Cut(strings.TrimSpace(s), "\n")
	return line
}
