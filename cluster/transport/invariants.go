package transport

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// recountedMessagesMax bounds the messages of a queue that is recounted. It covers merged appends.
const recountedMessagesMax = 2 * mergeBacklogMin

// assertInvariants checks a queue of Raft messages. The caller holds q.mu.
func (q *messageQueue) assertInvariants() {
	n := len(q.queued)
	invariant.Assert(n <= q.messagesMax, "a peer's queue has at most %d messages (%d)", q.messagesMax, n)
	invariant.Assert(n == 1 || q.bytes <= q.bytesMax, "%d messages of %d bytes fit into %d", n, q.bytes, q.bytesMax)
	invariant.Assert(n == 0 || !q.unreachable, "no message waits for an unreachable peer (%d)", n)
	if invariant.Enabled() && n <= recountedMessagesMax {
		bytes := 0
		for _, m := range q.queued {
			bytes += cluster.MessageSize(m)
		}
		invariant.Equal(q.bytes, bytes, "a peer's queue counts the bytes of its messages")
	}
}
