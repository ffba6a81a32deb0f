// Package seeds decides where tests begin that draw their inputs: at the same seeds each time, so that whether a change lands is no matter of
// chance. With FRESH_SEEDS=1, as `make search` has it, they begin anywhere, and say where if they fail.
//
// Tests that use rapid import it for its effect alone; a flag still overrides it: go test ./kv -rapid.seed 7.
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
		f.Value.Set("1") // a number can't be refused
	}
}

func fresh() bool { return os.Getenv("FRESH_SEEDS") != "" }

// First returns the usual seed, a fresh one, or FIRST_SEED. The test's output says how to have it again.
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
