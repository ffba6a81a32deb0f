package host

import (
	"sync/atomic"
	"time"
)

// clock is the host's monotonic clock, in nanoseconds since its start. Unlike Go's monotonic clock
// it includes the time for which the machine was suspended, because a leader must not rely on a
// leader lease that expired during a suspend.
//
// Reading Go's clock takes about 50 ns. Reading the boot time clock, which includes suspends, takes
// a system call of up to a few µs. So requests read Go's clock and add the suspended time that
// refresh last measured.
type clock struct {
	origin     time.Time
	bootTime   func() (int64, error) // includes suspends; its origin is arbitrary
	bootOrigin int64                 // the value of bootTime at origin
	// suspended is for how many nanoseconds the machine has been suspended, as of the last refresh.
	suspended atomic.Int64
}

// suspendMin is the shortest suspend that is detected. A smaller difference may just be the delay
// between reading the two clocks.
const suspendMin = time.Millisecond

// newClock starts a clock. system reads the boot time clock, which includes suspends, in
// nanoseconds. If that fails, newClock returns the error together with a clock that ignores
// suspends.
func newClock(system func() (int64, error)) (c *clock, err error) {
	c = &clock{bootTime: system, origin: time.Now()}
	// Read the boot time clock and Go's clock together. A pause between the two readings would
	// later look like a suspend, so try again if there was a pause.
	for range 3 {
		before := time.Now()
		if c.bootOrigin, err = system(); err != nil {
			return c, err
		}
		if c.origin = time.Now(); c.origin.Sub(before) < suspendMin {
			break
		}
	}
	return c, nil
}

// now returns the current time. Unlike time.Now, it does not read the wall clock.
func (c *clock) now() int64 { return int64(time.Since(c.origin)) + c.suspended.Load() }

// nanos converts t to a time on this clock.
func (c *clock) nanos(t time.Time) int64 { return int64(t.Sub(c.origin)) + c.suspended.Load() }

// time converts nanoseconds on this clock to a time.Time. It is the inverse of the method nanos.
func (c *clock) time(nanos int64) time.Time {
	return c.origin.Add(time.Duration(nanos - c.suspended.Load()))
}

// refresh measures how long the computer was suspended since the last call, adds that to the clock,
// and returns it. Only the event loop calls it.
func (c *clock) refresh() time.Duration {
	// Read the boot time clock first, so that a pause between the two readings makes a suspend look
	// shorter, never longer.
	system, err := c.bootTime()
	awake := time.Since(c.origin)
	if err != nil {
		return 0
	}
	before := c.suspended.Load()
	slept := time.Duration(system-c.bootOrigin-before) - awake
	if slept < suspendMin {
		return 0
	}
	c.suspended.Store(before + int64(slept))
	return slept
}
