package peering

import (
	"maps"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// The limits of the requests that one node forwards to another.
const (
	forwardCallsMax  = 65536    // queued or unanswered at the sender
	forwardBytesMax  = 64 << 20 // of the queued calls, as encoded, unless there is only one
	acceptedCallsMax = 65536    // unanswered at the receiver, on one connection
)

// PacketBytesTarget is the size of a packet, unless a single frame is larger.
const PacketBytesTarget = 1 << 20

// Features lists the optional frames that the receiver of forwarded requests has announced for a
// connection. An earlier release treats any other as a violation of the protocol.
type Features struct {
	Traces bool // FrameTrace
}

// EncodedCall is a Call in its wire format.
type EncodedCall struct {
	id         uint64
	frames     []byte // the trace frame, if there is one, and the call's frame
	traceBytes int
}

// EncodeCall encodes c without retaining it. It is separate from ForwardQueue.Push, so that a
// driver need not hold its lock meanwhile.
func EncodeCall(c *Call) EncodedCall {
	size := callHeaderBytesMax
	if c.Kind == CallWrite {
		size += c.Command.Size()
	}
	trace := appendTrace(make([]byte, 0, size), &c.Trace)
	return EncodedCall{id: c.ID, frames: appendCall(trace, c), traceBytes: len(trace)}
}

// queuedCall is a call that has not been sent, with the frames to send for it.
type queuedCall struct {
	id     uint64
	frames []byte
}

// ForwardQueue queues the requests that a node forwards to one peer, and tracks those that await a
// reply. Each call that Push accepts is withdrawn, or gets exactly one reply from Settle or
// Disconnect.
type ForwardQueue struct {
	callsMax, bytesMax, packetBytes int

	open     bool // the link is connected; otherwise calls are refused immediately
	features Features
	queued   []queuedCall
	bytes    int                 // of queued
	inFlight map[uint64]struct{} // ids of the calls that were sent and are not answered
	owed     int                 // the calls without a result; only for assertions
}

// NewForwardQueue returns a queue whose link is not connected. k is nil in production.
func NewForwardQueue(k *knobs.Set) ForwardQueue {
	set := k.Value()
	return ForwardQueue{
		callsMax: set.ForwardCalls.Or(forwardCallsMax), bytesMax: set.ForwardBytes.Or(forwardBytesMax),
		packetBytes: set.ForwardPacketBytes.Or(PacketBytesTarget), inFlight: map[uint64]struct{}{},
	}
}

// Connect records that the link's handshake has succeeded.
func (q *ForwardQueue) Connect(f Features) { q.open, q.features = true, f }

// Push queues the call and returns ReasonNone. It refuses the call with ReasonNoLeader if the link
// is down, and with ReasonOverloaded if the queue is full.
func (q *ForwardQueue) Push(c EncodedCall) cluster.Reason {
	frames := c.frames
	if !q.features.Traces {
		frames = frames[c.traceBytes:]
	}
	switch {
	case !q.open:
		return cluster.ReasonNoLeader
	case len(q.queued)+len(q.inFlight) >= q.callsMax, q.bytes > 0 && q.bytes+len(frames) > q.bytesMax:
		return cluster.ReasonOverloaded
	}
	q.queued = append(q.queued, queuedCall{id: c.id, frames: frames})
	q.bytes += len(frames)
	q.trackCalls(1)
	return cluster.ReasonNone
}

// Withdraw drops a call that has not been sent. If it returns true, the call certainly has no
// effect and gets no reply. A call that was sent still gets its reply.
func (q *ForwardQueue) Withdraw(id uint64) (unsent bool) {
	i := slices.IndexFunc(q.queued, func(c queuedCall) bool { return c.id == id })
	if i < 0 {
		return false
	}
	q.bytes -= len(q.queued[i].frames)
	q.queued = slices.Delete(q.queued, i, i+1)
	q.trackCalls(-1)
	return true
}

// Take dequeues the calls for one packet, appends their frames to dst, and also returns their
// number. It marks them as in flight before they are written, because a failed write may still
// have reached the peer.
func (q *ForwardQueue) Take(dst []byte) ([]byte, int) {
	n := 0
	for n < len(q.queued) && (n == 0 || len(dst)+len(q.queued[n].frames) <= q.packetBytes) {
		dst = append(dst, q.queued[n].frames...)
		q.bytes -= len(q.queued[n].frames)
		q.inFlight[q.queued[n].id] = struct{}{}
		n++
	}
	q.queued = slices.Delete(q.queued, 0, n)
	return dst, n
}

// InFlight returns the number of calls that were sent and are not answered.
func (q *ForwardQueue) InFlight() int { return len(q.inFlight) }

// Settle takes the replies that the peer has sent, and returns those for calls in flight, in the
// same array.
func (q *ForwardQueue) Settle(replies []cluster.Reply) []cluster.Reply {
	known := replies[:0]
	for i := range replies {
		if _, ok := q.inFlight[replies[i].ID]; ok {
			delete(q.inFlight, replies[i].ID)
			known = append(known, replies[i])
		}
	}
	q.trackCalls(-len(known))
	return known
}

// Disconnect records that the connection has ended, and returns a reply for each call: Refused for
// the unsent ones, which it also counts, and Unknown for those in flight.
func (q *ForwardQueue) Disconnect() (replies []cluster.Reply, unsent int) {
	for _, c := range q.queued {
		replies = append(replies, cluster.Reply{ID: c.id, Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader})
	}
	unsent = len(q.queued)
	for _, id := range slices.Sorted(maps.Keys(q.inFlight)) {
		replies = append(replies, cluster.Reply{ID: id, Outcome: cluster.Unknown, Reason: cluster.ReasonConnectionLost})
	}
	clear(q.inFlight)
	q.open, q.queued, q.bytes = false, nil, 0
	q.trackCalls(-len(replies))
	return replies, unsent
}
