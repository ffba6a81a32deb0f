package main

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	upTime   = 3 * time.Second
	downTime = 2 * time.Second
)

// nemesis kills and restarts nodes in a cycle: the leader, a follower, the leader, all nodes. Its
// fields count the kills.
type nemesis struct {
	leaders, followers, clusters atomic.Int64
}

// run injects faults until ctx is done. All nodes are running again when it returns nil.
func (n *nemesis) run(ctx context.Context, c *launch.Cluster) error {
	for turn := 0; wait.For(ctx, upTime); turn++ {
		leader, err := c.AwaitLeader(context.WithoutCancel(ctx))
		if err != nil {
			return err
		}
		victims, count, what := []*launch.Node{c.Nodes[leader]}, &n.leaders, "the leader"
		switch turn % 4 {
		case 1:
			victims, count, what = []*launch.Node{c.Nodes[(leader+1)%len(c.Nodes)]}, &n.followers, "a follower"
		case 3:
			victims, count, what = c.Nodes, &n.clusters, "all nodes"
		}
		logProgress("killing %s", what)
		for _, p := range victims {
			if err := p.Kill(); err != nil {
				return err
			}
		}
		count.Add(1)
		wait.For(ctx, downTime)
		for _, p := range victims {
			if err := p.Start(); err != nil {
				return err
			}
		}
		if _, err := c.AwaitLeader(context.WithoutCancel(ctx)); err != nil {
			return err
		}
	}
	return nil
}
