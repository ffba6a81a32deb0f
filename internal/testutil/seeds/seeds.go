// Package seeds fixes the seeds of randomized tests, so that chance does not decide whether CI
// passes. With FRESH_SEEDS=1, which `make search` sets, the tests use random seeds and print them
// on failure.
//
// Tests that use rapid import this package for its side effect. A flag still overrides the seed: go
// test ./kv -rapid.seed 7.
package seeds

import (
	"flag"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"

	_ "pgregory.net/rapid" // has the flag, which must be there first
)

func init() {
	if f := flag.Lookup("rapid.seed"); f != nil && !fresh() {
		f.Value.Set("1") // a valid number cannot fail
	}
}

func fresh() bool { return os.Getenv("FRESH_SEEDS") != "" }

// First returns the first seed of a randomized test. That is the environment variable FIRST_SEED if
// it is set, a random seed if FRESH_SEEDS is set, and otherwise the parameter `usual`. It logs the
// command that repeats the test with that seed.
func First(t testing.TB, usual uint64) uint64 {
	t.Helper()
	first := usual
	if text := os.Getenv("FIRST_SEED"); text != "" {
		given, err := strconv.ParseUint(text, 10, 64)
		if err != nil {
			t.Fatal("FIRST_SEED is no number:", err)
		}
		first = given
	} else if fresh() {
		first = rand.Uint64N(1 << 40)
	}
	t.Logf("replay: in the package's directory, FIRST_SEED=%d go test -run '^%s$'", first, t.Name())
	return first
}
