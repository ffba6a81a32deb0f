//go:build simnodes

package simrt

import (
	"context"
	"net"
	"runtime"
	"sync/atomic"
	"time"
)

var started atomic.Bool

// Run calls f in a synctest bubble under the seeded scheduler. A program can call it once.
//
// When f returns, Run freezes every process and returns; no goroutine of the run ever runs after
// that. The caller must not use the channels and timers that were made in the run. A deadlock or
// a livelock ends the program with a "fatal error:" line and the stacks of all goroutines.
func Run(o Options, f func()) Result {
	if started.Swap(true) {
		panic("simrt: Run was called twice; start one program for each seed")
	}
	time.Local = time.UTC
	done := make(chan runtime.SimResult, 1)
	go func() {
		runtime.SimRun(runtime.SimOptions{
			Seed: o.Seed, SwitchOneIn: o.SwitchOneIn, SleepOneIn: o.SleepOneIn, SleepMax: int64(o.SleepMax),
			StepTime: int64(o.StepTime), Trace: o.Trace, DelayOneIn: o.DelayOneIn, Delay: o.Delay,
		}, func() {
			f()
			done <- runtime.SimStop()
		})
	}()
	return Result(<-done)
}

// Current returns the process of the calling goroutine.
func Current() Process { return Process(runtime.SimProcess()) }

// Enter moves the calling goroutine to p. The goroutines that it then starts belong to p, as do
// those of its time.AfterFunc timers. The goroutine of a context.AfterFunc belongs to the process
// that cancels the context.
func Enter(p Process) { runtime.SimEnter(p.number()) }

// Freeze stops or continues the goroutines of p, like SIGSTOP and SIGCONT. A kill is a freeze
// that is never undone: no deferred call runs.
//
// All processes share some mutexes, so a goroutine that was interrupted while it held a mutex, or
// that waits for one, continues until it has released its mutexes or blocks on something else.
// A goroutine that freezes its own process stops at its next switch point, by the same rule.
func Freeze(p Process, frozen bool) { runtime.SimFreeze(p.number(), frozen) }

// Goroutines returns the number of live goroutines in p, or in all processes if p is -1.
func Goroutines(p Process) int { return runtime.SimGoroutines(int(p)) }

// Stacks returns the stacks of the goroutines in p, or in all processes if p is -1. Equal
// stacks appear once, with their count. The text is the same for every run of a seed.
func Stacks(p Process) string {
	for size := 1 << 16; ; size *= 4 {
		buffer := make([]byte, size)
		if n := runtime.SimStacks(int(p), buffer); n < size {
			return summarize(string(buffer[:n]))
		}
	}
}

// SetNetwork sends every Dial and Listen of package net to these functions. Call it before any
// goroutine uses the network.
func SetNetwork(
	dial func(ctx context.Context, d *net.Dialer, address string) (net.Conn, error),
	listen func(address string) (net.Listener, error),
) {
	net.SimDial, net.SimListen = dial, listen
}

func (p Process) number() uint16 {
	if Process(uint16(p)) != p {
		panic("simrt: a process must be in the range 0 to 65535")
	}
	return uint16(p)
}
