package main

import (
	"context"
	"os"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/lockstepdb/lockstep/chaos/strace"
)

// detectByStrace is a detector that checks the nodes' system calls for missing fsyncs. It ignores
// the seed.
func detectByStrace(ctx context.Context, binary, dir string, _ uint64) (findings []string, err error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	if _, err := cluster.Sweep(dir); err != nil {
		return nil, err
	}
	if dir, err = os.MkdirTemp(dir, "trace-"); err != nil {
		return nil, err
	}
	finding, err := strace.Run(ctx, binary, dir)
	if finding != "" {
		return []string{finding}, err
	}
	return nil, err
}
