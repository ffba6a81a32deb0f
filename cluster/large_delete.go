package cluster

import "github.com/lockstepdb/lockstep/kv"

// A leader lets nothing follow a large delete in the log until it has applied it. Later writes would wait for the delete anyway, but once they are
// committed, gets must wait for them, too: see kv.Machine.AppliedForGets. A wrong guess here costs time and nothing else.

// isLargeDelete says whether a command is likely to delete more keys than a Step does.
func (n *Node) isLargeDelete(c *kv.Command) bool {
	return c.Kind == kv.Transaction && n.machine.KeysToDelete(c.Txn) > max(1, n.config.ApplyBytesMax/kv.KeyWork)
}

// largeDeletePending says whether this leader has proposed such a command, and not applied it yet.
func (n *Node) largeDeletePending() bool { return n.proposals.largeDelete.term == n.term }
