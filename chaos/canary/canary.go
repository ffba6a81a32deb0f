package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/sim/bugs"
)

// canary is a planted bug, together with the test that must detect it.
type canary struct {
	bug string // a bug's name in package sim/bugs
	// wantFinding is a substring of the expected finding. A run that reports some other violation
	// has not caught the bug.
	wantFinding string
	detect      detector
}

// detector tests a binary once, in a new directory below dir. It returns a sentence for each
// violation, or none if the binary passed. An error means that the test was inconclusive. It wraps
// strace.ErrUnavailable if the test cannot run on this machine.
type detector func(ctx context.Context, binary, dir string, seed uint64) (findings []string, err error)

// canaries returns all canaries, in the order of the report. Each uses a subset of the default
// faults, so that a short run injects the ones that expose its bug.
func canaries() []canary {
	const history = "the history is not linearizable"
	return []canary{
		{"leader-reads-locally", history, chaosDetector("pause,isolate", 20*time.Second)},
		{"snapshot-not-restored", history, chaosDetector("kill,stop", 20*time.Second)},
		{"retry-applied-twice", history, chaosDetector("crash,reset", 20*time.Second)},
		{"acknowledged-before-written", history, chaosDetector("crash-all", 10*time.Second)},
		{"future-watch-gets-old-changes", "watches: ", chaosDetector("crash,reset", 10*time.Second)},
		{"time-counted-twice", "ended early", chaosDetector("stop,pause", 20*time.Second)},
		{"sync-does-nothing", "fdatasync", detectByStrace},
	}
}

// selectCanaries returns the canaries of the named bugs, or all canaries if names is empty.
func selectCanaries(names []string) ([]canary, error) {
	all := canaries()
	if len(names) == 0 {
		return all, nil
	}
	for _, name := range names {
		if !slices.ContainsFunc(all, func(c canary) bool { return c.bug == name }) {
			return nil, fmt.Errorf("no canary has the bug %q", name)
		}
	}
	return slices.DeleteFunc(all, func(c canary) bool { return !slices.Contains(names, c.bug) }), nil
}

// plantedBug returns the canary's bug from package sim/bugs.
func (c *canary) plantedBug() bugs.Bug {
	all := slices.Concat(bugs.Bank(), bugs.HostBugs())
	// The index is never -1: a test checks that every canary names an existing bug.
	return all[slices.IndexFunc(all, func(b bugs.Bug) bool { return b.Name == c.bug })]
}

// matchFinding returns the finding, among those of a test run, that the planted bug is expected to
// cause. If there is none, it returns a description of the first finding, and false.
func (c *canary) matchFinding(findings []string) (text string, ok bool) {
	for _, text := range findings {
		if strings.Contains(text, c.wantFinding) {
			return text, true
		}
	}
	return "accused of something else: " + findings[0], false
}
