package sim

// clock is a process's monotonic clock, which drives ticks and leases. It keeps running while the
// machine is suspended, and it may run fast or slow. Parameters named world are the simulator's
// true time. All times are in nanoseconds.
type clock struct {
	base, since int64 // the clock's reading (base) at a true time (since)
	// ppm is the drift in parts per million, within the plan's limit.
	ppm          int64
	requestedPPM int64 // the sum of the drifts that active faults ask for
	driftsBeyond int64 // how many of those faults have plan.Fault.Beyond
	frozenNanos  int64 // the total time for which the clock was frozen
	thawedAt     int64 // the reading when the last freeze ended; 0 if there was none
}

// wallBase is the wall clock's reading when the monotonic clock reads 0.
const wallBase = 1_800_000_000_000_000_000

// wall returns the wall clock's reading. The parameter world is the simulator's true time. The wall
// clock drifts like the monotonic clock, but also counts the time in which the machine was frozen.
func (c *clock) wall(world int64) int64 { return wallBase + c.now(world) + c.frozenNanos }

// rewind sets the clock back as if its virtual machine had just been frozen. The parameter pause is
// the length of the freeze in nanoseconds, and world is the simulator's true time.
func (c *clock) rewind(world, pause int64) {
	// If the rate has changed meanwhile, the clock goes back only to that change.
	before := c.now(world - pause)
	lost := max(0, c.now(world)-max(before, c.base))
	c.jump(world, -lost)
	c.frozenNanos += lost
	c.thawedAt = c.now(world)
}

// now returns the clock's reading. The parameter world is the simulator's true time.
func (c *clock) now(world int64) int64 {
	passed := world - c.since
	return c.base + passed + passed/1_000_000*c.ppm + passed%1_000_000*c.ppm/1_000_000
}

// setRate sets the clock's drift to ppm (parts per million). The parameter world is the simulator's
// true time, from which the new rate applies.
func (c *clock) setRate(world, ppm int64) { c.base, c.since, c.ppm = c.now(world), world, ppm }

// drift adds ppm (parts per million) to the clock's drift, and clamps the result to ±limit. The
// change starts at world, the simulator's true time.
func (c *clock) drift(world, ppm, limit int64) {
	c.requestedPPM += ppm
	c.setRate(world, max(-limit, min(limit, c.requestedPPM)))
}

// jump moves the clock forward by that many nanoseconds, or backward if by is negative. world is
// the simulator's true time.
func (c *clock) jump(world, by int64) {
	c.setRate(world, c.ppm)
	c.base += by
}

// worldDuration returns how much true time passes while the clock advances by d.
func (c *clock) worldDuration(d int64) int64 { return d * 1_000_000 / (1_000_000 + c.ppm) }
