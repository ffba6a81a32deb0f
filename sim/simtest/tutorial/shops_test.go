package main

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/portable"
	"github.com/lockstepdb/lockstep/sim/simtest"
)

// shops returns a setup in which three shops take invoice numbers from next.
func shops(next func(context.Context, *portable.Client) (int, error)) func(*simtest.Sim) {
	return func(s *simtest.Sim) {
		owners := map[int]string{} // shared by the clients of one run
		for _, name := range []string{"alice", "bob", "carol"} {
			s.Service(name, func(ctx context.Context, c *portable.Client) error {
				for c.Sleep(ctx, time.Duration(c.Rand().IntN(2000))*time.Millisecond) == nil {
					n, err := next(ctx, c)
					if err != nil {
						c.Logf("%v", err) // an outage is no bug
						continue
					}
					c.Logf("got number %d", n)
					if owner := owners[n]; owner != "" {
						return fmt.Errorf("number %d already belongs to %s", n, owner)
					}
					owners[n] = name
				}
				return nil
			})
		}
		s.Finally(func(ctx context.Context, c *portable.Client) error {
			_, err := next(ctx, c) // fails, or waits too long, if a crash has blocked the lock
			return err
		})
	}
}
