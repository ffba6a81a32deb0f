package main

import (
	"testing"

	"github.com/lockstepdb/lockstep/sim/simtest"
)

func TestFenced(t *testing.T) {
	simtest.Run(t, simtest.Options{}, shops(nextFenced))
}

// A test that can't fail shows nothing, so this one keeps the bug.
func TestTheShopsNoticeAMissingFence(t *testing.T) {
	failure, err := simtest.Find(simtest.Options{Dir: t.TempDir()}, shops(nextUnfenced))
	if failure == nil {
		t.Fatalf("no seed fails (error: %v)", err)
	}
}
