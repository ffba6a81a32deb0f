// Command bench-validate holds the load generator of `lockstep bench` against what is known.
//
//	go run ./bench/validate -binary bin/lockstep -k6 bin/k6
//
// First k6 and `lockstep bench` use one server in turns, at the same rate with the same requests: a server that takes 5 ms for each
// answer, and then a cluster of Lockstep. Both should measure the same, and what each takes of the processor is told. Then a server stands still now
// and then: the open model must show it, and the closed one, as is its nature, does not. It ends with 3 when that is not so, or when the tools are
// further apart than was asked for.
package main

import (
	"context"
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
	// delay is how long the known server takes for an answer.
	delay = 5 * time.Millisecond
	// exitThreshold is the code for a result beyond its bound.
	exitThreshold = 3
	// exitUsage is the code for a wrong command line.
	exitUsage = 64
)

// settings are what the command line says.
type settings struct {
	binary, k6 string
	rate       int
	length     time.Duration
	rounds     int
	apartMax   float64
	dir        string // for what the tools write
}

func main() {
	var s settings
	flag.StringVar(&s.binary, "binary", "bin/lockstep", "the lockstep binary")
	flag.StringVar(&s.k6, "k6", "bin/k6", "the k6 binary; without it the tools are not compared")
	flag.IntVar(&s.rate, "rate", 900, "operations a second")
	flag.DurationVar(&s.length, "for", 8*time.Second, "length of each run, 5s or more")
	flag.IntVar(&s.rounds, "rounds", 4, "runs of each tool against each server")
	flag.Float64Var(&s.apartMax, "apart-max", 0, "exit with code 3 if medians or p99 of the known server differ by more than this share; 0: no limit")
	flag.Parse()
	if s.length < stallEvery || s.rounds < 1 || s.rate < 1 {
		fmt.Fprintf(os.Stderr, "bench-validate: -for is %v or more, since a server stalls that often; -rounds and -rate are above 0\n", stallEvery)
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
	seen, err := s.stall(ctx)
	return held && seen, err
}

// compareAll has both tools use both servers. What must come out is known of the first one only: with the other the tools themselves take
// processors from the store.
func (s *settings) compareAll(ctx context.Context) (held bool, err error) {
	known, err := startEcho(ctx, s.binary, "--delay", delay.String())
	if err != nil {
		return false, err
	}
	apart, err := s.compare(ctx, fmt.Sprintf("a server that takes %v for each answer", delay), known.address)
	known.stop()
	if err != nil {
		return false, err
	}
	c, err := testcluster.Start(ctx, testcluster.Options{Binary: s.binary, Dir: filepath.Join(s.dir, "cluster"), Nodes: 3})
	if err != nil {
		return false, err
	}
	defer c.Close()
	_, err = s.compare(ctx, "Lockstep, three nodes", c.Nodes()[c.Leader()-1].HTTP)
	return s.apartMax == 0 || apart <= s.apartMax, err
}
