package main

import (
	"time"

	"github.com/lockstepdb/lockstep/sim/internal/timeout"
	"github.com/prometheus/procfs"
)

// progressCPUMin is the CPU time that a process must use in each period of waitUntilStuck. The
// runtime of a process that only waits uses far less.
const progressCPUMin = time.Second

// waitUntilStuck reports whether a process uses hardly any CPU time for an entire period, before
// exited is closed. A fixed limit on real time would also end a healthy run on a busy machine.
func waitUntilStuck(exited <-chan struct{}, period time.Duration, cpuTime func() time.Duration) bool {
	for before := time.Duration(0); ; {
		limit, cancel := timeout.AfterRunning(period)
		select {
		case <-exited:
			cancel()
			return false
		case <-limit:
		}
		used := cpuTime()
		if used-before < progressCPUMin {
			return true
		}
		before = used
	}
}

// cpuTimeOf returns the CPU time of a running process, or 0 on a system without /proc.
func cpuTimeOf(pid int) time.Duration {
	p, err := procfs.NewProc(pid)
	if err != nil {
		return 0
	}
	stat, _ := p.Stat() // it is zero after an error
	return time.Duration(stat.CPUTime() * float64(time.Second))
}
