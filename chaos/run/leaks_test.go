package run

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// feedSamples runs the leak detector on one node that runs for two minutes, optionally with a
// restart.
func feedSamples(memory func(second int) float64, restartAt int) *leakDetector {
	l := newLeakDetector()
	for second := range 120 {
		started := 1.0
		if restartAt > 0 && second >= restartAt {
			started = 2
		}
		l.add(Sample{At: time.Duration(second) * time.Second, Nodes: map[int]map[string]float64{1: {
			startTimeMetric: started, "go_goroutines": 100, "process_open_fds": 50,
			"process_resident_memory_bytes": memory(second)}}})
	}
	l.checkProcess(1)
	return l
}

func TestGrowthWithinALifeIsALeak(t *testing.T) {
	growing := func(second int) float64 { return float64(second) * (4 << 20) }
	l := feedSamples(growing, 0)
	require.Equal(t, 1, l.checkedCount)
	require.Len(t, l.findings, 1)
	require.Contains(t, l.findings[0], "bytes of memory")
	require.Equal(t, float64(119*(4<<20)), l.peak[1]["process_resident_memory_bytes"])

	l = feedSamples(func(int) float64 { return 200 << 20 }, 0)
	require.Equal(t, 1, l.checkedCount)
	require.Empty(t, l.findings, "much, but not more and more")

	l = feedSamples(growing, 55)
	require.Zero(t, l.checkedCount, "no process lived long enough to tell")
	require.Empty(t, l.findings)
}
