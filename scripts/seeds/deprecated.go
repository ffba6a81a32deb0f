// Package seeds fixes the seeds of randomized tests.
//
// Deprecated: This package only serves Lockstep's own tests, and has moved below internal.
package seeds

import (
	"testing"

	"github.com/lockstepdb/lockstep/internal/testutil/seeds"
)

// First returns the first seed of a test: FIRST_SEED, a random seed if FRESH_SEEDS is set, or
// usual.
func First(t testing.TB, usual uint64) uint64 {
	t.Helper()
	return seeds.First(t, usual)
}
