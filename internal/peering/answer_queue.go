package peering

import "github.com/lockstepdb/lockstep/cluster"

// AnswerQueue bounds the requests that a peer has forwarded on one connection, and queues their
// replies.
type AnswerQueue struct {
	callsMax int
	// unanswered counts the calls whose reply is not sent yet. That includes refused calls, so it
	// may exceed callsMax.
	unanswered int
	replies    []cluster.Reply
}

// NewAnswerQueue returns the queue of a new connection.
func NewAnswerQueue(limits ForwardLimits) AnswerQueue { return AnswerQueue{callsMax: limits.Accepted} }

// Admit returns the first of the newly received calls, as many as the limit allows. The driver must
// pass a reply to each of them to Answer. Admit queues a refusal for each of the others.
func (q *AnswerQueue) Admit(calls []Call) []Call {
	n := max(0, min(len(calls), q.callsMax-q.unanswered))
	q.unanswered += len(calls)
	for i := n; i < len(calls); i++ {
		q.Answer(cluster.Reply{ID: calls[i].ID, Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded})
	}
	return calls[:n]
}

// Answer queues the reply to one call. Reply.ID must be the Call.ID.
func (q *AnswerQueue) Answer(r cluster.Reply) { q.replies = append(q.replies, r) }

// Take removes and returns the queued replies. It reuses the array of spare, a slice that the
// caller has finished with, as the new queue.
func (q *AnswerQueue) Take(spare []cluster.Reply) []cluster.Reply {
	out := q.replies
	q.replies = spare[:0]
	q.unanswered -= len(out)
	return out
}

// PackReplies appends replies to dst until it has packetBytes, and returns it with the replies that
// are left for further packets.
func PackReplies(dst []byte, replies []cluster.Reply, packetBytes int) (packet []byte, rest []cluster.Reply) {
	for len(replies) > 0 && len(dst) < packetBytes {
		dst, replies = appendReply(dst, &replies[0]), replies[1:]
	}
	return dst, replies
}
