// Command validate checks the load generator of `lockstep bench` against k6, and against servers
// with a known latency.
//
//	go run ./bench/validate -binary bin/lockstep -k6 bin/k6
//
// First k6 and `lockstep bench` alternately send the same requests at the same rate: to a server
// that delays each response by 5 ms, and then to a Lockstep cluster. Both tools should measure the
// same latencies. Their CPU usage is reported too.
//
// Then a server stalls periodically. The open model must show the stalls, which the closed model
// hides through coordinated omission. The command exits with code 3 if the open model misses them,
// or if the tools differ by more than -apart-max.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/testcluster"
)

const (
	// delay is the latency of the no-op server.
	delay = 5 * time.Millisecond
	// exitThreshold is the exit code for a failed validation.
	exitThreshold = 3
	// exitUsage is the exit code for an invalid command line.
	exitUsage = 64
)

// settings holds the command-line flags.
type settings struct {
	binary, k6   string
	rate         int
	length       time.Duration
	rounds       int
	deviationMax float64
	dir          string // temporary directory for the tools' output
}

func main() {
	var s settings
	flag.StringVar(&s.binary, "binary", "bin/lockstep", "the lockstep binary")
	flag.StringVar(&s.k6, "k6", "bin/k6", "the k6 binary; without it the tools are not compared")
	flag.IntVar(&s.rate, "rate", 900, "operations a second")
	flag.DurationVar(&s.length, "for", 8*time.Second, "length of each run, 5s or more")
	flag.IntVar(&s.rounds, "rounds", 4, "runs of each tool against each server")
	flag.Float64Var(&s.deviationMax, "apart-max", 0,
		"exit with code 3 if medians or p99 of the known server differ by more than this share; 0: no limit")
	flag.Parse()
	if s.length < stallInterval || s.rounds < 1 || s.rate < 1 {
		fmt.Fprintf(os.Stderr,
			"bench-validate: -for is %v or more, since a server stalls that often; -rounds and -rate are above 0\n",
			stallInterval)
		os.Exit(exitUsage)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	held, err := s.run(ctx)
	stop()
	switch {
	case err != nil:
		fmt.Fprintln(os.Stderr, "bench-validate:", err)
		os.Exit(1)
	case !held:
		os.Exit(exitThreshold)
	}
}

func (s *settings) run(ctx context.Context) (held bool, err error) {
	if s.dir, err = os.MkdirTemp("", "bench-validate"); err != nil {
		return false, err
	}
	defer os.RemoveAll(s.dir)
	held = true
	if _, err := os.Stat(s.k6); err != nil {
		fmt.Printf("k6 is not built, and not compared: run make k6\n\n")
	} else if held, err = s.compareAll(ctx); err != nil {
		return false, err
	}
	seen, err := s.checkCoordinatedOmission(ctx)
	return held && seen, err
}

// compareAll compares `lockstep bench` and k6, first on the no-op server and then on a Lockstep
// cluster. The result held reports whether the tools agreed closely enough on the no-op server. A
// difference on the cluster is only printed, because there each tool takes a different amount of
// CPU away from the store.
func (s *settings) compareAll(ctx context.Context) (held bool, err error) {
	known, err := s.startEcho(ctx, "--delay", delay.String())
	if err != nil {
		return false, err
	}
	apart, err := s.compare(ctx, fmt.Sprintf("a server that takes %v for each answer", delay), known.address)
	if err := errors.Join(err, known.Kill()); err != nil {
		return false, err
	}
	c, err := testcluster.Start(ctx, testcluster.Options{
		Binary: s.binary, Dir: filepath.Join(s.dir, "cluster"), Nodes: 3,
	})
	if err != nil {
		return false, err
	}
	defer c.Close()
	_, err = s.compare(ctx, "Lockstep, three nodes", c.Nodes()[c.Leader()-1].HTTP)
	return s.deviationMax == 0 || apart <= s.deviationMax, err
}
