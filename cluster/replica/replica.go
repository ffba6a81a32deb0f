package replica

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// StepEventsMax is the most events that one Step of the node processes.
const StepEventsMax = 8192

// Config configures a Replica.
type Config struct {
	Node uint64 // the node's id
	// ElectionNanos is how long an election may take, and so how long a request waits while no
	// leader is known. Drivers set it to two election timeouts.
	ElectionNanos int64
}

// Replica is one cluster member together with its clients' open requests. It is not safe for
// concurrent use.
type Replica struct {
	config Config
	node   *cluster.Node
	knobs  knobs.Set // those of the node's state machine

	// These fields belong to the current turn, that is, iteration of the event loop. now and wall
	// are the monotonic and the wall clock that were passed to Turn.
	now, wall int64
	events    []cluster.Event // for the node; it has processed events[:nextEvent]
	nextEvent int
	more      bool // the node wants another Step
	backlog   bool // requests were left for the next turn

	tickedAt        int64 // when the last turn with Batch.Tick began
	requests        requestTable
	role            cluster.Role
	waiting         []uint64 // requests that wait for a leader; see forward.go
	leaderlessSince int64    // when the last known leader was lost; 0 if there is one, or never was
	// dispatchDue is true if dispatchWaiting must run: the node's role has changed, a refused
	// request has a leader to try, or dispatchWaiting left requests for the next turn.
	dispatchDue bool
	stopping    bool
	snapshots   snapshotSender
	backups     []uint64 // requests that wait for the machine to be frozen

	// slowWrites has the ids of the writes that a resend may join; see resend.go. It is never
	// iterated.
	slowWrites map[sessionWrite]uint64

	// checkKeepAlives is set while a keep-alive request may be waiting for a leader that has
	// failed. The next tick then runs abortStrandedKeepAlives.
	checkKeepAlives bool

	effects Effects
}

// New returns a Replica for n, whose Step must not have been called yet.
func New(c Config, n *cluster.Node) *Replica {
	return &Replica{config: c, node: n, knobs: n.Machine().Options().Knobs.Value()}
}

// Node returns the node, for inspection between two Steps. Only the replica may call its Step.
func (r *Replica) Node() *cluster.Node { return r.node }

// Role returns the node's role as of the last Step.
func (r *Replica) Role() cluster.Role { return r.role }

// Open returns the number of requests that the replica holds.
func (r *Replica) Open() int { return r.requests.used }

// Request returns the open request that the node knows by the given id, or nil. The result is valid
// until the next turn.
func (r *Replica) Request(id uint64) *Request {
	if e := r.requests.get(id); e != nil {
		return &e.Request
	}
	return nil
}

// Turn begins one iteration of the event loop, on the input b; call Step until Next returns nil.
// now is a monotonic time in nanoseconds that keeps running while the computer is suspended. It
// must be read after the batch's last request arrived. wall is the wall clock at the same moment.
// The caller may reuse the batch once Next returns nil.
func (r *Replica) Turn(now, wall int64, b *Batch) {
	invariant.Equal(r.nextEvent, len(r.events), "the node has got all events of the previous turn")
	r.now, r.wall = now, wall
	r.effects.reset()
	clear(r.events)
	r.events, r.nextEvent = r.events[:0], 0
	r.stopping, r.backlog = r.stopping || b.stop, b.more
	b.hungFollower = r.role.State != cluster.Leader && r.node.DiskHangs()
	if b.Tick {
		timerNanos := int64(0)
		if r.tickedAt != 0 {
			timerNanos = max(0, now-r.tickedAt)
		}
		r.tickedAt = now
		r.queueEvent(cluster.TickEvent(now, wall, timerNanos))
		r.indexSlowWrites()
	}
	for _, e := range r.snapshots.dueFailures(now) {
		r.queueEvent(e)
	}
	for i := range b.Events {
		e := &b.Events[i]
		switch e.Kind {
		case cluster.EventSnapshotSent:
			if !r.snapshots.finish(now, e) {
				continue
			}
		case cluster.EventSnapshotUnreadable:
			if !r.snapshots.noteUnreadable(e.Index) {
				continue
			}
		}
		r.queueEvent(*e)
	}
	r.requests.cancelWrites(b.canceledWrites, now) // before their owners' next requests arrive
	for i := range b.Requests {
		r.accept(&b.Requests[i])
	}
	for i := range b.Answers {
		r.onReply(&b.Answers[i])
	}
	if r.checkKeepAlives && b.Tick {
		r.abortStrandedKeepAlives()
	}
	if len(r.waiting) > 0 && (b.Tick || r.dispatchDue) {
		r.dispatchDue = !r.dispatchWaiting()
	} else {
		r.dispatchDue = false
	}
	for _, id := range r.requests.expired(now) {
		r.expireRequest(id)
	}
	r.requestBackup(b.canceledBackups)
	invariant.Assert(!b.more || r.More(), "another turn follows if the Inbox has requests left")
	if len(r.events) == 0 {
		r.queueEvent(cluster.TickEvent(now, wall, 0))
	}
}

