package main

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/chaos/strace"
	"github.com/stretchr/testify/require"
)

// One canary is part of every test run: if the harness misses the loss of an acknowledged write,
// none of its results can be trusted.
func TestALostWriteIsCaught(t *testing.T) {
	if testing.Short() {
		t.Skip("it builds a binary and runs a cluster of real processes: left out by -short")
	}
	some, err := selectCanaries([]string{"acknowledged-before-written"})
	require.NoError(t, err)
	c := &some[0]
	binary, err := build(t.Context(), c.plantedBug(), t.TempDir())
	require.NoError(t, err)
	// seed 2 draws three crashes, seed 1 two
	h := searcher{limit: 6 * time.Minute, seed: 2, out: t.TempDir()}
	r := outcome{}
	h.search(t.Context(), c, binary, &r)
	require.True(t, r.caught, r.finding)
	t.Logf("caught after %v under seed %d: %s", r.after.Round(time.Second), r.seed, r.finding)
}

func TestEveryCanaryHasABug(t *testing.T) {
	for _, c := range canaries() {
		require.NotEmpty(t, c.plantedBug().Edits, c.bug)
	}
	_, err := selectCanaries([]string{"no-such-bug"})
	require.ErrorContains(t, err, "no-such-bug")
}

// fakeDetector returns a detector with a prepared result for each run: an error or findings. The
// last result repeats. A nil result passes, but as the last one it blocks until cancellation.
func fakeDetector(answers ...any) detector {
	return func(ctx context.Context, _, _ string, seed uint64) ([]string, error) {
		switch a := answers[min(int(seed), len(answers))-1].(type) {
		case error:
			return nil, a
		case []string:
			return a, nil
		}
		if int(seed) >= len(answers) {
			<-ctx.Done()
		}
		return nil, ctx.Err()
	}
}

func TestSearch(t *testing.T) {
	for _, c := range []struct {
		name string
		look detector
		want outcome
	}{
		{"found by the fourth run", fakeDetector(nil, errors.New("busy"), []string{"node 1 ended"},
			[]string{"node 1 ended", "stale"}), outcome{caught: true, seed: 4, finding: "stale"}},
		{"accused of something else", fakeDetector([]string{"node 1 ended"}, nil),
			outcome{seed: 3, finding: "accused of something else: node 1 ended"}},
		{"hidden", fakeDetector(nil, nil), outcome{seed: 3, finding: "all held"}},
		{"too slow", fakeDetector(nil), outcome{seed: 2, finding: "no run ended in time"}},
		{"nothing can be shown", fakeDetector(errors.New("broken")), outcome{seed: 1 + errorsMax, finding: "broken"}},
		{"not run", fakeDetector(strace.ErrUnavailable),
			outcome{seed: 1, finding: "no run ended in time", notRun: strace.ErrUnavailable.Error()}},
	} {
		synctest.Test(t, func(t *testing.T) { // no time passes there while a run is checked
			h, got := searcher{limit: time.Minute, seed: 1}, outcome{}
			h.search(t.Context(), &canary{"x", "stale", c.look}, "", &got)
			got.after = 0
			require.Equal(t, c.want, got, c.name)
		})
	}
}

// A test that was not run is no success. A missed bug, or a healthy binary that fails, takes
// precedence over that.
func TestTheCodeSaysWhatCame(t *testing.T) {
	caught, missed := outcome{caught: true, healthy: healthyPassed}, outcome{finding: "all held"}
	accused, notRun := outcome{caught: true, healthy: "accused: stale"}, outcome{notRun: "no strace"}
	for _, c := range []struct {
		rows []outcome
		want int
	}{
		{[]outcome{caught, caught}, 0}, {[]outcome{caught, missed}, exitFailed},
		{[]outcome{accused, caught}, exitFailed}, {[]outcome{notRun, caught}, exitUndecided},
		{[]outcome{notRun, missed}, exitFailed},
	} {
		code, err := exitCode(c.rows)
		require.Equal(t, c.want, code)
		require.Equal(t, c.want != 0, err != nil)
	}
	var out strings.Builder
	require.NoError(t, printTable(&out, []outcome{caught, missed, accused, notRun}))
	for _, word := range []string{"yes", "NO", "accused", "not run", "no strace"} {
		require.Contains(t, out.String(), word)
	}
}

func TestVerdict(t *testing.T) {
	ended := errors.New("exit status 1")
	for _, c := range []struct {
		summary  string
		findings int
		err      string
		ended    error
	}{
		{`{"failures": [], "unchecked": []}`, 0, "", nil},
		{`{"failures": ["stale"], "unchecked": ["cut short"]}`, 1, "", ended},
		{`{"failures": [], "unchecked": ["cut short"]}`, 0, "cut short", ended},
		{`{"failures": [], "unchecked": []}`, 0, "exit status 1", ended},
		{"", 0, "did not end", ended},
	} {
		findings, err := parseFindings([]byte(c.summary), c.ended)
		require.Len(t, findings, c.findings)
		if c.err == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, c.err)
		}
	}
}

// Without strace, the error says that it is missing and how to install it.
func TestTheTraceNeedsStrace(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	_, err := detectByStrace(t.Context(), os.DevNull, t.TempDir(), 1)
	require.ErrorIs(t, err, strace.ErrUnavailable)
	require.ErrorContains(t, err, "install strace")
}
