package main

import (
	"testing"

	"github.com/lockstepdb/lockstep/sim/simtest"
)

func TestFenced(t *testing.T) {
	simtest.Run(t, simtest.Options{}, shops(nextFenced))
}