// queueEvent queues an event for the node. It makes sure that the events of each Step begin with an
// EventTick.
func (r *Replica) queueEvent(e cluster.Event) {
	if len(r.events)%r.knobs.StepEvents.Or(StepEventsMax) == 0 && e.Kind != cluster.EventTick {
		r.events = append(r.events, cluster.TickEvent(r.now, r.wall, 0))
	}
	r.events = append(r.events, e)
}

// accept registers and dispatches a new request, or refuses it if it is invalid or its deadline has
// passed.
func (r *Replica) accept(q *Request) {
	e := openRequest{Request: *q, began: r.now, statedDeadline: q.Deadline}
	switch reason := q.check(); {
	case reason != cluster.ReasonNone:
		r.finish(&e, cluster.Reply{Outcome: cluster.Refused, Reason: reason})
	case q.Deadline != 0 && q.Deadline <= r.now:
		r.finish(&e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonCanceled})
	default:
		id := r.requests.add(e)
		if open := r.requests.get(id); !r.join(id, open) {
			r.dispatch(id, open)
		}
	}
}

// expireRequest ends a request whose deadline has passed. A backup, or a request that waits for a
// leader, is refused at once. A forwarded request is withdrawn, and any other is canceled in the
// local node; the result of that becomes the response.
func (r *Replica) expireRequest(id uint64) {
	e := r.requests.get(id)
	switch {
	case e.waiting:
		r.respond(id, e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader})
	case e.joined: // its original may still take effect
		r.respond(id, e, cluster.Reply{Outcome: cluster.Unknown, Reason: cluster.ReasonExpired, Leader: r.role.Leader})
	case e.Kind == Backup:
		r.respond(id, e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonCanceled})
	case e.forwarded:
		e.canceled = true
		r.effects.Withdrawals = append(r.effects.Withdrawals, Withdrawal{To: e.peer, ID: id})
	default:
		e.canceled = true
		r.queueEvent(cluster.Event{Kind: cluster.EventCancel, ID: id})
	}
}

// Next returns the events that the next Step will pass to the node, or nil if the turn is over. The
// slice is valid until that Step.
func (r *Replica) Next() []cluster.Event {
	if r.nextEvent == len(r.events) {
		return nil
	}
	return r.events[r.nextEvent:min(r.nextEvent+r.knobs.StepEvents.Or(StepEventsMax), len(r.events))]
}

// Step passes the events from Next to the node, and returns the effects to carry out.
func (r *Replica) Step() *Effects {
	events := r.Next()
	if r.nextEvent > 0 {
		r.effects.reset()
	}
	r.nextEvent += len(events)
	e := &r.effects
	e.Node = r.node.Step(events...)
	r.more = e.Node.More && e.Node.Fatal == nil
	for i := range events {
		if s := events[i].Staged; events[i].Kind == cluster.EventReceive && s != nil && !e.Node.Takes(s) {
			e.Unused = append(e.Unused, cluster.SnapshotMark{Index: s.Meta.Index, Term: s.Meta.Term})
		}
	}
	e.Node.Messages = slices.DeleteFunc(e.Node.Messages, func(m *raftpb.Message) bool {
		return m.GetType() == raftpb.MsgSnap && !r.snapshots.begin(r.now, m)
	})
	invariant.Assert(!e.Node.More || e.Node.Fatal != nil || r.More(), "another turn follows if the node has work left")
	if e.Node.Backup != nil {
		r.respondToBackup(&e.Node)
	}
	if e.Node.Role != nil {
		r.onRole(*e.Node.Role)
	}
	for i := range e.Node.Replies {
		r.onReply(&e.Node.Replies[i])
	}
	if invariant.Enabled() {
		invariant.Assert(len(events) == 0 || events[0].Kind == cluster.EventTick, "a Step begins with the time")
		r.assertInvariants()
	}
	return e
}

