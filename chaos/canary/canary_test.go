// Package canary verifies that the chaos harness detects real bugs. Its test builds lockstep with
// planted bugs, and requires the harness to catch each within a time limit.
//
// `make chaos-canary` tests all bugs, or those in ARGS. The healthy binary must then pass under the
// same faults, because a harness that fails every binary proves nothing.
package canary

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/lockstepdb/lockstep/chaos/internal/strace"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/lockstepdb/lockstep/internal/testutil/binary"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/sim/bugs"
	"github.com/stretchr/testify/require"
)

var (
	all       = flag.Bool("all", false, "test all bugs, or those named by the arguments, and the healthy binary")
	limit     = flag.Duration("limit", 5*time.Minute, "how long a bug may stay hidden")
	firstSeed = flag.Uint64("seed", 1, "the first seed that faults are drawn from")
	out       = flag.String("out", "reports/chaos-canary", "directory for the results")

	tested, untestable int // numbers of bugs
)

// TestMain exits with code 2 if nothing failed, but a bug cannot be tested on this machine.
func TestMain(m *testing.M) {
	code := m.Run()
	if *all && code == 0 && (untestable > 0 || tested == 0) {
		fmt.Printf("FAIL: %d bugs were tested, and %d cannot be tested here\n", tested, untestable)
		code = 2
	}
	os.Exit(code)
}

// canary is a bug of package sim/bugs, and the run that must detect it.
type canary struct {
	bug string
	// finding is a part of the expected violation or, if the bug only withholds answers, of the
	// reason why the run is not checked. Any other finding does not catch the bug.
	finding string
	// faults are a subset of the default ones, so that a short run injects those that expose the
	// bug. Without faults, strace checks the nodes' syncs.
	faults, length string
}

const (
	notLinearizable = "the history is not linearizable"
	notServed       = "no node served a watch of a prefix"
)

// lostWrite does not depend on timing, so it can run next to other tests.
var lostWrite = canary{"log-not-flushed", notLinearizable, "crash-all", "10s"}

var canaries = []canary{
	{"leader-reads-locally", notLinearizable, "pause,isolate", "20s"},
	// On a busy machine, a shorter run ends before the first snapshot.
	{"snapshot-not-restored", notLinearizable, "kill,stop", "60s"},
	{"retry-applied-twice", notLinearizable, "crash,reset", "20s"},
	lostWrite,
	// This one loses only the last few writes, and on a busy machine often none.
	{"acknowledged-before-written", notLinearizable, "crash-all", "10s"},
	{"get-finds-empty-store", notLinearizable, "kill", "10s"},
	{"future-watch-gets-old-changes", "watches: ", "crash,reset", "10s"},
	{"prefix-watches-refused", notServed, "pause", "10s"},
	{"prefix-watch-falsely-compacted", "a later read showed no compaction", "pause", "10s"},
	{"time-counted-twice", "ended early", "stop,pause", "20s"},
	{"sync-does-nothing", "fdatasync", "", ""},
}

func (c canary) withholdsAnswers() bool { return c.finding == notServed }

func TestEveryCanaryHasABug(t *testing.T) {
	for _, c := range canaries {
		require.NotEmpty(t, c.plantedBug(t).Edits, c.bug)
	}
}

