package sim

import (
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/internal/trace"
	"go.etcd.io/raft/v3/raftpb"
)

// stepTracer holds what emitStep must remember to relate forwards and log entries to requests. It
// is used only if the trace has a reader, and nothing in it influences the run.
type stepTracer struct {
	forwards map[forwardID]tracedForward
	// proposed holds, by node, the latest writes that were proposed and are in no entry yet.
	proposed map[uint64][]*request
	appended map[tracedEntry]bool
	// answersAt is the value of World.events at the latest step. The later steps of a turn must not
	// report its answers again.
	answersAt uint64
}

// proposedMax bounds each list in stepTracer.proposed, in which refused writes stay.
const proposedMax = 4096

// forwardID identifies a request in a replica.
type forwardID struct{ node, incarnation, id uint64 }

// tracedForward is a request and the node to which it was last forwarded.
type tracedForward struct {
	request *request
	to      uint64
}

// tracedEntry identifies a log entry with its contents.
type tracedEntry struct {
	index uint64
	id    entryID
}

// emitStep records a step of the replica in the trace.
func (p *process) emitStep(events []cluster.Event, effects *replica.Effects) {
	if p.w.isTraced() {
		t := &p.w.eventLog.steps
		if t.forwards == nil {
			t.forwards, t.proposed = map[forwardID]tracedForward{}, map[uint64][]*request{}
			t.appended = map[tracedEntry]bool{}
		}
		t.emitInputs(p, events)
		t.emitEffects(p, effects)
		p.w.eventLog.notes.emitCompaction(p)
	}
	p.emitState()
}

// emitInputs records the answers to forwarded requests and the expired requests that a step
// received, and remembers its writes.
func (t *stepTracer) emitInputs(p *process, events []cluster.Event) {
	if t.answersAt != p.w.events {
		t.answersAt = p.w.events
		for i := range p.batch.Answers {
			a := &p.batch.Answers[i]
			if f, ok := t.forwards[forwardID{p.number, p.incarnation, a.ID}]; ok {
				p.emitForward("answered", f.request, f.to, 0, a)
			}
		}
	}
	for i := range events {
		switch r := p.requests[events[i].ID]; {
		case r == nil:
		case events[i].Kind == cluster.EventPropose:
			list := append(t.proposed[p.id], r)
			t.proposed[p.id] = list[max(0, len(list)-proposedMax):]
		case events[i].Kind == cluster.EventCancel:
			p.emitExpiry(r)
		}
	}
}

// emitEffects records the entries that a step appends, the requests that it forwards or withdraws,
// and those that it answers because they have expired.
func (t *stepTracer) emitEffects(p *process, effects *replica.Effects) {
	for i := range effects.Node.Appends {
		for _, e := range effects.Node.Appends[i].Entries {
			if id := (tracedEntry{e.GetIndex(), entryIDOf(e)}); !t.appended[id] {
				t.appended[id] = true
				t.emitEntry(p, e)
			}
		}
	}
	for i := range effects.Forwards {
		f := &effects.Forwards[i]
		r := f.Request.Owner.(*request)
		t.forwards[forwardID{p.number, p.incarnation, f.ID}] = tracedForward{r, f.To}
		p.emitForward("sent", r, f.To, f.Timeout, nil)
	}
	for _, w := range effects.Withdrawals {
		if f, ok := t.forwards[forwardID{p.number, p.incarnation, w.ID}]; ok {
			p.emitExpiry(f.request)
			p.emitForward("withdrawn", f.request, w.To, 0, nil)
		}
	}
	for i := range effects.Responses {
		q := &effects.Responses[i]
		if q.Reply.Outcome != cluster.Done && q.Deadline != 0 && q.Deadline <= p.clock.now(p.w.now) {
			p.emitExpiry(q.Owner.(*request))
		}
	}
}

// emitExpiry records, once, that a request's deadline has passed.
func (p *process) emitExpiry(r *request) {
	if !r.expiryTraced {
		r.expiryTraced = true
		p.w.emit(p.requestEvent(trace.Expire, r))
	}
}

