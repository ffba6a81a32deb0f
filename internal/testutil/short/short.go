// Package short divides the tests between `make test`, which passes -short to `go test`, and `make
// test-all`, which does not.
package short

import "testing"

// SkipPrefix begins the message of each test that Skip has skipped.
const SkipPrefix = "left to make test-all: "

// Skip leaves a test to `make test-all`. That is only for a test that needs another release,
// mutants, another architecture, a browser, a container or another outside program, and for
// walkthroughs. The reason says which, as in "needs Chromium". A test that is only long uses Pick.
func Skip(t testing.TB, reason string) {
	t.Helper()
	if testing.Short() {
		t.Skip(SkipPrefix + reason)
	}
}

// Pick returns the size of a test, such as its number of seeds: brief in `make test`, and full in
// `make test-all`. It must not be called before the flags are parsed.
func Pick[T any](brief, full T) T {
	if testing.Short() {
		return brief
	}
	return full
}
