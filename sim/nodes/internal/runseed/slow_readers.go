package main

import (
	"math/rand/v2"
	"runtime"
	"strings"
	"time"
)

const (
	// A reader of the store sleeps at one delay point in readerDelayOneIn, for up to
	// readerDelayMax. That is long enough for its node to apply a write.
	readerDelayOneIn = 32
	readerDelayMax   = 20 * time.Millisecond

	module = "github.com/lockstepdb/lockstep/"
)

// delayReader is simrt.Options.Delay. During the faults, it makes a get, a range or a watch sleep
// inside package kv, mostly between two atomic operations. These readers run next to the writer,
// but take no virtual time, so that they would hardly ever meet it. They hold only mutexes of their
// own node. s is nil until the simulation is set up.
func delayReader(s *simulation) {
	if s == nil || !s.inFaults.Load() {
		return
	}
	var stack [16]uintptr
	inStore := false
	for _, pc := range stack[:runtime.Callers(2, stack[:])] {
		switch name := runtime.FuncForPC(pc - 1).Name(); {
		case strings.HasPrefix(name, module+"kv."):
			inStore = true
		case strings.HasPrefix(name, module):
			isReader := strings.HasPrefix(name, module+"cluster/server") ||
				strings.HasPrefix(name, module+"cluster/watch.")
			if inStore && isReader {
				time.Sleep(rand.N(readerDelayMax))
			}
			return
		}
	}
}
