package main

import (
	"context"
	"path/filepath"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
)

// The values of --store.
const (
	lockstep = "lockstep"
	etcd     = "etcd"
)

// startCluster starts nodes with default settings and the given flags, and waits until they serve.
func startCluster(ctx context.Context, o options, flags ...string) (*launch.Cluster, error) {
	c := &launch.Cluster{Binary: filepath.Join(o.bin, "lockstep"), Dir: filepath.Join(o.dir, o.store), Flags: flags}
	if o.store == etcd {
		c.Etcd, c.Binary = true, filepath.Join(o.bin, "peers", "etcd")
	}
	return c, c.Start(ctx, o.nodes)
}