// More reports whether the driver must call Turn again soon, even without new input.
func (r *Replica) More() bool {
	return r.more || r.backlog ||
		r.dispatchDue && len(r.waiting) > 0
}

func (r *Replica) onRole(role cluster.Role) {
	before := r.role
	r.role, r.dispatchDue, r.checkKeepAlives = role, true, true
	switch {
	case role.Leader != 0:
		r.leaderlessSince = 0
	case before.Leader != 0:
		r.leaderlessSince = r.now
	}
	r.releaseResends()
}

// onReply handles a reply from this node, or from the node to which the request was forwarded.
func (r *Replica) onReply(reply *cluster.Reply) {
	e := r.requests.get(reply.ID)
	if e == nil {
		return // already answered: its deadline passed while it was forwarded
	}
	if e.forwarded && e.canceled {
		// The node that did not answer in time may no longer lead, and the client would go there.
		reply.Leader = r.role.Leader
	}
	r.settleResends(e, *reply)
	if !r.retry(reply, e) {
		r.respond(reply.ID, e, *reply)
	}
}

// respond emits the response to an open request, and removes the request from the table.
func (r *Replica) respond(id uint64, e *openRequest, reply cluster.Reply) {
	reply.ID = id
	r.finish(e, reply)
	r.requests.release(id)
}

// finish emits the response to a request. Unlike respond, it does not remove the request from
// r.requests.
func (r *Replica) finish(e *openRequest, reply cluster.Reply) {
	if invariant.Enabled() && reply.Outcome == cluster.Refused && !e.forwarded {
		age, overdue := r.now-e.began, e.Deadline != 0 && e.Deadline <= r.now
		expired := overdue || e.isKeepAlive() && age >= r.config.ElectionNanos/2
		switch reply.Reason {
		case cluster.ReasonCanceled:
			invariant.Assert(expired || e.Kind == Backup, "a request that is canceled after %d ns has expired", age)
		case cluster.ReasonNoLeader, cluster.ReasonNotLeader:
			electing := r.leaderlessSince != 0 && r.now-r.leaderlessSince < r.config.ElectionNanos
			canRetry := r.role.Leader != 0 || electing || e.WaitForLeader && !r.stopping
			invariant.Assert(expired || e.Stays || !canRetry, "a request (%d ns old) waits for a leader if it can", age)
		}
	}
	r.effects.Responses = append(r.effects.Responses,
		Response{Request: e.Request, Reply: reply, Began: e.began, Forwarded: e.forwarded})
}

// Abandon responds to all requests when the replica shuts down; rest is the result of Inbox.Close.
// A request whose reply is in rest gets that reply. Reads, backups, and requests that wait for a
// leader or were still in the Inbox are refused. All others may still take effect, so their outcome
// is unknown.
func (r *Replica) Abandon(rest *Batch) []Response {
	open := r.requests.used + len(rest.Requests)
	r.effects.reset()
	for i := range rest.Answers {
		if e := r.requests.get(rest.Answers[i].ID); e != nil {
			r.respond(rest.Answers[i].ID, e, rest.Answers[i])
		}
	}
	for _, id := range r.requests.all() {
		e := r.requests.get(id)
		reply := cluster.Reply{Outcome: cluster.Unknown, Reason: cluster.ReasonStopping}
		if e.waiting || e.Kind == Read || e.Kind == Backup {
			reply.Outcome = cluster.Refused
		}
		r.respond(id, e, reply)
	}
	for i := range rest.Requests {
		r.finish(&openRequest{Request: rest.Requests[i]},
			cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonStopping})
	}
	invariant.Equal(len(r.effects.Responses), open, "each abandoned request gets one response")
	return r.effects.Responses
}
