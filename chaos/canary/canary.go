package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/sim/bugs"
)

// canary is a bug and the way to look for it.
type canary struct {
	bug string // a name of package sim/bugs
	// says is part of the sentence that is to be found: a run that accuses the store of something else has not caught the bug.
	says string
	look look
}

// look has a binary show itself once, in a new folder below dir. It finds sentences that say what did not hold, none if all did. An error says
// that nothing was shown; it is strace.ErrUnavailable where nothing can be.
type look func(ctx context.Context, binary, dir string, seed uint64) (findings []string, err error)

// canaries are in the order in which they are told. The faults are kinds that each run draws from by default; here fewer of them, so
// that a short run meets those that the bug needs.
func canaries() []canary {
	const history = "the history is not linearizable"
	return []canary{
		{"leader-reads-locally", history, chaos("pause,isolate", 20*time.Second)},
		{"snapshot-not-restored", history, chaos("kill,stop", 20*time.Second)},
		{"retry-applied-twice", history, chaos("crash,reset", 20*time.Second)},
		{"acknowledged-before-written", history, chaos("crash-all", 10*time.Second)},
		{"future-watch-gets-old-changes", "watches: ", chaos("crash,reset", 10*time.Second)},
		{"time-counted-twice", "ended early", chaos("stop,pause", 20*time.Second)},
		{"sync-does-nothing", "fdatasync", trace},
	}
}

// find returns the canaries of some bugs; all of them if there is no name.
func find(names []string) ([]canary, error) {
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

// planted looks the bug up.
func (c *canary) planted() bugs.Bug {
	all := slices.Concat(bugs.Bank(), bugs.HostBugs())
	return all[slices.IndexFunc(all, func(b bugs.Bug) bool { return b.Name == c.bug })] // a test keeps the names
}

// proof finds the sentence that is about the bug.
func (c *canary) proof(findings []string) (text string, ok bool) {
	for _, text := range findings {
		if strings.Contains(text, c.says) {
			return text, true
		}
	}
	return "accused of something else: " + findings[0], false
}
