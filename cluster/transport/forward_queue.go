package transport

import (
	"slices"
	"sync"

	"github.com/lockstepdb/lockstep/cluster"
)

// Forward encodes the call and queues it for the peer, without blocking or retaining c. The reply
// always goes to Handler.Answered, even if the call could not be queued. That may happen before
// Forward returns.
func (t *Transport) Forward(to uint64, c *Call) {
	reason := cluster.ReasonNoLeader
	if p := t.peer(to); p != nil {
		if reason = p.forward.queue.(*forwardQueue).push(c); reason == cluster.ReasonNone {
			return
		}
		p.counters[Forward].dropped.Add(1)
	}
	t.handler.Answered([]cluster.Reply{{ID: c.ID, Outcome: cluster.Refused, Reason: reason}})
}

// Withdraw cancels the call with the given id that was forwarded to the node to, if it has not been
// sent yet. If Withdraw returns true, the call certainly has no effect and gets no reply.
func (t *Transport) Withdraw(to, id uint64) bool {
	p := t.peer(to)
	return p != nil && p.forward.queue.(*forwardQueue).withdraw(id)
}

// queuedCall is an encoded call, preceded by its trace frame if it has one.
type queuedCall struct {
	id    uint64
	frame []byte
}

// forwardQueue is the sendQueue of the forward link. It queues forwarded requests and tracks those
// that await a reply.
type forwardQueue struct {
	answered func([]cluster.Reply)
	signal   chan struct{}

	mu       sync.Mutex
	open     bool // the link is connected; otherwise calls are refused immediately
	traces   bool // the peer accepts trace frames
	queued   []queuedCall
	bytes    int
	inFlight map[uint64]struct{} // ids of the calls that were sent and are not answered

	replies []cluster.Reply // used only by receive and deliverReceived
}

func newForwardQueue(answered func([]cluster.Reply)) *forwardQueue {
	return &forwardQueue{answered: answered, signal: make(chan struct{}, 1), inFlight: map[uint64]struct{}{}}
}

// push queues the call and returns ReasonNone. It refuses the call with ReasonNoLeader if the link
// is down, and with ReasonOverloaded if the queue is full.
func (c *forwardQueue) push(call *Call) cluster.Reason {
	trace := appendTrace(nil, &call.Trace)
	frame := appendCall(trace, call)
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.traces {
		frame = frame[len(trace):]
	}
	switch {
	case !c.open:
		return cluster.ReasonNoLeader
	case len(c.queued)+len(c.inFlight) >= forwardCallsMax, c.bytes+len(frame) > forwardBytesMax:
		return cluster.ReasonOverloaded
	}
	c.queued = append(c.queued, queuedCall{id: call.ID, frame: frame})
	c.bytes += len(frame)
	select {
	case c.signal <- struct{}{}:
	default:
	}
	return cluster.ReasonNone
}

func (c *forwardQueue) withdraw(id uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	i := slices.IndexFunc(c.queued, func(q queuedCall) bool { return q.id == id })
	if i < 0 {
		return false
	}
	c.bytes -= len(c.queued[i].frame)
	c.queued = slices.Delete(c.queued, i, i+1)
	return true
}

func (c *forwardQueue) wake() <-chan struct{} { return c.signal }

// take dequeues calls up to about packetBytesTarget, appends their frames to dst, and also returns
// their number. It marks them as in flight before they are written, because a failed write may
// still have reached the peer.
func (c *forwardQueue) take(dst []byte) ([]byte, int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := 0
	for n < len(c.queued) && (n == 0 || len(dst)+len(c.queued[n].frame) <= packetBytesTarget) {
		dst = append(dst, c.queued[n].frame...)
		c.bytes -= len(c.queued[n].frame)
		c.inFlight[c.queued[n].id] = struct{}{}
		n++
	}
	c.queued = slices.Delete(c.queued, 0, n)
	return dst, n
}

func (c *forwardQueue) receive(k frameKind, payload []byte) error {
	if k != frameAnswer {
		return errUnexpected
	}
	r, err := decodeReply(payload)
	if err != nil {
		return err
	}
	c.replies = append(c.replies, r)
	return nil
}

// deliverReceived passes the received replies to the handler, except those for calls that are not
// in flight.
func (c *forwardQueue) deliverReceived() {
	c.mu.Lock()
	known := c.replies[:0]
	for _, r := range c.replies {
		if _, ok := c.inFlight[r.ID]; ok {
			delete(c.inFlight, r.ID)
			known = append(known, r)
		}
	}
	c.mu.Unlock()
	if len(known) > 0 {
		c.answered(known)
	}
	c.replies = known[:0]
}

func (c *forwardQueue) onSent() {}

func (c *forwardQueue) onConnected(traces bool) {
	c.mu.Lock()
	c.open, c.traces = true, traces
	c.mu.Unlock()
}

// onDisconnected answers all calls: queued calls as Refused, and calls in flight as Unknown. It
// returns the number of refused calls, and never asks to report the peer as unreachable.
func (c *forwardQueue) onDisconnected(bool) (dropped int, report bool) {
	c.mu.Lock()
	var replies []cluster.Reply
	for _, q := range c.queued {
		replies = append(replies, cluster.Reply{ID: q.id, Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader})
	}
	dropped = len(c.queued)
	for id := range c.inFlight {
		replies = append(replies, cluster.Reply{ID: id, Outcome: cluster.Unknown, Reason: cluster.ReasonConnectionLost})
	}
	clear(c.inFlight)
	c.open, c.queued, c.bytes = false, nil, 0
	c.mu.Unlock()
	if len(replies) > 0 {
		c.answered(replies)
	}
	return dropped, false
}
