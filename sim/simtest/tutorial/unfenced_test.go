//go:build fails

package main

import (
	"testing"

	"github.com/lockstepdb/lockstep/sim/simtest"
)

func TestUnfenced(t *testing.T) {
	simtest.Run(t, simtest.Options{}, shops(nextUnfenced))
}
