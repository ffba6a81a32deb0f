package transport

import (
	"context"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
)

// peer holds the three long-lived links to one node: control (heartbeats and votes), bulk (log
// entries) and forward (clients' requests).
type peer struct {
	id            uint64
	number        uint64 // cluster.NodeNumber of id
	route         route
	counters      *counters
	drift         clockDrift
	commitNotices commitNoticeDelay
	t             *Transport
	control       *link
	bulk          *link
	forward       *link
	cancel        context.CancelFunc
}

// startPeer creates a peer and starts its links. The caller holds t.mu.
func (t *Transport) startPeer(id uint64, address string) *peer {
	ctx, cancel := context.WithCancel(t.ctx)
	p := &peer{
		id: id, number: cluster.NodeNumber(id), route: route{configured: address}, counters: t.retiredCounters[id],
		t: t, cancel: cancel,
	}
	if p.counters == nil {
		p.counters = &counters{}
	}
	delete(t.retiredCounters, id)
	if t.moves != nil {
		earlier := t.moves.Find(p.number, address)
		p.route.setAdvertised(earlier)
		p.route.setReached(earlier.Peer)
	}
	if place, dialled := t.advertised[id]; dialled {
		p.route.setAdvertised(place)
	}
	control := newMessageQueue(controlMessagesMax, controlBytesMax)
	bulk := newMessageQueue(bulkMessagesMax, bulkBytesMax)
	p.control = newLink(p, Control, control)
	p.bulk = newLink(p, Bulk, bulk)
	p.commitNotices.max, p.commitNotices.flush = commitNoticeDelayMax, p.bulk.flush
	p.forward = newLink(p, Forward, newForwardQueue(t.handler.Answered, t.now))
	for _, l := range []*link{p.control, p.bulk, p.forward} {
		t.goroutines.Go(func() { l.run(ctx) })
	}
	return p
}

// isOtherID reports whether id is that of the peer's predecessor or successor.
func (p *peer) isOtherID(id uint64) bool { return id != p.id && cluster.NodeNumber(id) == p.number }

func (p *peer) stop() { p.cancel() }

// enqueue queues the message on the link for its kind. At the first message that is dropped during
// an outage, it reports the peer to the handler as unreachable. due lists the links that the caller
// must flush; enqueue adds to it and returns it.
func (p *peer) enqueue(m *raftpb.Message, due []*link) []*link {
	l := p.bulk
	if cluster.KindOf(m).Link() == cluster.ControlLink {
		l = p.control
	}
	queued, first := l.queue.(*messageQueue).push(m)
	if !queued {
		p.counters[l.kind].dropped.Add(1)
	}
	if first {
		p.t.handler.Unreachable(p.id)
	}
	switch k := m.GetType(); {
	case k == raftpb.MsgApp && len(m.GetEntries()) > 0:
		p.commitNotices.onEntries(p.t.now())
	case k == raftpb.MsgApp && p.commitNotices.shouldDelay(p.t.now()):
		return due
	case k == raftpb.MsgReadIndexResp, k == raftpb.MsgTimeoutNow:
		// The peer needs the commit index to act on these messages, so send any delayed commit
		// notice too.
		due = append(due, p.bulk)
	}
	if slices.Contains(due, l) {
		return due
	}
	return append(due, l)
}

// retryNow ends the backoff of all links. It is called when the peer has dialled this node, and so
// is known to be up.
func (p *peer) retryNow() {
	for _, l := range []*link{p.control, p.bulk, p.forward} {
		l.retryNow()
	}
}

// reset closes the current connections of all links, after the peer has gone silent.
func (p *peer) reset() {
	for _, l := range []*link{p.control, p.bulk, p.forward} {
		l.reset()
	}
}
