package main

import (
	"context"
	"fmt"
	"strconv"
	"time"
)

const (
	// stallFor is how long the server stands still, once in every stallEvery.
	stallFor, stallEvery = 500 * time.Millisecond, 5 * time.Second
	// stallWorkers are few enough that their bad latencies are less than a thousandth.
	stallWorkers = 4
)

// stall has both models use a server that stands still now and then. The open one must show that in its p99.9: a tenth of
// all operations were due meanwhile.
func (s *settings) stall(ctx context.Context) (seen bool, err error) {
	e, err := startEcho(ctx, s.binary, "--stall", stallFor.String(), "--stall-every", stallEvery.String())
	if err != nil {
		return false, err
	}
	defer e.stop()
	open, err := s.native(ctx, "kv-http", e.address, "--workload", "put", "--rate", strconv.Itoa(s.rate))
	if err != nil {
		return false, err
	}
	closed, err := s.native(ctx, "kv-http", e.address, "--workload", "put", "--workers", strconv.Itoa(stallWorkers))
	if err != nil {
		return false, err
	}
	fmt.Printf("a server that pauses for %v every %v\n\n", stallFor, stallEvery)
	fmt.Printf("  open model, %d operations/s   p99.9 %v\n", s.rate, span(float64(open.worst)))
	fmt.Printf("  closed model, %d workers       p99.9 %v\n\n", stallWorkers, span(float64(closed.worst)))
	if open.worst < stallFor*9/10 {
		fmt.Println("the open model does not show the stall: its latencies are wrong")
		return false, nil
	}
	if closed.worst > stallFor/2 {
		fmt.Println("the closed model shows it, too: it did too few operations in between, the machine is busy")
	}
	return true, nil
}
