package peering

import (
	"maps"
	"slices"
	"sort"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/lockstepdb/lockstep/internal/overload"
	"github.com/lockstepdb/lockstep/kv"
)

// The limits of the requests that one node forwards to another.
const (
	forwardCallsMax  = 65536    // queued or unanswered at the sender
	forwardBytesMax  = 64 << 20 // of the queued calls, as encoded, unless there is only one
	acceptedCallsMax = 65536    // unanswered at the receiver, on one connection
	// callPacketBytes is the size of a packet of calls. A keep-alive can't overtake a packet.
	callPacketBytes = 64 << 10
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
	keepAlive  bool
	refusable  bool // under overload; false for calls that relieve the cluster or repair it
	pushedAt   int64
}

// EncodeCall encodes c without retaining it. It is separate from ForwardQueue.Push, so that a
// driver need not hold its lock meanwhile.
func EncodeCall(c *Call) EncodedCall {
	size := callHeaderBytesMax
	if c.Kind == CallWrite {
		size += c.Command.Size()
	}
	trace := appendTrace(make([]byte, 0, size), &c.Trace)
	encoded := EncodedCall{id: c.ID, frames: appendCall(trace, c), traceBytes: len(trace)}
	if c.Kind == CallWrite {
		encoded.keepAlive = c.Command.Kind == kv.KeepAlive
		encoded.refusable = !encoded.keepAlive && c.Command.Kind != kv.RevokeLease
	}
	return encoded
}

// ForwardQueue queues the requests that a node forwards to one peer, and tracks those that await a
// reply. Each call that Push accepts is withdrawn, or gets exactly one reply from Settle,
// RefuseLate or Disconnect.
type ForwardQueue struct {
	callsMax, bytesMax, packetBytes int

	open     bool // the link is connected; otherwise calls are refused immediately
	features Features
	queued   []EncodedCall  // first the keep-alives, and then the other calls, each in their order
	bytes    int            // of queued
	inFlight map[uint64]int // sizes of the sent and unanswered calls by id; 0 once withdrawn
	owed     int            // the calls without a result; only for assertions
	overload overload.Detector
}

// NewForwardQueue returns a queue whose link is not connected. k is nil in production.
func NewForwardQueue(k *knobs.Set) ForwardQueue {
	set := k.Value()
	return ForwardQueue{
		callsMax: set.ForwardCalls.Or(forwardCallsMax), bytesMax: set.ForwardBytes.Or(forwardBytesMax),
		packetBytes: set.ForwardPacketBytes.Or(callPacketBytes), inFlight: map[uint64]int{},
	}
}

// Connect records that the link's handshake has succeeded.
func (q *ForwardQueue) Connect(f Features) { q.open, q.features = true, f }

// Push queues the call and returns ReasonNone. It refuses the call with ReasonNoLeader if the link
// is down, and with ReasonOverloaded if the queue is full. now is a time in nanoseconds.
func (q *ForwardQueue) Push(c EncodedCall, now int64) cluster.Reason {
	if !q.features.Traces {
		c.frames = c.frames[c.traceBytes:]
	}
	switch {
	case !q.open:
		return cluster.ReasonNoLeader
	case len(q.queued)+len(q.inFlight) >= q.callsMax, q.bytes > 0 && q.bytes+len(c.frames) > q.bytesMax:
		return cluster.ReasonOverloaded
	}
	at := len(q.queued)
	if c.keepAlive {
		at = q.keepAlives()
	}
	c.pushedAt = now
	q.queued = slices.Insert(q.queued, at, c)
	q.bytes += len(c.frames)
	q.trackCalls(1)
	return cluster.ReasonNone
}

// keepAlives returns the number of queued keep-alives.
func (q *ForwardQueue) keepAlives() int {
	return sort.Search(len(q.queued), func(i int) bool { return !q.queued[i].keepAlive })
}

// RefuseLate follows each Push. While the link is overloaded, it drops the writes that have waited
// too long, and returns their replies. The leader can't see that wait.
func (q *ForwardQueue) RefuseLate(now int64) (replies []cluster.Reply) {
	isLate := func(c EncodedCall) bool { return c.refusable && now-c.pushedAt >= overload.WaitNanos }
	others := q.queued[q.keepAlives():]
	oldest := slices.IndexFunc(others, func(c EncodedCall) bool { return c.refusable })
	backlog := oldest >= 0 && isLate(others[oldest])
	refuse := q.overload.Observe(now, len(q.queued)+len(q.inFlight), backlog)
	if !refuse {
		return nil
	}
	for _, c := range q.queued {
		if isLate(c) {
			q.bytes -= len(c.frames)
			replies = append(replies, cluster.Reply{
				ID: c.id, Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded,
			})
		}
	}
	q.queued = slices.DeleteFunc(q.queued, isLate)
	q.trackCalls(-len(replies))
	return replies
}

// Withdraw drops a call that has not been sent. If it returns true, the call certainly has no
// effect and gets no reply. A call that was sent still gets its reply.
func (q *ForwardQueue) Withdraw(id uint64) (unsent bool) {
	i := slices.IndexFunc(q.queued, func(c EncodedCall) bool { return c.id == id })
	if i < 0 {
		if bytes, sent := q.inFlight[id]; sent {
			q.overload.Abandoned(bytes)
			q.inFlight[id] = 0
		}
		return false
	}
	q.overload.Abandoned(len(q.queued[i].frames))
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
		q.inFlight[q.queued[n].id] = len(q.queued[n].frames)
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
		if bytes, ok := q.inFlight[replies[i].ID]; ok {
			q.overload.Done(bytes)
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
