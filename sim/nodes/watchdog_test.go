package main

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// Seed 208000104 once failed because a busy machine gave it 13 s of CPU time in 241 s.
func TestOnlyAProcessWithoutCPUTimeIsStuck(t *testing.T) {
	const period = stuckFactor * runCPUMax
	for _, c := range []struct {
		runsFor time.Duration // with a twentieth of a CPU
		isStuck bool
		after   time.Duration
	}{
		{runsFor: 0, isStuck: true, after: period},
		{runsFor: period / 2, isStuck: true, after: 2 * period},
		{runsFor: time.Hour, isStuck: false, after: 7 * period / 2},
	} {
		synctest.Test(t, func(t *testing.T) {
			began, exited := time.Now(), make(chan struct{})
			defer time.AfterFunc(7*period/2, func() { close(exited) }).Stop()
			cpuTime := func() time.Duration { return min(time.Since(began), c.runsFor) / 20 }
			require.Equal(t, c.isStuck, waitUntilStuck(exited, period, cpuTime))
			require.Equal(t, c.after, time.Since(began))
		})
	}
}
