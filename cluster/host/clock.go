package host

import (
	"sync/atomic"
	"time"
)

// clock is the host's time in nanoseconds from its start on. It is monotonic and, unlike Go's, counts the time in which the machine is
// suspended: a leader must not believe in a lease that ended meanwhile.
//
// Go reads its own clock without a system call, which takes some 50 ns, and the other one with a call, which takes up to a few µs. So
// requests read the first one, and add what refresh found.
type clock struct {
	origin    time.Time
	system    func() (int64, error) // counts suspend, from any origin
	began     int64                 // of system, at origin
	suspended atomic.Int64          // up to the last refresh
}

// suspendMin is the shortest suspend that counts. What is shorter may be the time between the readings of the two clocks.
const suspendMin = time.Millisecond

// newClock fails if the system does not let the process read a clock that counts suspend. What it returns then is Go's clock.
func newClock(system func() (int64, error)) (c *clock, err error) {
	c = &clock{system: system, origin: time.Now()}
	// A pause between the two readings would look like a suspend: a second try has none.
	for range 3 {
		before := time.Now()
		if c.began, err = system(); err != nil {
			return c, err
		}
		if c.origin = time.Now(); c.origin.Sub(before) < suspendMin {
			break
		}
	}
	return c, nil
}

// now spares the reading of the wall clock that time.Now would make.
func (c *clock) now() int64 { return int64(time.Since(c.origin)) + c.suspended.Load() }

// nanos is a time on this clock.
func (c *clock) nanos(t time.Time) int64 { return int64(t.Sub(c.origin)) + c.suspended.Load() }

// time is the inverse of nanos.
func (c *clock) time(nanos int64) time.Time {
	return c.origin.Add(time.Duration(nanos - c.suspended.Load()))
}

// refresh returns for how long the machine was suspended since the last call. Only turns call it, one at a time.
func (c *clock) refresh() time.Duration {
	// This order: a pause between the two readings makes a suspend look shorter, never longer.
	system, err := c.system()
	awake := time.Since(c.origin)
	if err != nil {
		return 0
	}
	before := c.suspended.Load()
	slept := time.Duration(system-c.began-before) - awake
	if slept < suspendMin {
		return 0
	}
	c.suspended.Store(before + int64(slept))
	return slept
}
