package workloads

import (
	"context"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

const crowdKey = ownPrefix + "crowd"

// runCrowd sends more large requests to one node than its budget of memory allows, or asks it for
// more large responses. Most crowds have narrow links, so that they hold memory for long, and cost
// little CPU time.
func (c *Clients) runCrowd(ctx context.Context) {
	value := strings.Repeat("c", int(c.Config.KV.ValueBytesMax))
	if !pause(ctx, 12*time.Second) {
		return
	}
	way, node, o := pick(Ways...), c.anyNode(), pick(put(crowdKey, value), put(crowdKey, value), get(crowdKey))
	clients := make([]kvClient, pick(1, 4, 12))
	for i := range clients {
		clients[i] = c.open(way, Admin)
		defer clients[i].Close()
	}
	send := func(ctx context.Context, i int) error {
		r, err := clients[i%len(clients)].Do(ctx, o, node)
		if got := r.Observed.Data; got != "" && got != value {
			c.failf("values", "%s returned %d bytes that are not the crowd's value", way, len(got))
		}
		return err
	}
	bytesPerSecond := pick(0, 1_000, 1_000, 50_000, 50_000)
	if !o.Writes() {
		call, cancel := c.call(ctx)
		_, _ = clients[0].Do(call, put(crowdKey, value), 0) // if it fails, the crowd is harmless
		cancel()
	} else if pick(true, false) {
		// Each call has two messages, of which a node must not execute any.
		conn := c.dialGRPC(node, Admin)
		defer conn.Close()
		request := &kvpb.PutRequest{Key: []byte(crowdKey), Value: []byte(value)}
		way, bytesPerSecond = "plain gRPC", pick(0, 5_000_000)
		send = func(ctx context.Context, _ int) error {
			return sendMessages(ctx, conn, kvpb.KV_Put_FullMethodName, request, 2)
		}
	}
	c.Network.Throttle(simrt.Current(), bytesPerSecond)
	var calling sync.WaitGroup
	for i := range pick(12, 24) {
		calling.Go(func() {
			c.operations.Add(1)
			call, cancel := c.maybeCancel(ctx, logUniform(time.Second, 6*time.Second))
			defer cancel()
			c.checkError(way, send(call, i))
		})
	}
	calling.Wait()
	c.Network.Throttle(simrt.Current(), 0)
}

// checkWaitersAreServed fills a node's budget with uploads that then break off. The writes that
// have waited meanwhile must be served or refused, without another request that wakes them.
func (c *Clients) checkWaitersAreServed() {
	node, value := c.anyNode(), strings.Repeat("c", int(c.Config.KV.ValueBytesMax))
	h := newHTTPClient(c.addresses(Admin))
	defer h.Close()
	h.transport.ForceAttemptHTTP2 = false
	holding, release := context.WithTimeout(context.Background(), 100*time.Millisecond)
	defer release()
	var calling sync.WaitGroup
	for range 20 {
		calling.Go(func() { h.beginUpload(holding, h.at(node).HTTP, "/v1/"+crowdKey, len(value)) })
	}
	time.Sleep(50 * time.Millisecond)
	ctx, cancel := context.WithTimeout(context.Background(), recoveryMax)
	defer cancel()
	if _, _ = h.Do(ctx, put(crowdKey, value), node); ctx.Err() != nil {
		c.failf("liveness", "a write that waited for the memory of node %d has no answer after %v", node, recoveryMax)
	}
	calling.Wait()
}
