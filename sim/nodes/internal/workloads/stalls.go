package workloads

import (
	"context"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

// runStalls pauses the processes of other clients at any moment, or gives them a narrow link. So on
// every API some requests arrive in pieces, and some responses are read slowly or not at all.
func (c *Clients) runStalls(ctx context.Context) {
	var stalling sync.WaitGroup
	for range 2 {
		stalling.Go(func() {
			for pause(ctx, time.Second) {
				var p simrt.Process
				c.locked(func() { p = pick(c.stallable...) })
				if bytesPerSecond := pick(0, 0, 2_000, 200_000); bytesPerSecond > 0 {
					c.Network.Throttle(p, bytesPerSecond)
				} else {
					c.Network.Pause(p, true)
				}
				pause(ctx, pick(time.Second, 7*time.Second))
				c.Network.Throttle(p, 0)
				c.Network.Pause(p, false)
			}
		})
	}
	stalling.Wait()
}

// runResets breaks connections between any two processes, also between nodes.
func (c *Clients) runResets(ctx context.Context) {
	c.Network.BreakConnections(true)
	<-ctx.Done()
	c.Network.BreakConnections(false)
}
