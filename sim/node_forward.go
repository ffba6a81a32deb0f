package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
)

// forwardedRequest is a request that a follower has forwarded to the leader.
type forwardedRequest struct {
	from, to    uint64
	id          uint64 // assigned by the sender
	incarnation uint64 // of the sender
	timeout     int64
	request     replica.Request
	sent        bool // the request has left, and may arrive
	finished    bool // the sender has its reply, or has withdrawn the request
}

// lostConnection is the reply that a sender gets when the connection breaks while it waits.
var lostConnection = cluster.Reply{Outcome: cluster.Unknown, Reason: cluster.ReasonConnectionLost}

// forwardQueueTimeMax is how long a forwarded request may wait for its connection, and
// linkSilenceMax how long a sender may take to notice a dead connection, in nanoseconds.
const (
	forwardQueueTimeMax = 2_000_000
	linkSilenceMax      = 2_000_000_000
)

// Forward sends a request to the leader.
func (p *process) Forward(f *replica.Forward) {
	h := &forwardedRequest{
		from: p.number, to: f.To, id: f.ID, incarnation: p.incarnation, timeout: f.Timeout, request: f.Request,
	}
	p.forwarded[f.ID] = h
	p.w.probe(probeForwarded)
	p.w.after(p.w.network.links[h.from][h.to].Between(0, forwardQueueTimeMax), onForwardSend, 0, 0, h)
}

// Withdraw cancels a forwarded request, and reports to the replica whether it was still unsent.
func (p *process) Withdraw(w replica.Withdrawal) {
	h := p.forwarded[w.ID]
	unsent := h != nil && !h.sent && !h.finished
	if h != nil {
		h.finished = true
		delete(p.forwarded, w.ID)
	}
	p.inbox.Withdrawn(w, unsent)
	p.wake(0)
}

// onForwardSend sends a follower's forwarded request to the leader. If the link is cut or the
// leader is down, the request is refused instead.
func onForwardSend(w *World, ev *event) {
	h := ev.arg.(*forwardedRequest)
	from := w.process(h.from)
	switch {
	case h.finished || !from.isRunning(h.incarnation):
	case w.network.cut[h.from][h.to] > 0 || !w.process(h.to).up:
		h.deliverReply(w, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader})
	default:
		h.sent = true
		w.after(w.network.latency(h.from, h.to), onForwardArrival, 0, 0, h)
	}
}

// onForwardArrival delivers a forwarded request to the leader, possibly after the sender has given
// up. If the leader is unreachable or rejects the sender, the sender later sees a broken connection
// instead.
func onForwardArrival(w *World, ev *event) {
	h := ev.arg.(*forwardedRequest)
	to := w.process(h.to)
	switch {
	case w.network.cut[h.from][h.to] > 0 || !to.up || !to.acceptsPeer(w.process(h.from).introduction(h.to)):
		w.after(w.network.links[h.to][h.from].Between(0, linkSilenceMax), onForwardBroken, 0, 0, h)
	case to.paused > 0:
		w.reschedule(ev, pausePollNanos)
	default:
		to.acceptForwarded(h)
	}
}

// acceptForwarded admits a forwarded request. It copies the request's data, as a real connection
// would.
func (p *process) acceptForwarded(h *forwardedRequest) {
	r := &request{forwarded: h, peer: h.request.Peer}
	asked := h.request.Owner.(*request)
	r.kind, r.command = asked.kind, asked.command
	if asked.change != nil {
		r.change = new(*asked.change)
	}
	q := r.toReplica().Received(p.clock.now(p.w.now), h.timeout)
	p.admit(r, q)
}

// replyToForwarder sends the reply to a forwarded request. A BreakForward fault may break the
// connection instead.
func (p *process) replyToForwarder(h *forwardedRequest, e cluster.Reply) {
	if p.w.network.links[h.to][h.from].Hit(p.w.network.breakForwardPPM) {
		e = lostConnection
	}
	p.w.after(p.w.network.latency(h.to, h.from), onForwardReply, 0, 0, &forwardReply{h, e})
}

// forwardReply is the reply to a forwarded request in flight.
type forwardReply struct {
	request *forwardedRequest
	cluster.Reply
}

func onForwardReply(w *World, ev *event) {
	r := ev.arg.(*forwardReply)
	if w.network.cut[r.request.to][r.request.from] > 0 {
		w.after(w.network.links[r.request.to][r.request.from].Between(0, linkSilenceMax), onForwardBroken,
			0, 0, r.request)
		return
	}
	r.request.deliverReply(w, r.Reply)
}

// onForwardBroken tells the follower that forwarded a request that its connection to the leader is
// dead, so that the outcome is unknown.
func onForwardBroken(w *World, ev *event) { ev.arg.(*forwardedRequest).deliverReply(w, lostConnection) }

// deliverReply gives the follower that forwarded the request its reply, at most once.
func (h *forwardedRequest) deliverReply(w *World, e cluster.Reply) {
	from := w.process(h.from)
	if h.finished || !from.isRunning(h.incarnation) {
		return
	}
	h.finished = true
	delete(from.forwarded, h.id)
	e.ID = h.id
	from.inbox.Answer(e)
	from.wake(from.random.Between(0, 20_000))
}
