package simtest

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime/debug"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// Failure describes a failing seed, after it was shrunk.
type Failure struct {
	Seed uint64
	// Message says what failed, and At when in simulated time.
	Message string
	At      time.Duration
	// Faults describes the faults that remain in the shrunk plan. It is nil if the run was not
	// shrunk, because the code is not deterministic or breaks a rule of the simulator.
	Faults []string
	// Dir holds plan.yaml and, if the run was shrunk, trace.txt and timeline.html.
	Dir string

	faultsBefore  int
	nodes         int
	logged        []string
	subject       string   // what the message names, such as a key
	related       []string // the calls and log lines that mention it
	waited, stack string
	file          string // the one to open
	replay, debug string
}

// userCheck is the kind of all failures that the user's code causes during a run.
const userCheck = "user"

// The most faults, log lines and related lines that a Failure prints.
const (
	faultsShown  = 8
	loggedShown  = 6
	relatedShown = 10
)

func (s *search) newFailure(p *plan.Plan, dir string, cause *fleet.Failure) *Failure {
	f := &Failure{
		Seed: p.Seed, Message: cause.Message, At: time.Duration(cause.At), Faults: []string{}, Dir: dir,
		faultsBefore: len(p.Faults), nodes: p.Nodes, stack: cmp.Or(s.last.Stack, cause.Detail),
		waited: s.last.Waited, replay: s.replayCommand(dir, false), debug: s.replayCommand(dir, true),
	}
	if cause.Kind != userCheck && cause.Kind != fleet.Determinism {
		f.Message = fmt.Sprintf("Lockstep's own check %q failed, which is not a bug of your code; "+
			"please report it with the saved files: %s", cause.Kind, cause.Message)
	}
	for i := range p.Faults {
		f.Faults = append(f.Faults, s.describeFault(p, i))
	}
	for i := range s.last.Calls {
		c := &s.last.Calls[i]
		if line, ok := strings.CutPrefix(c.What, "log "); ok {
			f.logged = append(f.logged, fmt.Sprintf("%s  %s: %s", seconds(time.Duration(c.At)), c.Client, line))
		}
	}
	f.logged = f.logged[max(0, len(f.logged)-loggedShown):]
	return f
}

// String returns the text that Run prints.
func (f *Failure) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "seed %d failed after %s: %s\n", f.Seed, seconds(f.At), f.Message)
	if f.waited != "" {
		fmt.Fprintln(&b, f.waited)
	}
	if f.Faults != nil {
		fmt.Fprintf(&b, "faults that remain: %d of %d; nodes: %d\n", len(f.Faults), f.faultsBefore, f.nodes)
	}
	for _, line := range f.Faults[:min(len(f.Faults), faultsShown)] {
		fmt.Fprintf(&b, "  %s\n", line)
	}
	if more := len(f.Faults) - faultsShown; more > 0 {
		fmt.Fprintf(&b, "  and %d more\n", more)
	}
	if len(f.related) > 0 {
		fmt.Fprintf(&b, "lines with %q:\n  %s\n", f.subject, strings.Join(f.related, "\n  "))
	}
	if len(f.logged) > 0 {
		fmt.Fprintf(&b, "last log lines:\n  %s\n", strings.Join(f.logged, "\n  "))
	}
	fmt.Fprintf(&b, "see:    %s", filepath.Join(f.Dir, f.file))
	if f.replay != "" {
		fmt.Fprintf(&b, "\nreplay: %s\ndebug:  %s", f.replay, f.debug)
	}
	if f.stack != "" {
		fmt.Fprintf(&b, "\n%s", f.stack)
	}
	return b.String()
}

func seconds(d time.Duration) string { return fmt.Sprintf("%.3f s", d.Seconds()) }

// describeFault returns one line on fault i of the latest run's plan, which has the details.
func (s *search) describeFault(p *plan.Plan, i int) string {
	f := &p.Faults[i]
	what, at, place := string(f.Do), f.At, ""
	switch {
	case f.Do.IsUser():
		name := p.User.Clients[f.Client-1]
		began, ok := s.last.Faults[i]
		if !ok {
			return fmt.Sprintf("%s of %s, which has not begun", f.Do, name)
		}
		at, place = plan.Duration(began.At), began.Stack.Place()
		what = name + map[plan.Kind]string{
			plan.UserPause: " is paused", plan.UserCrash: " crashes and is down", plan.UserCut: " is cut off",
		}[f.Do]
	case f.Node.Node() > 0:
		what += fmt.Sprintf(" (n%d)", f.Node.Node())
	case f.Node != "":
		what += fmt.Sprintf(" (%s)", f.Node)
	}
	// The end of the phase heals all faults.
	if lasts := min(f.For, p.Safety-at); time.Duration(lasts) >= time.Millisecond {
		what += " for " + seconds(time.Duration(lasts))
	}
	return fmt.Sprintf("%s  %s%s", seconds(time.Duration(at)), what, place)
}

// replayCommand returns the shell command that runs the plan in dir, or "" outside a Go test.
func (s *search) replayCommand(dir string, debugger bool) string {
	if s.test == "" {
		return ""
	}
	parts := strings.Split(s.test, "/")
	for i := range parts {
		parts[i] = "^" + regexp.QuoteMeta(parts[i]) + "$"
	}
	file, pattern := filepath.Join(dir, fleet.PlanName), quote.Word(strings.Join(parts, "/"))
	goFlags, dlvFlags := "", ""
	if tags := buildTags(); tags != "" {
		goFlags, dlvFlags = " -tags "+quote.Word(tags), " --build-flags="+quote.Word("-tags "+tags)
	}
	command := "go test" + goFlags + " -run " + pattern
	if debugger {
		command = "dlv test" + dlvFlags + " -- -test.run " + pattern
	}
	if relative, err := filepath.Rel(packageDir, file); err == nil && filepath.IsLocal(relative) {
		file = relative
	}
	return fmt.Sprintf("cd %s && SIMTEST_PLAN=%s %s", quote.Word(packageDir), quote.Word(file), command)
}

// buildTags returns the tags with which the test was built. Without them it may not exist.
func buildTags() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		for _, s := range info.Settings {
			if s.Key == "-tags" {
				return s.Value
			}
		}
	}
	return ""
}

// packageDir is the directory in which go test starts a test: that of its package.
var packageDir, _ = os.Getwd()

// unsafeInPath matches the characters that fileName replaces.
var unsafeInPath = regexp.MustCompile(`[^\w./-]`)

// fileName returns a relative path for a test's name.
func fileName(test string) string {
	return strings.ReplaceAll(unsafeInPath.ReplaceAllString(test, "_"), "..", "__")
}

// encode returns a plan's file, whose first line says how to run it.
func (s *search) encode(p *plan.Plan, dir string) ([]byte, error) {
	text, err := plan.Encode(p)
	_, rest, _ := bytes.Cut(text, []byte("\n")) // a comment on lockstep sim
	how := cmp.Or(s.replayCommand(dir, false), "pass this file as simtest.Options.Plan")
	return append(fmt.Appendf(nil, "# A simulated run of a Go test's clients. Replay: %s\n", how), rest...), err
}