// emitEntry records the contents of a log entry: one event for each command.
func (t *stepTracer) emitEntry(p *process, entry *raftpb.Entry) {
	emit := func(r *request, text string) {
		e := trace.Event{Kind: trace.Entry, Node: p.number}
		if r != nil {
			e = p.requestEvent(trace.Entry, r)
		}
		e.Text, e.Numbers[3], e.Numbers[4] = text, entry.GetIndex(), entry.GetTerm()
		p.w.emit(e)
	}
	if entry.GetType() != raftpb.EntryNormal {
		emit(nil, describeConfChange(entry))
		return
	}
	if !holdsCommands(entry) {
		emit(nil, "empty")
		return
	}
	b, err := kv.DecodeBatch(entry.GetData())
	switch {
	case err != nil:
		emit(nil, err.Error())
	case len(b.Commands) == 0:
		emit(nil, "log time only")
	}
	for i := range b.Commands {
		emit(t.takeProposal(b.ID.Node, &b.Commands[i]), describeCommand(&b.Commands[i]))
	}
}

// takeProposal returns the request that proposed a command at a node, or nil if the command is the
// node's own. Of several requests with that command it takes the oldest that is still open, or else
// the newest.
func (t *stepTracer) takeProposal(node uint64, c *kv.Command) *request {
	list, found := t.proposed[node], -1
	for i, r := range list {
		if isSameCommand(&r.command, c) {
			if found = i; !r.responded {
				break
			}
		}
	}
	if found < 0 {
		return nil
	}
	r := list[found]
	t.proposed[node] = slices.Delete(list, found, found+1)
	return r
}

// requestEvent returns an event that names a request and its caller. It numbers a new request. The
// first three numbers are the operation, the attempt and the request.
func (p *process) requestEvent(kind trace.Kind, r *request) trace.Event {
	if r.origin != nil {
		r = r.origin
	}
	if r.number == 0 && p.w.isTraced() {
		p.w.eventLog.requests++
		r.number = p.w.eventLog.requests
	}
	e := trace.Event{Kind: kind, Node: p.number, Numbers: numbers{0, uint64(r.attempt), r.number}}
	if r.call != nil {
		e.Client, e.Numbers[0] = r.call.caller.number, uint64(r.call.number)
	} else if c, ok := r.sender.(tracedSender); ok {
		e.Client, e.Numbers[0] = c.caller()
	}
	return e
}

// emitAdmit records that a request is given to the replica, with the time until its deadline.
func (p *process) emitAdmit(r *request, q *replica.Request) {
	if !p.w.isTraced() {
		return
	}
	e := p.requestEvent(trace.Admit, r)
	e.What, e.Text = describeRequest(r)
	if r.origin != nil {
		e.Peer = r.origin.admittedAt
	}
	r.admittedAt = p.number
	if r.canceled {
		e.Text += " (a fault cancels it early)"
	}
	if q.Deadline != 0 {
		e.Numbers[3] = uint64(max(q.Deadline-p.clock.now(p.w.now), 0))
	}
	p.w.emit(e)
}

// emitForward records what happens to a forwarded request. reply may be nil.
func (p *process) emitForward(what string, r *request, peer uint64, timeout int64, reply *cluster.Reply) {
	e := p.requestEvent(trace.Forward, r)
	e.What, e.Peer, e.Numbers[3] = what, peer, uint64(timeout)
	if reply != nil {
		e.Text, e.Numbers[4] = strings.TrimSpace(reply.Outcome.String()+" "+describeReason(reply)), reply.Index
	}
	p.w.emit(e)
}

// emitReply records the reply to a request.
func (p *process) emitReply(r *request, reply *cluster.Reply) {
	if r.origin != nil {
		if p.w.isTraced() {
			p.emitForward("replied", r, r.origin.admittedAt, 0, reply)
		}
		return
	}
	e := p.requestEvent(trace.Reply, r)
	e.What = reply.Outcome.String()
	e.Numbers[2], e.Numbers[3], e.Numbers[4] = reply.Result.Revision, reply.Index, e.Numbers[2]
	if p.w.isTraced() {
		e.Text = describeReason(reply)
	}
	p.w.emit(e)
}

// emitState records the node's term, vote and indexes in the trace if they have changed.
func (p *process) emitState() {
	if m := p.node.Marks(); m != p.lastMarks {
		p.lastMarks = m
		p.w.emit(trace.Event{
			Kind: trace.State, Node: p.number,
			Numbers: numbers{m.Term, p.w.numberOf(m.Vote), m.Commit, m.Applied, m.Last},
		})
	}
}
