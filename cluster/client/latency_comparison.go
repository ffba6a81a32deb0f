package client

import (
	"context"
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
)

// comparisonIdleTimeout is how long a connection for comparisons stays open without a request.
const comparisonIdleTimeout = 30 * time.Second

// compareNodes makes the next round of a comparison in the background, if the retry policy asks for
// one: see policy.Round. req is a call that was just done. The caller holds c.mu.
//
// A token may be limited to some prefixes, so the read is of the call's key with a zero byte
// appended: the client may read that key, and it hardly ever has a value.
func (c *Client) compareNodes(now int64, req *call) {
	key := req.operation.key
	if key == nil {
		key = req.someKey
	}
	if key == nil || c.config.process != nil {
		return
	}
	round, ok := c.policy.Compare(now)
	if !ok {
		return
	}
	subject, rival := c.nodes[round.Subject].twinNode(), c.nodes[round.Rival].twinNode()
	request := &kvpb.GetRequest{Key: append(key[:len(key):len(key)], 0)}
	c.running.Go(func() {
		took, ok := c.timeReads(request, [2]*node{subject, rival})
		c.mu.Lock()
		defer c.mu.Unlock()
		c.policy.Compared(c.now(), took[0], took[1], ok)
	})
}

// twinNode returns the same node with a connection of its own, or nil if that can't be created. The
// caller holds Client.mu.
func (n *node) twinNode() *node {
	if n.twin == nil {
		n.twin, _ = newNode(n.client, n.address, grpc.WithIdleTimeout(comparisonIdleTimeout))
	}
	return n.twin
}

// timeReads sends a read to two nodes at the same time, and returns the latencies in nanoseconds.
// They do not include the time to connect. ok is false if a read has failed.
func (c *Client) timeReads(request *kvpb.GetRequest, nodes [2]*node) (took [2]int64, ok bool) {
	ctx, cancel := context.WithTimeout(c.identity.Load().attach(c.context), 2*c.config.AttemptTimeout)
	defer cancel()
	for _, n := range nodes {
		if n == nil || n.awaitConnectionUntil(ctx) != nil {
			return took, false
		}
	}
	began := c.now()
	results := make(chan error, len(nodes))
	for i, n := range nodes {
		go func() {
			_, err := kvpb.NewKVClient(n.conn).Get(ctx, request)
			took[i] = c.now() - began
			results <- err
		}()
	}
	first, second := <-results, <-results
	return took, first == nil && second == nil
}

// firstKey returns a key that a transaction uses at its top level, or nil.
func firstKey(t *kvpb.Transaction) []byte {
	for _, compare := range t.GetCompares() {
		return compare.GetKey()
	}
	for _, op := range t.GetSuccess() {
		for _, key := range [][]byte{op.GetPut().GetKey(), op.GetRange().GetKey(), op.GetDelete().GetKey()} {
			if key != nil {
				return key
			}
		}
	}
	return nil
}
