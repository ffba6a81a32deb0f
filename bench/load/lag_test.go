package load

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAClosedModelThatGetsNoCPUIsOverloaded(t *testing.T) {
	for stopped, want := range map[time.Duration]bool{0: false, 80 * time.Millisecond: false, time.Second: true} {
		synctest.Test(t, func(t *testing.T) {
			r := runner{o: Options{For: 10 * time.Second}, start: time.Now()}
			time.Sleep(stopped)
			result := Result{Lag: r.sampleLag(t.Context()), closed: true}
			require.Equal(t, 1000, result.Lag.Count())
			require.Equal(t, want, result.Overloaded(), "after %v without a CPU", stopped)
			require.Equal(t, stopped > 50*time.Millisecond, result.Paused())
		})
	}
}
