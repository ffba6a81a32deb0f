//go:build !simnodes

package simrt

import (
	"context"
	"net"
)

// The functions of this file let other packages compile in an ordinary build. Their documentation
// is in patched.go.

// unpatched is a variable so that linters don't treat the code after a call as unreachable.
var unpatched = func() {
	panic("simrt: this program was built without the patched Go runtime; run it with `make sim-nodes`")
}

// Run calls f under the seeded scheduler. In this build it panics.
func Run(o Options, f func()) Result { unpatched(); return Result{} }

// Current returns the process of the calling goroutine. In this build it panics.
func Current() Process { unpatched(); return 0 }

// Enter moves the calling goroutine to p. In this build it panics.
func Enter(p Process) { unpatched() }

// Freeze stops or continues the goroutines of p. In this build it panics.
func Freeze(p Process, frozen bool) { unpatched() }

// Goroutines returns the number of live goroutines in p. In this build it panics.
func Goroutines(p Process) int { unpatched(); return 0 }

// Stacks returns the stacks of the goroutines in p. In this build it panics.
func Stacks(p Process) string { unpatched(); return "" }

// SetNetwork replaces Dial and Listen of package net. In this build it panics.
func SetNetwork(
	dial func(ctx context.Context, d *net.Dialer, address string) (net.Conn, error),
	listen func(address string) (net.Listener, error),
) {
	unpatched()
}
