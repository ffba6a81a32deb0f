package client

import (
	"context"
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// locateTimeout bounds the request by which locateLeader asks a node for the leader.
const locateTimeout = time.Second

// nodeByNumber returns the node that the policy knows by the given number.
func (c *Client) nodeByNumber(number int) *node {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.nodes[number]
}

// nodeNumber returns the index in c.nodes of the node with the address `text`, and adds the node if
// it is new. It returns false if the address is invalid or no more nodes can be added. The caller
// holds c.mu.
func (c *Client) nodeNumber(text string) (int, bool) {
	if number, ok := c.numbers[text]; ok {
		return number, true
	}
	address, _, err := readAddress(text)
	if err != nil {
		return 0, false // an invalid leader hint is ignored
	}
	if number, ok := c.numbers[address]; ok || c.closed {
		return number, ok
	}
	n, err := newNode(c, address)
	if err != nil {
		return 0, false
	}
	number, ok := c.policy.AddNode()
	if !ok {
		_ = n.close()
		return 0, false
	}
	c.nodes = append(c.nodes, n)
	c.numbers[address] = number
	return number, true
}

// resolve translates an address that the cluster reported into the address to dial.
func (c *Client) resolve(address string) string {
	if c.config.Resolve == nil {
		return address
	}
	return c.config.Resolve(address)
}

// locateLeader asks a node in the background which node leads. Without it the client would stay
// with a follower permanently, since a follower forwards writes instead of refusing them. The
// caller holds c.mu.
func (c *Client) locateLeader(n *node) {
	if c.closed || c.config.process != nil {
		return
	}
	c.running.Add(1)
	go func() {
		defer c.running.Done()
		ctx, cancel := context.WithTimeout(c.context, locateTimeout)
		defer cancel()
		members, err := kvpb.NewClusterClient(n.conn).Members(ctx, &kvpb.MembersRequest{})
		if err != nil {
			return // regular calls will notice if the node has failed
		}
		c.noteLeader(members)
	}()
}

// noteLeader passes the leader that a Members response names to the retry policy.
func (c *Client) noteLeader(members *kvpb.MembersResponse) {
	for _, m := range members.Members {
		if m.Node != members.Leader || m.GrpcAddress == "" {
			continue
		}
		address, now := c.resolve(m.GrpcAddress), c.now()
		c.mu.Lock()
		if leader, ok := c.nodeNumber(address); ok && !c.closed {
			c.policy.Located(now, leader)
		}
		c.mu.Unlock()
	}
}
