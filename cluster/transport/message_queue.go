package transport

import (
	"sync"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
)

// sendQueue is the bounded queue of a link: a messageQueue or a forwardQueue.
type sendQueue interface {
	// wake returns a channel of capacity 1 that signals the link's goroutine to send.
	wake() <-chan struct{}
	// take dequeues frames up to about packetBytesTarget, appends them to dst, and returns their
	// number.
	take(dst []byte) ([]byte, int)
	// receive handles a frame that the peer sent back on the link's stream.
	receive(k frameKind, payload []byte) error
	// deliverReceived passes on what receive has collected from one packet.
	deliverReceived()
	// onSent reports that all frames from take were written to the connection.
	onSent()
	// onConnected reports that a session has begun, and whether the peer accepts traces.
	onConnected(traces bool)
	// onDisconnected reports that a session has ended or, if connected is false, could not begin.
	// It returns the number of dropped items, and whether to report the peer as unreachable.
	onDisconnected(connected bool) (dropped int, report bool)
}

// messageQueue is the sendQueue for Raft messages. While the peer can't be reached it drops
// messages immediately: an append that waited for the peer would be stale, and Raft probes the
// follower anyway.
type messageQueue struct {
	messagesMax, bytesMax int
	signal                chan struct{}

	mu          sync.Mutex
	queued      []*raftpb.Message
	bytes       int
	unreachable bool // the last attempt to connect failed
	dropping    bool // the current outage has been reported

	batch []*raftpb.Message // used only by take
}

func newMessageQueue(messagesMax, bytesMax int) *messageQueue {
	return &messageQueue{messagesMax: messagesMax, bytesMax: bytesMax, signal: make(chan struct{}, 1)}
}

// push queues or drops the message. first is true for the first drop of an outage.
func (o *messageQueue) push(m *raftpb.Message) (queued, first bool) {
	size := cluster.MessageSize(m)
	o.mu.Lock()
	defer o.mu.Unlock()
	full := len(o.queued) >= o.messagesMax || (len(o.queued) > 0 && o.bytes+size > o.bytesMax)
	if o.unreachable || full {
		first, o.dropping = !o.dropping, true
		return false, first
	}
	o.queued = append(o.queued, m)
	o.bytes += size
	return true, false
}

func (o *messageQueue) queuedBytes() int {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.bytes
}

func (o *messageQueue) wake() <-chan struct{} { return o.signal }

func (o *messageQueue) take(dst []byte) ([]byte, int) {
	o.batch = o.batch[:0]
	o.mu.Lock()
	n, size := 0, 0
	for n < len(o.queued) && (n == 0 || size+cluster.MessageSize(o.queued[n]) <= packetBytesTarget) {
		size += cluster.MessageSize(o.queued[n])
		n++
	}
	o.batch = append(o.batch, o.queued[:n]...)
	rest := copy(o.queued, o.queued[n:])
	clear(o.queued[rest:])
	o.queued = o.queued[:rest]
	o.bytes -= size
	o.mu.Unlock()
	for i, m := range o.batch {
		var at int
		dst, at = beginFrame(dst, frameMessage)
		dst = endFrame(cluster.AppendMessage(dst, m), at)
		o.batch[i] = nil
	}
	return dst, n
}

func (o *messageQueue) receive(frameKind, []byte) error { return errUnexpected }

func (o *messageQueue) deliverReceived() {}

// onSent ends an outage once the queue is empty. A single message that gets through between two
// drops does not end it.
func (o *messageQueue) onSent() {
	o.mu.Lock()
	o.dropping = o.dropping && len(o.queued) > 0
	o.mu.Unlock()
}

func (o *messageQueue) onConnected(bool) {
	o.mu.Lock()
	o.unreachable = false
	o.mu.Unlock()
}

func (o *messageQueue) onDisconnected(connected bool) (dropped int, report bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	dropped = len(o.queued)
	clear(o.queued)
	o.queued, o.bytes, o.unreachable = o.queued[:0], 0, !connected
	report = !o.dropping && (connected || dropped > 0)
	o.dropping = o.dropping || report
	return dropped, report
}
