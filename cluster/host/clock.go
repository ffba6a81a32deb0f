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
	suspended  atomic.Int64          // total nanoseconds up to the last refresh
}

// suspendMin is the shortest suspend that is detected. A smaller difference may just be the delay
// between reading the two clocks.
const suspendMin = time.Millisecond

// newClock starts a clock. If the system clock can't be read, it returns the error together with a
// clock that ignores suspends.
func newClock(system func() (int64, error)) (c *clock, err error) {
	c = &clock{bootTime: system, origin: time.Now()}
	// A pause between the two readings would look like a suspend, so retry after one.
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

// time is the inverse of nanos.
func (c *clock) time(nanos int64) time.Time {
	return c.origin.Add(time.Duration(nanos - c.suspended.Load()))
}

// refresh measures and returns how long the machine was suspended since the last call. Only the
// event loop calls it.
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
