package host

import (
	"errors"
	"log/slog"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/boottime"
)

func TestTheClockCountsSuspend(t *testing.T) {
	slept := int64(0)
	c, err := newClock(func() (int64, error) {
		now, err := boottime.Nanos()
		return now + slept, err
	})
	require.NoError(t, err)
	c.refresh()
	before := c.now()
	deadline := time.Now().Add(time.Hour)
	slept = int64(time.Hour)
	require.InDelta(t, time.Hour, c.refresh(), float64(time.Minute))
	require.GreaterOrEqual(t, c.now()-before, int64(time.Hour-time.Minute))
	require.Less(t, c.refresh(), time.Minute, "a suspend counts once")
	// by the monotonic clock: the wall clock may be corrected meanwhile
	require.Zero(t, c.time(c.nanos(deadline)).Sub(deadline))
}

// A keep-alive may come before the next tick.
func TestALeaderNoticesASuspendInItsNextTurn(t *testing.T) {
	slept := int64(0)
	c, err := newClock(func() (int64, error) {
		now, err := boottime.Nanos()
		return now + slept, err
	})
	require.NoError(t, err)
	l := loop{host: &Host{clock: c, log: slog.New(slog.DiscardHandler)}, role: cluster.Role{State: cluster.Leader}}
	slept = int64(time.Hour)
	now, _ := l.readClocks(false)
	require.InDelta(t, slept, now, float64(time.Minute))
}

// A suspend shorter than suspendMin is noise, but many of them add up.
func TestShortSuspendsAddUp(t *testing.T) {
	slept := time.Duration(0)
	c, err := newClock(func() (int64, error) {
		now, err := boottime.Nanos()
		return now + int64(slept), err
	})
	require.NoError(t, err)
	for range 100 {
		slept += suspendMin / 2
		c.refresh()
	}
	require.Greater(t, time.Duration(c.suspended.Load()), 40*suspendMin)
}

func BenchmarkClock(b *testing.B) {
	c, err := newClock(boottime.Nanos)
	require.NoError(b, err)
	b.Run("now", func(b *testing.B) {
		for b.Loop() {
			c.now()
		}
	})
	b.Run("refresh", func(b *testing.B) {
		for b.Loop() {
			c.refresh()
		}
	})
}

// Where the system refuses the clock, time passes all the same.
func TestAClockWithoutSuspend(t *testing.T) {
	refused := errors.New("refused")
	c, err := newClock(func() (int64, error) { return 0, refused })
	require.ErrorIs(t, err, refused)
	before := c.now()
	time.Sleep(time.Millisecond)
	require.Zero(t, c.refresh())
	require.Greater(t, c.now(), before)
	require.Less(t, c.now(), int64(time.Hour))
}
