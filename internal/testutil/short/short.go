// Package short divides the tests between `make test` and `make test-all`.
//
// A run is short with -short. It is also short by default, since the full tests of a package may
// not fit into Go's default timeout. It is full with -short=false, or if -run or -bench selects
// what to run.
//
// CI runs a test at full length only if tools/longtests sees that it calls Pick or Skip. A helper
// in another package that calls them must be added to that command's list.
package short

import (
	"flag"
	"runtime/debug"
	"slices"
	"testing"
)

// SkipPrefix begins the message of each test that Skip has skipped.
const SkipPrefix = "left to make test-all: "

func isShort() bool {
	byDefault := true
	flag.Visit(func(f *flag.Flag) {
		switch f.Name {
		case "test.short", "test.run", "test.bench":
			byDefault = false
		}
	})
	return testing.Short() || byDefault
}

// Skip leaves a test to `make test-all`. That is only for a test that needs another release,
// mutants, another architecture, a browser, a container or another outside program, and for
// walkthroughs. The reason says which, as in "needs Chromium". A test that is only long uses Pick.
func Skip(t testing.TB, reason string) {
	t.Helper()
	if isShort() {
		t.Skip(SkipPrefix + reason)
	}
}

// Pick returns the size of a test, such as its number of seeds: brief in `make test`, and full in
// `make test-all`. It must not be called before the flags are parsed.
func Pick[T any](brief, full T) T {
	if isShort() {
		return brief
	}
	return full
}

// SkipRace skips a test under the race detector, so that it runs only without. That is for a test
// which the detector disturbs, or which it would slow by many seconds without anything to find.
func SkipRace(t testing.TB, reason string) {
	t.Helper()
	build, ok := debug.ReadBuildInfo()
	if ok && slices.Contains(build.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		t.Skip(SkipPrefix + reason)
	}
}
