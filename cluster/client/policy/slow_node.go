package policy

// This file holds how a client leaves a node that the cluster reports as slow. The client's own
// measurements are in latency_comparison.go. Both change only where later attempts go. An attempt
// in progress stays on its node, so leaving never makes an outcome unknown.

// slowHoldNanos is how long a client avoids a node after the last report that named it as slow.
const slowHoldNanos = 10_000_000_000

// marginNanos is the least difference in latency for which a client leaves a node.
const marginNanos = 10_000_000

// Report is a node's response to the query that Client.Locate requests.
type Report struct {
	From   int    // the node that has responded
	Leader int    // -1 if that node knows no leader, or the client has no number for the leader
	Slow   uint64 // bit set of the nodes that it considers slow, possibly including itself
}

// Reported records a node's view of the cluster. The client moves to the leader, as with Located.
// If that leaves it on a slow node, it moves to the node that has responded, unless that is slow,
// too. Call Alternative next.
func (c *Client) Reported(now int64, r Report) {
	t := &c.target
	for node := range t.nodes {
		if r.Slow&(1<<node) != 0 {
			t.slowUntil[node] = now + slowHoldNanos
		}
	}
	if r.Leader < 0 || r.Leader >= t.nodes || r.From < 0 || r.From >= t.nodes {
		return
	}
	t.leader = r.Leader
	c.Located(now, r.Leader)
	if t.isSlow(now, t.node) && !t.isSlow(now, r.From) {
		t.node = r.From
	}
}

// Alternative returns a node to move to if the client's node is slow, and another one at each call.
// Query it as for Locate, and pass the response to Reported. The client moves only then, because a
// write without a session that it sent to a frozen node would have an unknown outcome.
func (c *Client) Alternative(now int64) (node int, ok bool) {
	if !c.target.isSlow(now, c.target.node) {
		return 0, false
	}
	return c.target.nextCandidate(now, c.target.measuredSlow)
}

// Watched records that a watch has received changes from a node. Call it every few seconds, and
// then Locate. It reports whether the watch should resume on the client's current node, because its
// own is slow.
func (c *Client) Watched(now int64, node int) (move bool) {
	t := &c.target
	t.hurry()
	return t.isSlow(now, node) && !t.isSlow(now, t.node)
}

// isSlow reports whether the client should prefer any other node.
func (t *target) isSlow(now int64, node int) bool {
	return t.measuredSlow&(1<<node) != 0 || t.isReportedSlow(now, node)
}

// isReportedSlow reports whether the cluster considers the node slow. The leader does not count:
// every request passes through it, so another node would only add a hop.
func (t *target) isReportedSlow(now int64, node int) bool {
	return now < t.slowUntil[node] && node != t.leader
}

// nextCandidate returns in turn the nodes other than the target that are not in the bit set
// `except`, not reported as slow, and have not failed recently. It begins with those added last,
// since the first ones may be other addresses of the target.
func (t *target) nextCandidate(now int64, except uint64) (node int, ok bool) {
	for range t.nodes {
		t.candidate = (t.candidate + t.nodes - 1) % t.nodes
		node = t.candidate
		if node != t.node && except&(1<<node) == 0 && !t.isReportedSlow(now, node) && now >= t.avoidUntil[node] {
			return node, true
		}
	}
	return 0, false
}
