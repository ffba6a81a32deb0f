// Command crashtest verifies on real processes that Lockstep keeps every acknowledged write.
//
//	go run ./internal/devtools/crashtest -nodes 3 -keys 20000
//
// It starts a cluster with `lockstep up`, and writes keys with concurrent HTTP and gRPC clients
// through all nodes. Meanwhile it kills the leader with SIGKILL, later kills all nodes at once, and
// lets `up` restart them. Then it reads every key through every node, restarts the cluster on the
// same directory, and reads once more. Every acknowledged write must be present, and no value that
// no client wrote. A write with an unknown outcome may be present or not.
//
// The tests of this directory run the same code.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"

	"github.com/lockstepdb/lockstep/internal/harness/testcluster"
)

func main() {
	s := crashTest{out: os.Stdout}
	flag.IntVar(&s.nodes, "nodes", 3, "nodes of the cluster")
	flag.IntVar(&s.keys, "keys", 20000, "keys to write")
	flag.IntVar(&s.clients, "clients", 24, "concurrent clients")
	flag.StringVar(&s.binary, "binary", "", "lockstep binary; empty: build it")
	flag.Parse()
	if err := run(&s); err != nil {
		fmt.Fprintln(os.Stderr, "crashtest:", err)
		os.Exit(1)
	}
}

func run(s *crashTest) error {
	dir, err := os.MkdirTemp("", "lockstep-crashtest")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	if s.binary == "" {
		if s.binary, err = testcluster.Build(dir); err != nil {
			return err
		}
	}
	s.dir = dir
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	return s.run(ctx)
}
