package gotest

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/process"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
)

// The second run of a seed collects garbage at other moments, which must not matter.
const firstGOGC, secondGOGC = "GOGC=200", "GOGC=50"

// Status is the result of a run or a test.
type Status string

// The values of Status.
const (
	Passed     Status = "passed"
	Failed     Status = "failed"
	Skipped    Status = "skipped"
	NotChecked Status = "not checked"
	// FailedOtherwise is a failure without the text of Search.Match.
	FailedOtherwise Status = "failed otherwise"
)

// A Run is the result of one test with one seed.
type Run struct {
	Status   Status `json:"status"`
	Reason   string `json:"reason,omitempty"` // why it was not checked
	Ended    bool   `json:"ended,omitempty"`  // at a limit, so it may hang
	Seed     uint64 `json:"seed"`
	Schedule string `json:"schedule,omitempty"`
	Hash     string `json:"trace_hash,omitempty"`
	Repeats  *bool  `json:"repeats,omitempty"` // nil unless the seed ran twice
	Output   string `json:"output,omitempty"`
	// SampledMemory means that a background goroutine got zeros for statistics of memory.
	SampledMemory bool `json:"sampled_memory,omitempty"`

	simulated, cpu time.Duration
}

// command returns the additional variables and the arguments of a run. selector is the flag that
// selects or lists tests.
func (b *Binary) command(selector string, s schedule, temp string) (env, args []string) {
	// The C library's resolver would open real sockets. Virtual time needs the timers of Go 1.23.
	// A signal for preemption can cut a system call short, such as one that reads a directory.
	godebug := strings.TrimPrefix(os.Getenv("GODEBUG")+",netdns=go,asynctimerchan=0,asyncpreemptoff=1", ",")
	gorace := strings.TrimSpace(os.Getenv("GORACE") + " atexit_sleep_ms=0")
	zone := cmp.Or(os.Getenv("TZ"), "UTC") // Loading the machine's zone would take steps.
	env = append(s.env(), "TZ="+zone, "TMPDIR="+temp, "GOTMPDIR=", "GODEBUG="+godebug, "GORACE="+gorace)
	return env, append([]string{"-test.v", selector}, b.args...)
}

// makeTempDir creates a run's temporary directory. A path can affect a run, for example as the key
// of a map, so a seed always gets the same one unless that is taken.
func (b *Binary) makeTempDir(selector string, seed uint64) (string, error) {
	for attempt := 0; ; attempt++ {
		hash := sha256.Sum256(fmt.Appendln(nil, b.importPath, selector, seed, attempt))
		dir := filepath.Join(TempDir(), fmt.Sprintf("sim-test-%.6x", hash))
		if err := os.Mkdir(dir, 0o700); !errors.Is(err, os.ErrExist) {
			return dir, err
		}
	}
}

// run starts one process. An error means that there is no result, not that the test failed.
func (b *Binary) run(ctx context.Context, selector string, s schedule, gogc string) (Run, error) {
	temp, err := b.makeTempDir(selector, s.seed)
	if err != nil {
		return Run{}, err
	}
	defer os.RemoveAll(temp)
	output, err := os.CreateTemp(filepath.Dir(b.path), "output")
	if err != nil {
		return Run{}, err
	}
	defer os.Remove(output.Name())
	defer output.Close()

	env, args := b.command(selector, s, temp)
	cmd := exec.Command(b.path, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = b.dir, output, output
	cmd.Env = slices.Concat(cmd.Environ(), env, []string{gogc})
	p, err := process.Start(cmd, nil, process.OnThread)
	if err != nil {
		return Run{}, err
	}
	exceeded := b.watch(ctx, p, output)
	if exceeded != "" {
		requestStacks(p)
		defer time.AfterFunc(quitWaitMax, func() { p.Signal(syscall.SIGKILL) }).Stop()
	}
	status := p.Wait()
	text, err := io.ReadAll(io.NewSectionReader(output, 0, outputBytesMax))
	if len(text) == outputBytesMax {
		exceeded = tooMuchOutput
	}
	r := classify(string(text), status, exceeded)
	r.Reason = strings.Replace(r.Reason, "("+b.dir+"/", "(", 1)
	r.Seed, r.Schedule = s.seed, s.String()
	r.cpu = cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()
	return r, errors.Join(err, ctx.Err())
}

var (
	subtestLine     = regexp.MustCompile(`=== (?:RUN|CONT) +(\w+/[^/\n]+)`)
	reportLine      = regexp.MustCompile(`\nlockstep sim: run 0x(\w+) took (\d+ns), sampled memory: (\w+)\n`)
	unsupportedLine = regexp.MustCompile(`\nlockstep sim: not simulated: (.*)\n`)
	// Go allows this for a timer or a sync.Cond from outside any bubble, but here all are in one.
	otherBubbleLine = regexp.MustCompile(`fatal error: .*synctest .* from outside bubble`)
)

// classify interprets the output of a process. exceeded is the limit at which it was ended, or "".
func classify(output string, exit process.ExitStatus, exceeded string) Run {
	r := Run{Status: NotChecked, Output: reportLine.ReplaceAllString(output, "")}
	if report := reportLine.FindStringSubmatch(output); report != nil {
		r.Hash, r.SampledMemory = report[1], report[3] == "true"
		r.simulated, _ = time.ParseDuration(report[2]) // the pattern allows only durations
	}
	// The lines of subtests are indented.
	hasResult := func(word string) bool {
		return strings.Count(output, "--- "+word+": ") > strings.Count(output, "    --- "+word+": ")
	}
	switch unsupported := unsupportedLine.FindStringSubmatch(output); {
	case unsupported != nil:
		r.Reason = unsupported[1]
		before, _, _ := strings.Cut(output, unsupported[0])
		if started := subtestLine.FindAllStringSubmatch(before, -1); started != nil {
			last := regexp.QuoteMeta(started[len(started)-1][1])
			r.Reason += "; for its other subtests, try -- -skip " + quote.Word(last+"$")
		}
	case exceeded != "":
		r.Ended = true
		r.Reason = fmt.Sprintf("%s, and was ended at %v of virtual time", exceeded, r.simulated.Round(time.Millisecond))
	case exit.Signal == syscall.SIGKILL:
		r.Reason = "was killed, perhaps for lack of memory"
	case exit.Code != 0 && otherBubbleLine.MatchString(output):
		r.Reason = "shares a timer, channel or sync.Cond between synctest.Test and other code"
	case exit.Code != 0:
		r.Status = Failed
	case r.Hash == "":
		r.Reason = "redirects stderr, or exits without package os"
	case hasResult("PASS") && !strings.Contains(output, "testing: warning: no tests to run"):
		r.Status = Passed
	case hasResult("FAIL"): // TestMain has ignored it
		r.Status = Failed
	default:
		r.Status = Skipped
	}
	return r
}

// DebugCommand returns the shell command that runs the test's seed under Delve.
func (t *Test) DebugCommand(profile string) (string, error) {
	b, selector := t.binary, "-test.run="+t.Pattern
	temp, err := b.makeTempDir(selector, t.Seed)
	if err != nil {
		return "", err
	}
	env, args := b.command(selector, drawSchedule(t.Seed, profile), temp)
	dlv := []string{"dlv", "exec", "--allow-non-terminal-interactive", b.path, "--"}
	return fmt.Sprintf("(cd %s && mkdir -m 700 %s && trap %s EXIT && env %s)", quote.Word(b.dir), quote.Word(temp),
		quote.Word("rm -rf "+quote.Word(temp)), quote.Words(slices.Concat(env, dlv, args)...)), os.Remove(temp)
}
