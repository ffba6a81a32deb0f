package main

import (
	"context"
	"fmt"
	"strconv"
	"time"
)

const (
	// The server stalls for stallDuration once in every stallInterval.
	stallDuration, stallInterval = 500 * time.Millisecond, 5 * time.Second
	// stallWorkers is the concurrency of the closed model. It is so small that fewer than 0.1% of
	// that model's operations hit a stall.
	stallWorkers = 4
)

// checkCoordinatedOmission runs both models against a server that stalls periodically. It reports
// whether the open model's p99.9 shows the stall, as it must: a tenth of all operations are due
// during one.
func (s *settings) checkCoordinatedOmission(ctx context.Context) (seen bool, err error) {
	e, err := s.startEcho(ctx, "--stall", stallDuration.String(), "--stall-every", stallInterval.String())
	if err != nil {
		return false, err
	}
	defer e.Kill()
	open, err := s.runBench(ctx, "kv-http", e.address, "--workload", "put", "--rate", strconv.Itoa(s.rate))
	if err != nil {
		return false, err
	}
	closed, err := s.runBench(ctx, "kv-http", e.address, "--workload", "put", "--workers", strconv.Itoa(stallWorkers))
	if err != nil {
		return false, err
	}
	fmt.Printf("a server that pauses for %v every %v\n\n", stallDuration, stallInterval)
	fmt.Printf("  open model, %d operations/s   p99.9 %v\n", s.rate, roundDuration(float64(open.p999)))
	fmt.Printf("  closed model, %d workers       p99.9 %v\n\n", stallWorkers, roundDuration(float64(closed.p999)))
	if open.p999 < stallDuration*9/10 {
		fmt.Println("the open model does not show the stall: its latencies are wrong")
		return false, nil
	}
	if closed.p999 > stallDuration/2 {
		fmt.Println("the closed model shows it, too: it did too few operations in between, the machine is busy")
	}
	return true, nil
}
