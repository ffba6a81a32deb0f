package e2e

import (
	"debug/elf"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/lockstepdb/lockstep/sim/gotest"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// userModule is a copy of testdata/gotest with an installed binary, both outside the checkout.
type userModule struct{ dir, bin, cache, goCache string }

func newUserModule(t *testing.T) userModule {
	goCache, err := exec.Command("go", "env", "GOCACHE").Output()
	require.NoError(t, err)
	m := userModule{filepath.Join(t.TempDir(), "a user's $module"), t.TempDir(), t.TempDir(), string(goCache)}
	require.NoError(t, os.CopyFS(m.dir, os.DirFS("testdata/gotest")))
	require.NoError(t, exec.Command("cp", binary, filepath.Join(m.bin, "lockstep")).Run())
	return m
}

// sh runs a command line in the module, and requires an exit code.
func (m userModule) sh(t *testing.T, code int, line string) (stdout, stderr string) {
	t.Helper()
	var errs strings.Builder
	cmd := exec.CommandContext(t.Context(), "sh", "-c", line)
	cmd.Dir, cmd.Stderr = m.dir, &errs
	cmd.Env = append(cmd.Environ(), "PATH="+m.bin+":"+os.Getenv("PATH"), "XDG_CACHE_HOME="+m.cache,
		"GOCACHE="+strings.TrimSpace(m.goCache))
	out, _ := cmd.Output()
	require.Equal(t, code, cmd.ProcessState.ExitCode(), "%s\n%.5000s\n%s", line, out, &errs)
	return string(out), errs.String()
}

// results runs a command line of `sim test` with --json, and returns the tests by name.
func (m userModule) results(t *testing.T, code int, line string) map[string]gotest.Test {
	t.Helper()
	out, _ := m.sh(t, code, strings.Replace(line, "sim test", "sim test --json -", 1))
	var result struct{ Tests []gotest.Test }
	require.NoError(t, json.Unmarshal([]byte(out), &result))
	require.NotEmpty(t, result.Tests)
	tests := map[string]gotest.Test{}
	for _, test := range result.Tests {
		tests[test.Name] = test
	}
	return tests
}

// delayedAt returns the different places of a cause's delays.
func delayedAt(cause *gotest.Cause) string {
	var places []string
	for _, d := range cause.Delays {
		places = append(places, d.Place.String())
	}
	return fmt.Sprint(slices.Compact(places))
}

func TestSimTest(t *testing.T) {
	needs(t, "strace", "gcc")
	t.Parallel()
	m := newUserModule(t)
	before := tree(t, m.dir)
	t.Cleanup(func() { assert.Equal(t, before, tree(t, m.dir)) })

	// This runs before the others, which would each compile the patched runtime.
	t.Run("the race of the manual", func(t *testing.T) {
		source, _ := m.sh(t, 0, "cat flaky/hits_test.go")
		assert.Contains(t, document(t, "docs/flaky-tests.md"), source)
		m.sh(t, 0, "lockstep sim test ./flaky --seed 0")
		out, _ := m.sh(t, 1, "lockstep sim test ./flaky --from 1 --seeds 200")
		assert.Regexp(t, `(?s)^FAILED: .*hits_test.go:18: 0 hits`, out)
		// The seed and the number of delays depend on the release of Go.
		delay := regexp.MustCompile(`(?s)cause: it needs only 1 of .*?\n(.*)  replay:`).FindStringSubmatch(out)
		require.NotNil(t, delay, out)
		assert.Regexp(t, `^ +goroutine A \(go at hits_test.go:13\) is held up`, delay[1])
		assert.Contains(t, delay[1], "(TestHitIsCounted) runs hits_test.go:16, 17 and fails at hits_test.go:18")

		// dlv may be missing, which decides the exit code.
		debug := regexp.MustCompile(`debug: (.*)`).FindStringSubmatch(out)[1]
		out, _ = m.sh(t, 0, debug+" || true")
		require.Contains(t, out, "gives the same run (failed)")
		key := regexp.MustCompile(`--seed \d+:(\w+)`).FindStringSubmatch(debug)[1]
		assert.Contains(t, out, "GOSIM_KEYS="+key+"-"+key+" ", "the debugger gets the shrunk run")
		file, err := elf.Open(regexp.MustCompile(`\S+/sim\.test`).FindString(out))
		require.NoError(t, err)
		defer file.Close()
		_, err = file.DWARF()
		assert.NoError(t, err)
	})

	t.Run("failures repeat, or are reported as not repeatable", func(t *testing.T) {
		t.Parallel()
		tests := m.results(t, 1, "lockstep sim test ./failing ./flaky --from 1 --seeds 200")
		for name, places := range map[string]string{
			"TestLockOrder": `^\[failing_test.go:1[67]]$`, "TestLostUpdateInSynctest": `^\[failing_test.go:25]$`,
			"TestLeakInSynctest": `^\[]$`,
		} {
			require.Equal(t, gotest.Failed, tests[name].Status, name)
			assert.True(t, *tests[name].Repeats, name)
			assert.Equal(t, tests[name].Hash, m.results(t, 1, tests[name].Replay)[name].Hash, name)
			cause := tests[name].Cause
			require.NotNil(t, cause, name)
			assert.Regexp(t, places, delayedAt(cause), name)
			assert.Equal(t, cause.Hash, m.results(t, 1, cause.Replay)[name].Hash, name)
		}
		assert.Equal(t, gotest.Failed, tests["TestSignalBeforeWork"].Status)
		assert.True(t, tests["TestLeakInSynctest"].FailsCalm)
		assert.False(t, *tests["TestProcessID"].Repeats)
		assert.Equal(t, map[gotest.Status]int{gotest.Passed: 200}, tests["TestShortTimeout"].Runs)
	})

	t.Run("match", func(t *testing.T) {
		t.Parallel()
		const search = "lockstep sim test ./failing --run Timeout --from 1 --seeds 200 --match "
		slow := m.results(t, 1, search+"' too slow (a.b)'")["TestShortTimeout"]
		m.sh(t, 1, slow.Replay)
		assert.Equal(t, 200, slow.StandardRuns)
		out, _ := m.sh(t, 1, search+"slow")
		assert.Regexp(t, `(?s)cause: only a long stall.*failing_test.go:4\d.*Only an overloaded machine`, out)
		out, _ = m.sh(t, 0, search+"s.ow")
		assert.Regexp(t, "(?s)^PASSED.*passed 200 runs on ordinary machines.*too slow", out)
		m.sh(t, 1, regexp.MustCompile(`replay: (.*)`).FindStringSubmatch(out)[1])
		out, _ = m.sh(t, 2, "lockstep sim test ./causes --run RaceOrStall --from 1 --seeds 100 --match other")
		assert.Regexp(t, `^NOT FOUND.*\n.* of 100 runs on ordinary machines\n.*0 saves`, out)

		race := m.results(t, 1, "lockstep sim test ./causes --run RaceOrStall --from 1 --match saves")["TestRaceOrStall"]
		assert.Equal(t, gotest.Standard, race.Profile)
		assert.Equal(t, "causes_test.go:31: 0 saves", race.Cause.Failure)
		assert.False(t, race.Cause.LongStall)
		assert.Nil(t, race.Cause.Choice)
	})

	t.Run("the calm machine", func(t *testing.T) {
		t.Parallel()
		tests := m.results(t, 1, "lockstep sim test ./causes --run 'Random|LongLoops' --from 0 --seeds 200")
		assert.True(t, tests["TestRandomChoice"].Cause.Random)
		assert.Zero(t, tests["TestRandomChoice"].Cause.Count)
		assert.Regexp(t, `^\[causes_test.go:\d+]$`, delayedAt(tests["TestLostUpdateInLongLoops"].Cause), "a time slice")
		m.sh(t, 0, "lockstep sim test ./causes --run OnCalmMachine --seed 0")
	})

	t.Run("a failure without delays is compared with a run that passes", func(t *testing.T) {
		t.Parallel()
		tests := m.results(t, 1, "lockstep sim test ./contrast --from 1 --seeds 200")
		for name, want := range map[string]string{
			"Clock": "clock 0", "SeededByClock": "clock 0", "Select": "select 37", "Map": "map 45", "LargeMap": "map 5[26]",
			"SyncMap": "map 63", "Number": "number 68", "Secret": "number 69", "Timers": "timer 7[34]",
			"MapAfterNumber": "map 45",
		} {
			choice := tests["Test"+name].Cause.Choice
			require.NotNil(t, choice, name)
			assert.Regexp(t, want, fmt.Sprintf("%s %d", choice.Source, choice.Place.Line), name)
		}
		for _, name := range []string{"TestDialBeforeListen", "TestDialLongBeforeListen"} {
			passing := tests[name].Cause.Passing
			require.NotNil(t, passing, name)
			assert.Equal(t, passing.Hash, m.results(t, 0, passing.Replay)[name].Hash, name)
		}
		out, _ := m.sh(t, 1, tests["TestDialBeforeListen"].Replay)
		assert.Regexp(t, `(?s)passes with 1 delay.*contrast_test.go:78 \(from contrast_test.go:81\).*passes: `, out)
		for name, test := range tests {
			assert.Equal(t, name == "TestMissingServer", test.Cause.Constant, name)
		}
	})

	t.Run("a hang is shrunk with a shorter timeout", func(t *testing.T) {
		t.Parallel()
		file := filepath.Join(t.TempDir(), "timeouts")
		prefix := "TIMEOUTS=" + quote.Word(file) + " "
		const search = "lockstep sim test ./causes --run Heartbeats --from 1 --seeds 1000 --match 'out after 10m0s'"
		cause := m.results(t, 1, prefix+search)["TestHangWithHeartbeats"].Cause
		require.NotNil(t, cause)
		assert.Regexp(t, `^\[hang_test.go:2[34]]$`, delayedAt(cause))
		timeouts, err := os.ReadFile(file)
		require.NoError(t, err)
		assert.Equal(t, []string{"10m0s", "1s", "10m0s", "4s", "10m0s"}, slices.Compact(strings.Fields(string(timeouts))),
			"the real timeout refutes the result of 1s, and confirms that of 4s")
		assert.Equal(t, cause.Hash, m.results(t, 1, prefix+cause.Replay)["TestHangWithHeartbeats"].Hash)
	})

	t.Run("each way to fail", func(t *testing.T) {
		t.Parallel()
		test := m.results(t, 1, "lockstep sim test ./causes --run EachWay --seed 1")["TestEachWayToFail"]
		const place = `causes_test.go:\d+: `
		assert.Regexp(t, "^"+place+"fails without a message;"+place+"recovered;"+place+"in a cleanup$",
			strings.Join(test.Failures, ";"))
		assert.NotContains(t, test.Output, "lockstep sim")
	})

	t.Run("together", func(t *testing.T) {
		t.Parallel()
		m.sh(t, 0, "lockstep sim test ./causes --run OfTwo --seed 1")
		both := m.results(t, 1, "lockstep sim test ./causes --run OfTwo --seed 1 --together")["a run of 2 tests"]
		assert.Regexp(t, "another test has run", both.Failures)
		m.sh(t, 1, both.Cause.Replay)
	})

	t.Run("leaks", func(t *testing.T) {
		t.Parallel()
		m.sh(t, 0, "lockstep sim test ./leaks --seed 1")
		tests := m.results(t, 1, "lockstep sim test ./leaks --leaks --from 0 --seeds 5 --repeat 1")
		for name, test := range tests {
			leaks := strings.HasPrefix(name, "TestLeak")
			assert.Equal(t, leaks, test.Status == gotest.Failed, "%s\n%s", name, test.Output)
			assert.Equal(t, leaks, test.Runs[gotest.Passed] == 0, name)
			assert.Zero(t, test.Differed, name)
		}
		out, _ := m.sh(t, 1, tests["TestLeakSenders"].Replay)
		assert.Regexp(t, `(?s)never continue \(chan send\).*leaks_test.go:18 .*2 goroutines have leaked`, out)
		assert.Equal(t, 1, strings.Count(out, "leak: "), "equal stacks appear once")
		assert.NotContains(t, out, "the simulation lacks")
		out = tests["TestLeakInSubtests"].Output
		assert.Regexp(t, `started by TestLeakInSubtests/first\n.*leaks_test.go:116\n`, out)
		assert.Regexp(t, `started by TestLeakInSubtests/second\n.*leaks_test.go:117\n`, out)
		assert.Equal(t, 2, strings.Count(out, "started by"))
	})

	t.Run("what is not simulated hides no failure", func(t *testing.T) {
		t.Parallel()
		tests := m.results(t, 1, "lockstep sim test ./causes --run Hidden --from 1 --seeds 300")
		for name, test := range tests {
			require.Equal(t, gotest.Failed, test.Status, name)
			assert.Regexp(t, "not counted|fails anyway", test.Failures[0], name)
			assert.Equal(t, name == "TestHiddenByCollector", test.Reason == "", name)
			assert.Equal(t, name == "TestHiddenByCollector", test.CalledGC, name)
			m.sh(t, 1, test.Cause.Replay)
		}
		const sibling = "lockstep sim test ./causes --run NextToChild --from 1 --seeds 100"
		out, _ := m.sh(t, 2, sibling)
		assert.Regexp(t, `failed, perhaps .*not implemented\n +failed, perhaps .*not counted`, out)
		m.sh(t, 1, m.results(t, 1, sibling+" --match 'not counted'")["TestNextToChild"].Replay)
		m.sh(t, 2, "lockstep sim test ./unchecked --run Child --seed 1 --match unchecked_test.go:18")
	})

	t.Run("sockets behave as those of Linux, and none is real", func(t *testing.T) {
		t.Parallel()
		m.sh(t, 0, "go test ./simulated")
		for name, test := range m.results(t, 0, "lockstep sim test ./simulated --from 0 --seeds 10 --repeat 1") {
			assert.Equal(t, 10, test.Runs[gotest.Passed], "%s %s", name, test.Reason)
			assert.Equal(t, []int{10, 0}, []int{test.Twice, test.Differed}, name)
			assert.Equal(t, name == "TestBackgroundStatistics", test.SampledMemory, name)
		}
		_, calls := m.sh(t, 0, "strace -f --seccomp-bpf -e trace=%network,execve lockstep sim test ./simulated --seed 1")
		assert.Contains(t, calls, "-test.run=^TestUDP$")
		assert.NotContains(t, calls, "socket(")
	})

	t.Run("race detector", func(t *testing.T) {
		t.Parallel()
		const race = "CGO_ENABLED=1 lockstep sim test --seed 1 "
		m.sh(t, 0, race+"./simulated -- -race")
		out, _ := m.sh(t, 1, race+"./failing --run DataRace -- -race")
		assert.Regexp(t, `(?s)WARNING: DATA RACE.*replay: .* -- -race\n`, out)
		assert.NotContains(t, out, "NOT REPEATABLE")
	})

	t.Run("what is not simulated is not checked", func(t *testing.T) {
		t.Parallel()
		tests := m.results(t, 2, "lockstep sim test ./unchecked --seed 0")
		for name, reason := range map[string]string{
			"Child": "child process", "Allocations": "memory", "DNS": "DNS", "LeakProfile": "goroutineleak",
			"Descriptors": "/proc", "Signal": "signal", "UnixSocket": "Unix socket", "OtherHost": "192.0.2.1:80",
			"FileTime": "modification time", "Output": "64 MiB", "Spin": "spins", "BlockingCall": "blocks",
			"SocketFile": "into a file", "RetriedCall": "recvmsg", "Finalizer": "runs no finalizer", "Epoll": "epoll_ctl",
		} {
			assert.Equal(t, gotest.NotChecked, tests["Test"+name].Status, name)
			assert.Contains(t, tests["Test"+name].Reason, reason)
		}
		assert.Contains(t, tests["TestSpin"].Output, "unchecked.TestSpin(", "the stacks show where it spins")
		assert.NotContains(t, tests["TestRetriedCall"].Output, "SIGQUIT", "it is ended before the CPU limit")
		assert.Equal(t, gotest.Skipped, tests["TestSkipped"].Status)
		assert.NoDirExists(t, filepath.Join(m.dir, "unchecked/scratch"))
		m.sh(t, 0, "lockstep sim test ./unchecked ./flaky --run 'Hit|Child' --seed 0")
		m.sh(t, 2, "lockstep sim test ./unchecked ./flaky --run 'Hit|Output' --seed 0")
	})

	t.Run("wrong arguments", func(t *testing.T) {
		t.Parallel()
		for args, code := range map[string]int{
			"./flaky --run Nothing": 2, "./simulated --run Synctest/nothing": 2, "./missing": 65, "--run '('": 64,
			"--match ' '": 64, "--debug": 64, "--seed 1 --seeds 2": 64, "-- -coverprofile=x": 64, "''": 64,
			"--json ./...": 64, "--json flaky/hits_test.go": 64, "./flaky -- -bogus": 64,
			"--seed 1:": 64, "--seed 1:x": 64, "--seed 1:step=0": 64, "./flaky --together --run Nothing": 2,
		} {
			m.sh(t, code, "lockstep sim test "+args)
		}
		_, errs := m.sh(t, 69, "GOARCH=386 lockstep sim test ./flaky")
		assert.Contains(t, errs, "linux/386")
		_, errs = m.sh(t, 64, "lockstep sim test -run X")
		assert.Contains(t, errs, "write --run;")
	})
}
