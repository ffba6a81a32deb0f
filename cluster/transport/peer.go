package transport

import (
	"context"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

// peer holds the three links to one node.
type peer struct {
	id       uint64
	route    route
	counters *counters
	drift    clockDrift
	notices  noticeDelay
	t        *Transport
	control  *link
	bulk     *link
	forward  *link
	cancel   context.CancelFunc
}

// startPeer is called with t.mu held.
func (t *Transport) startPeer(id uint64, address string) *peer {
	ctx, cancel := context.WithCancel(t.ctx)
	p := &peer{id: id, route: route{recorded: address}, counters: t.idle[id], t: t, cancel: cancel}
	if p.counters == nil {
		p.counters = &counters{}
	}
	delete(t.idle, id)
	p.route.tell(t.places[id])
	control := newOutbox(controlMessagesMax, controlBytesMax)
	bulk := newOutbox(bulkMessagesMax, bulkBytesMax)
	p.control = newLink(p, Control, control)
	p.bulk = newLink(p, Bulk, bulk)
	p.notices.max, p.notices.late = noticeDelayMax, p.bulk.flush
	p.forward = newLink(p, Forward, newForwardQueue(t.handler.Answered))
	for _, l := range []*link{p.control, p.bulk, p.forward} {
		t.work.Go(func() { l.run(ctx) })
	}
	return p
}

func (p *peer) stop() { p.cancel() }

// queue queues the message on its link and reports the first drop of an episode. It adds the links that are to be flushed to due.
func (p *peer) queue(m *raftpb.Message, due []*link) []*link {
	l := p.bulk
	if onControl(m.GetType()) {
		l = p.control
	}
	queued, first := l.box.(*outbox).push(m)
	if !queued {
		p.counters[l.kind].dropped.Add(1)
	}
	if first {
		p.t.handler.Unreachable(p.id)
	}
	switch k := m.GetType(); {
	case k == raftpb.MsgApp && len(m.GetEntries()) > 0:
		p.notices.entries(p.t.now())
	case k == raftpb.MsgApp && p.notices.hold(p.t.now()):
		return due
	case k == raftpb.MsgReadIndexResp, k == raftpb.MsgTimeoutNow: // the peer needs the commit index to act on them
		due = append(due, p.bulk)
	}
	if slices.Contains(due, l) {
		return due
	}
	return append(due, l)
}

// retryNow ends the backoff of all links: the peer is there, since it dialled this node.
func (p *peer) retryNow() {
	for _, l := range []*link{p.control, p.bulk, p.forward} {
		l.retryNow()
	}
}

// reset breaks the current connection of all links: the peer went silent.
func (p *peer) reset() {
	for _, l := range []*link{p.control, p.bulk, p.forward} {
		l.reset()
	}
}

// onControl says which messages go apart from appends, so that none of them waits behind megabytes.
func onControl(k raftpb.MessageType) bool {
	switch k {
	case raftpb.MsgHeartbeat, raftpb.MsgHeartbeatResp, raftpb.MsgVote, raftpb.MsgVoteResp, raftpb.MsgPreVote,
		raftpb.MsgPreVoteResp, raftpb.MsgReadIndex, raftpb.MsgReadIndexResp, raftpb.MsgTimeoutNow, raftpb.MsgTransferLeader:
		return true
	}
	return false
}
