package replica

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
)

// StepEventsMax is how many events one Step of the node gets.
const StepEventsMax = 8192

// Config is what a Replica needs to know beside its node.
type Config struct {
	Node uint64 // its id
	// ElectionNanos is how long an election may take: for so long a request waits for a leader that nobody knows of.
	ElectionNanos int64
}

// Replica is one member of a cluster with its clients' requests. It is for one goroutine at a time.
type Replica struct {
	config Config
	node   *cluster.Node

	// Of the turn.
	now, wall int64
	events    []cluster.Event // that the node gets; those before given it had
	nextEvent int
	more      bool // the node wants another Step
	backlog   bool // requests were left for the next turn

	requests        requestTable
	role            cluster.Role
	waiting         []uint64 // requests that wait for a leader; see forward.go
	leaderlessSince int64    // since when no leader is known; 0: one is, or none ever was
	dispatchDue     bool     // place is due: the role has changed, or the last call left requests
	stopping        bool
	snapshots       snapshotSender
	backups         []uint64 // requests that wait for the machine to be frozen

	// checkKeepAlives is set while a keep-alive may have lost its leader; see keepalive.go.
	checkKeepAlives bool

	effects Effects
}

// New returns the replica of a node that has not made a Step.
func New(c Config, n *cluster.Node) *Replica { return &Replica{config: c, node: n} }

// Node is the node, to be looked at between two Steps. Only the replica may step it.
func (r *Replica) Node() *cluster.Node { return r.node }

// Role is who leads, as of the last Step.
func (r *Replica) Role() cluster.Role { return r.role }

// Open is the number of requests that the replica holds.
func (r *Replica) Open() int { return r.requests.used }

// Request returns what an open request asked for, by the ID that the node knows it by; nil: it is not open. It is valid until the next turn.
func (r *Replica) Request(id uint64) *Request {
	if e := r.requests.get(id); e != nil {
		return &e.Request
	}
	return nil
}

// Turn takes a batch in. now is monotonic, counts suspend, and is read after the last request of the batch came; wall is the wall clock then. The
// batch is the caller's again once Next returns nil.
func (r *Replica) Turn(now, wall int64, b *Batch) {
	r.now, r.wall = now, wall
	r.effects.reset()
	clear(r.events)
	r.events, r.nextEvent = r.events[:0], 0
	r.stopping, r.backlog = r.stopping || b.stop, b.more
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
	if len(r.events) == 0 {
		r.queueEvent(cluster.Event{Kind: cluster.EventTick, Now: now, Wall: wall})
	}
}

// queueEvent queues an event for the node. Each Step's begins with the time.
func (r *Replica) queueEvent(e cluster.Event) {
	if len(r.events)%StepEventsMax == 0 && e.Kind != cluster.EventTick {
		r.events = append(r.events, cluster.Event{Kind: cluster.EventTick, Now: r.now, Wall: r.wall})
	}
	r.events = append(r.events, e)
}

// accept takes a request in.
func (r *Replica) accept(q *Request) {
	e := openRequest{Request: *q, began: r.now}
	switch reason := q.check(); {
	case reason != cluster.ReasonNone:
		r.finish(&e, cluster.Reply{Outcome: cluster.Refused, Reason: reason})
	case q.Deadline != 0 && q.Deadline <= r.now:
		r.finish(&e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonCanceled})
	default:
		id := r.requests.add(e)
		r.dispatch(id, r.requests.get(id))
	}
}

// expireRequest gives up a request whose deadline has passed. One that the node has is canceled there, which answers it.
func (r *Replica) expireRequest(id uint64) {
	e := r.requests.get(id)
	switch {
	case e.waiting:
		r.respond(id, e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader})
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

// Next is what the node is given by the next Step; nil: the turn is over. It is valid until then.
func (r *Replica) Next() []cluster.Event {
	if r.nextEvent == len(r.events) {
		return nil
	}
	return r.events[r.nextEvent:min(r.nextEvent+StepEventsMax, len(r.events))]
}

// Step gives the node what Next returned, and returns what is to be done.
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
	if e.Node.Backup != nil {
		r.respondToBackup(&e.Node)
	}
	if e.Node.Role != nil {
		r.onRole(*e.Node.Role)
	}
	for i := range e.Node.Replies {
		r.onReply(&e.Node.Replies[i])
	}
	return e
}

// More asks for another turn soon, though nothing may have happened.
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
}

// onReply takes in what a node says to a request: this node, or the one that it was forwarded to.
func (r *Replica) onReply(reply *cluster.Reply) {
	e := r.requests.get(reply.ID)
	if e == nil {
		return // answered already: its deadline passed while it was with another node
	}
	if !r.retry(reply, e) {
		r.respond(reply.ID, e, *reply)
	}
}

// respond ends a request of the table.
func (r *Replica) respond(id uint64, e *openRequest, reply cluster.Reply) {
	reply.ID = id
	r.finish(e, reply)
	r.requests.release(id)
}

func (r *Replica) finish(e *openRequest, reply cluster.Reply) {
	r.effects.Responses = append(r.effects.Responses, Response{Request: e.Request, Reply: reply, Began: e.began, Forwarded: e.forwarded})
}

// Abandon ends every request when the replica ends; rest is what Inbox.Close returned. What reached a node may have taken effect.
func (r *Replica) Abandon(rest *Batch) []Response {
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
		r.finish(&openRequest{Request: rest.Requests[i]}, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonStopping})
	}
	return r.effects.Responses
}
