package cluster

import "github.com/lockstepdb/lockstep/kv"

// After a large range delete, a leader proposes nothing until it has applied that delete. Later
// writes would have to wait for the delete anyway. But once they were committed, single-key reads
// would have to wait for them too, although such reads need not wait for the delete itself; see
// kv.Machine.AppliedForGets. A wrong estimate of a delete's size affects only latency, never
// correctness.

// isLargeDelete reports whether a command is likely to delete more keys than one Step can.
func (n *Node) isLargeDelete(c *kv.Command) bool {
	return c.Kind == kv.Transaction && n.machine.KeysToDelete(c.Txn) > max(1, n.config.ApplyBytesMax/kv.KeyWork)
}

// largeDeletePending reports whether this leader has proposed a large delete and not applied it
// yet.
func (n *Node) largeDeletePending() bool { return n.proposals.largeDelete.term == n.term }
