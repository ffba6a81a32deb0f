// Package simrt runs a function under virtual time and a seeded scheduler. Start with [Run].
//
// The package is the interface to the runtime that package overlay patches. It compiles in any
// build, but its functions panic unless the build has that overlay and the tag "simnodes".
//
// One goroutine runs at a time. It runs until it blocks, yields or exits, or until the seed
// interrupts it at a switch point: an operation on a channel or a mutex. Time advances when no
// goroutine can run, and by [Options.StepTime]. One that spins through switch points is eventually
// put to sleep. Each goroutine belongs to a [Process], which [Freeze] can stop.
//
// One binary with one seed repeats a run exactly, provided that the run
//
//   - communicates with no goroutine that was started outside it (see [Result.Foreign]);
//   - makes no system call that waits for another goroutine, because a goroutine in a system call
//     stops all the others (waiting to read a pipe or a socket, or for a signal, is a fatal error);
//   - does not depend on the machine's state: /proc, the process ID, or the names in a temporary
//     directory that it shares with other runs;
//   - does not depend on addresses or goroutine IDs, which %p and runtime.Stack show.
package simrt

import "time"

// Options says how [Run] schedules goroutines.
type Options struct {
	// Seed determines the schedule and all random numbers, including those of crypto/rand.
	Seed uint64
	// SwitchOneIn is how many switch points there are, on average, for each one that interrupts
	// the running goroutine. With 0, a goroutine runs until it blocks.
	SwitchOneIn uint64
	// SleepOneIn is how many interruptions there are, on average, for each one that also sleeps,
	// so that timers can fire in the middle of a piece of work. With 0, none sleeps. A goroutine
	// that holds a mutex is not put to sleep.
	SleepOneIn uint64
	// SleepMax is the longest such sleep. With 0, none sleeps.
	SleepMax time.Duration
	// StepTime is the virtual time from one switch point to the next, as if all processes shared
	// one CPU. Timers then also fire while a goroutine holds a mutex. With 0, steps take no time.
	StepTime time.Duration
	// DelayOneIn is how many delay points there are, on average, for each one that calls Delay.
	// With 0, none does. Delay points are the switch points, the operations on the types of
	// sync/atomic, go statements and readings of the clock.
	DelayOneIn uint64
	// Delay runs on the goroutine that is at the delay point, and passes none itself. It may sleep,
	// unless that goroutine holds a mutex that processes share: [Freeze] would leave it locked.
	Delay func()
	// Trace prints every switch to standard error. If two runs of a seed differ, the cause is in
	// the goroutine that ran just before the first line that differs.
	Trace bool
}

// Result describes a finished run. It is the same for every run of a seed.
type Result struct {
	Schedule   uint64 // a hash of the order in which goroutines ran
	Switches   uint64 // how often the scheduler picked a goroutine
	Goroutines uint64 // how many goroutines were started
	Foreign    uint64 // wake-ups from outside the run; any makes it unrepeatable
}

// A Process is a group of goroutines that stop and continue together. Its range is 0 to 65535.
// The function that is passed to [Run] starts in process 0.
type Process int
