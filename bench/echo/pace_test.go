package echo

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestPace(t *testing.T) {
	p := Pace{Delay: 10 * time.Millisecond, Stall: 200 * time.Millisecond, Every: time.Second}
	require.NoError(t, p.validate())
	for at, want := range map[time.Duration]time.Duration{
		0:                      p.Delay,
		700 * time.Millisecond: p.Delay,
		// it would have been answered during the stall
		795 * time.Millisecond:  205 * time.Millisecond,
		900 * time.Millisecond:  100 * time.Millisecond,
		1990 * time.Millisecond: p.Delay, // the stall is over as its delay is
	} {
		require.Equal(t, want, p.delayAt(at), at)
	}
	require.Zero(t, Pace{}.delayAt(time.Hour))
	require.Error(t, Pace{Stall: time.Second, Every: time.Second}.validate())
	require.Error(t, Pace{Delay: -1}.validate())
}
