package workloads

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

// runCrowd sends more large requests to one node than its budgets of memory allow, or asks it for
// more large responses. Most crowds have narrow links, so that they hold memory for long, and cost
// little CPU time.
func (c *Clients) runCrowd(ctx context.Context) {
	for range 2 {
		if !pause(ctx, 8*time.Second) {
			return
		}
		way, node, key := pick(Ways...), c.anyNode(), fmt.Sprint(ownPrefix, "crowd")
		value := strings.Repeat("c", int(c.Config.KV.ValueBytesMax)>>pick(0, 0, 1))
		o := pick(put(key, value), get(key))
		clients := make([]kvClient, pick(1, 4, 20))
		for i := range clients {
			clients[i] = c.open(way, Admin)
		}
		if o.Kind == history.Get {
			call, cancel := c.call(ctx)
			_, _ = clients[0].Do(call, put(key, value), 0) // if it fails, the crowd is harmless
			cancel()
		}
		c.Network.Throttle(simrt.Current(), pick(0, 1_000, 1_000, 50_000, 50_000))
		var calling sync.WaitGroup
		for i := range pick(20, 40) {
			calling.Go(func() {
				c.operations.Add(1)
				call, cancel := c.maybeCancel(ctx, logUniform(time.Second, 6*time.Second))
				defer cancel()
				r, _ := clients[i%len(clients)].Do(call, o, node)
				if got := r.Observed.Data; strings.Count(got, "c") != len(got) || len(got)%len(value) > 0 && len(got)*2 != len(value) {
					c.failf("values", "%s returned %d bytes that are not the crowd's value", way, len(got))
				}
			})
		}
		calling.Wait()
		c.Network.Throttle(simrt.Current(), 0)
		for _, kv := range clients {
			kv.Close()
		}
	}
}
