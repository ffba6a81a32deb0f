package simtest

import (
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// Run runs the clients that setup adds under many seeds. It fails the test at the first seed that
// fails, with the text of a [Failure], or at the end if no call of a client has succeeded. Use one
// Run in each test or subtest, so that the printed command replays it.
func Run(t testing.TB, o Options, setup func(*Sim)) {
	t.Helper()
	failedBefore := t.Failed()
	s, err := newSearch(t.Name(), o, setup)
	if err == nil {
		s.testFailed = func() bool { return !failedBefore && t.Failed() }
		err = s.readEnvironment(t)
	}
	var f *Failure
	if err == nil {
		f, err = s.run()
	}
	switch {
	case err != nil:
		t.Fatal(err)
	case f != nil:
		t.Fatal(f)
	case s.replay:
		t.Logf("the plan passed; see %s", s.dir("replay"))
	default:
		t.Logf("%d seeds from %d on passed: %v of simulated time with %d faults\n%v",
			s.passed, s.o.FirstSeed, s.simulated.Round(time.Second), s.faults, s.calls)
	}
}

// Find is Run without a test: it returns the first failure, or nil if all seeds pass. Use it to
// show that your checks notice a bug. The error is a mistake in the arguments, or says that no call
// succeeded or why the failing run can't be saved. Find ignores the environment.
func Find(o Options, setup func(*Sim)) (*Failure, error) {
	s, err := newSearch("", o, setup)
	if err != nil {
		return nil, err
	}
	return s.run()
}

// debuggerFactor multiplies the watchdog's time in a replay, where a debugger may step through the
// user's code.
const debuggerFactor = 1000

// readEnvironment applies the variables that the package comment lists.
func (s *search) readEnvironment(t testing.TB) (err error) {
	t.Helper()
	if file := os.Getenv("SIMTEST_PLAN"); file != "" {
		if s.plan, err = readPlan(file); err != nil {
			return err
		}
		if name := s.plan.User.Test; name != "" && name != s.test {
			t.Skipf("SIMTEST_PLAN is a plan of %s", name)
		}
		s.replay = true
		if isDebugged() {
			s.o.Watchdog *= debuggerFactor
		}
		return nil
	}
	if text := os.Getenv("SIMTEST_FOR"); text != "" {
		d, err := human.ParseDuration(text)
		if err != nil || d <= 0 {
			return fmt.Errorf("simtest: SIMTEST_FOR is %q; give a time such as 10m", text)
		}
		s.until, s.o.Seeds, s.o.FirstSeed = time.Now().Add(d), math.MaxInt, 1+rand.Uint64N(1e9)
	}
	if text := os.Getenv("SIMTEST_SEEDS"); text != "" {
		from, to, isRange := strings.Cut(text, "-")
		first, err := strconv.ParseUint(from, 10, 62)
		last, _ := strconv.ParseUint(to, 10, 62)
		switch {
		case err != nil, first == 0, isRange && last < first:
			return fmt.Errorf("simtest: SIMTEST_SEEDS is %q; give a number such as 5000, or a range such as 1-200", text)
		case isRange:
			s.o.FirstSeed, s.o.Seeds = first, int(min(last-first+1, math.MaxInt))
		default:
			s.o.Seeds = int(min(first, math.MaxInt))
		}
	}
	if !s.until.IsZero() {
		t.Logf("seeds from %d on", s.o.FirstSeed)
	}
	return nil
}

// isDebugged reports whether a debugger may be attached. Only Linux can rule that out.
func isDebugged() bool {
	status, err := os.ReadFile("/proc/self/status")
	return err != nil || !strings.Contains(string(status), "TracerPid:\t0\n")
}