// Without -all only one bug is planted: if the harness misses the loss of an acknowledged write,
// none of its results can be trusted.
func TestPlantedBugsAreCaught(t *testing.T) {
	short.Skip(t, "needs mutants")
	ctx, stop := signal.NotifyContext(t.Context(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	if !*all {
		lostWrite.catch(ctx, t, t.TempDir(), 2) // seed 2 draws three crashes, seed 1 two
		return
	}
	for _, name := range flag.Args() {
		require.True(t, slices.ContainsFunc(canaries, func(c canary) bool { return c.bug == name }),
			"no canary has the bug %q", name)
	}
	healthy, err := binary.Path(t.TempDir())
	require.NoError(t, err)
	for _, c := range canaries {
		if flag.NArg() > 0 && !slices.Contains(flag.Args(), c.bug) {
			continue
		}
		require.NoError(t, ctx.Err())
		t.Run(c.bug, func(t *testing.T) {
			if err := strace.Available(); c.faults == "" && err != nil {
				untestable++
				t.Skip(err)
			}
			tested++
			seed := c.catch(ctx, t, filepath.Join(*out, c.bug, "planted"), *firstSeed)
			findings, err := c.detect(ctx, healthy, filepath.Join(*out, c.bug, "healthy"), seed)
			require.NoError(t, err, "the healthy binary")
			require.Empty(t, findings, "the healthy binary")
		})
	}
}

func (c canary) plantedBug(t *testing.T) bugs.Bug {
	known := slices.Concat(bugs.Bank(), bugs.HostBugs())
	i := slices.IndexFunc(known, func(b bugs.Bug) bool { return b.Name == c.bug })
	require.NotEqual(t, -1, i, "sim/bugs has no bug %q", c.bug)
	return known[i]
}

// catch plants the bug, and tries consecutive seeds until a run finds it. It returns that seed.
func (c canary) catch(ctx context.Context, t *testing.T, dir string, seed uint64) uint64 {
	t.Log("building a binary with", c.bug)
	mutants, err := bugs.BuildBank(ctx, t.TempDir())
	require.NoError(t, err)
	planted, err := mutants.Activate(ctx, new(c.plantedBug(t)))
	require.NoError(t, err)
	for _, variable := range planted.Env { // also for the nodes; the healthy binary ignores it
		name, value, _ := strings.Cut(variable, "=")
		t.Setenv(name, value)
	}
	began := time.Now()
	ctx, cancel := context.WithTimeout(ctx, *limit)
	defer cancel()
	// The cause of inconclusive runs is likely to persist, so three end the search.
	for inconclusive := 0; ctx.Err() == nil && inconclusive < 3; seed++ {
		// An assertion would end the node before a client sees the bug.
		findings, err := c.detect(ctx, planted.Binary, dir, seed, invariant.Variable+"=false")
		if i := slices.IndexFunc(findings, func(f string) bool { return strings.Contains(f, c.finding) }); i >= 0 {
			t.Logf("caught after %v with seed %d: %s", time.Since(began).Round(time.Second), seed, findings[i])
			return seed
		}
		t.Logf("not caught with seed %d; other violations: %q; error: %v", seed, findings, err)
		if err != nil {
			inconclusive++
		}
	}
	t.Fatalf("%s was not caught in %v", c.bug, time.Since(began).Round(time.Second))
	return 0
}

// detect tests a binary once, in a new directory below dir, and returns the violations. An error
// means that the run was inconclusive.
func (c canary) detect(ctx context.Context, binary, dir string, seed uint64, env ...string) ([]string, error) {
	if c.faults == "" {
		_, swept := cluster.Sweep(dir)
		finding, err := strace.Run(ctx, binary, filepath.Join(dir, fmt.Sprint("trace-", time.Now().UnixNano())))
		return slices.Collect(strings.Lines(finding)), errors.Join(swept, err)
	}
	// The binary under test is also the harness, which is safe because no planted bug is in code
	// that the harness uses.
	run := exec.CommandContext(ctx, binary, "chaos", "--json", "--seed", fmt.Sprint(seed), "--for", c.length,
		"--faults", c.faults, "--out", dir)
	run.Env = append(os.Environ(), env...)
	var output bytes.Buffer
	run.Stdout, run.Stderr = &output, os.Stderr
	// The run gets its own process group. Otherwise Ctrl-C would reach it twice, from the terminal
	// and from Cancel, and a second interrupt makes it exit without cleaning up.
	run.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	run.Cancel, run.WaitDelay = func() error { return run.Process.Signal(os.Interrupt) }, time.Minute
	exit := run.Run()
	var summary struct{ Failures, Unchecked []string }
	if err := cmp.Or(ctx.Err(), json.Unmarshal(output.Bytes(), &summary)); err != nil {
		return nil, fmt.Errorf("the run did not finish: %w", errors.Join(exit, err))
	}
	isExpected := func(reason string) bool { return strings.Contains(reason, c.finding) }
	if slices.ContainsFunc(summary.Unchecked, isExpected) && c.withholdsAnswers() {
		return summary.Unchecked, nil
	}
	if len(summary.Failures) == 0 && exit != nil {
		return nil, fmt.Errorf("%w; not checked: %q", exit, summary.Unchecked)
	}
	return summary.Failures, nil
}
