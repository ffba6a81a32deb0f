package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/chaos/faults"
)

func TestTimeoutsOfChaosAreMissedBounds(t *testing.T) {
	injected := []*faults.Injected{{}, {Err: &faults.Broken{Text: "node 1 serves under its old id"}}}
	for failure, want := range map[string]bool{
		"after the last fault: not in time":             true,
		"leak: node 1 has a watch":                      true,
		"wipe at 1.0 s: node 1 serves under its old id": false,
		"node 1: assertion failed: a claim":             false,
		"node 1 ended by itself: exit code 1":           false,
		"watches: missed a put":                         false,
	} {
		require.Equal(t, want, isBound(withCheckName(failure), injected), failure)
	}
}
