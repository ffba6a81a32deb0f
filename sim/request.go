package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/trace"
)

// request is an attempt of a client's call, at the process that it reached; or what another process has forwarded.
type request struct {
	get     bool    // a read of one key
	call    *call   // nil: it was forwarded, or the process itself asks
	hop     *hop    // of a forwarded one
	backup  *backup // that an operator makes
	holder  *attempted
	etcd    *etcdCall
	stream  *feed // of a watch from now on
	attempt uint32
	node    int // as the client numbers it
	command kv.Command
	list    *kv.Range             // of a read of several keys
	change  *cluster.MemberChange // nil: none; few requests have one
	do      asked
	peer    uint64
	step    int    // in which the node was asked to read
	term    uint64 // of the node then
	// committed is the last index that anybody had committed then.
	committed uint64
	responded bool
	bytes     int64 // that it holds at the entrance
}

// asked is what a request wants of a node.
type asked uint8

const (
	askRead asked = iota + 1
	askStale
	askWrite
	askChange
	askTransfer
	askBackup
)

// answer is what goes back to the client.
type answer struct {
	policy.Answer
	result kv.Result
	txn    *kv.TxnResponse
	list   *kv.RangeResult
	item   kv.Item
	found  bool
	at     uint64 // revision of a read
}

// arrives is the task of a request that reaches a process.
func arrives(w *World, t *task) {
	p, r := w.process(t.a), t.it.(*request)
	w.emit(trace.Event{Kind: trace.Request, Node: p.number, Client: r.call.client.number, Numbers: numbers{uint64(r.call.plan.Number), uint64(r.attempt)}})
	switch {
	case w.network.cut[0][p.number] > 0:
		return // the client's time runs out
	case !p.up:
		w.unheard(p, r, t.b > 0)
	case p.leaving != nil:
		p.turnsDown(r, t.b > 0)
	case p.asleep > 0, p.paused > 0 && r.do == askStale: // the others wait in the inbox
		w.later(50_000_000, arrives, t.a, 1, r)
	default:
		p.take(r)
	}
}

// unheard answers for a process that is down. A machine that lives refuses the connection; one without power is silent, and the client's
// time runs out; what had waited in a socket is lost.
func (w *World) unheard(p *process, r *request, waited bool) {
	silent := w.network.links[0][p.number].Below(2) == 0
	switch {
	case waited:
		w.respond(p, r, answer{Answer: policy.LostAnswer()})
	case !silent:
		w.respond(p, r, answer{Answer: policy.UnsentAnswer()})
	}
}

// cancelMax is how soon some callers give a request up, in nanoseconds.
const cancelMax = 300_000_000

// deadline draws when a request ends: with the attempt's time, or earlier where the caller gives it up.
func (p *process) deadline(r *request) int64 {
	after := int64(p.w.plan.Clients.Attempt)
	early := p.local.Between(0, cancelMax)
	if p.local.Below(8) == 0 && !r.call.examined {
		after = min(after, early)
	}
	p.w.later(p.clock.after(after), overdue, p.number, p.life, r)
	return p.clock.now(p.w.now) + after
}

// overdue is the task at a request's deadline. A turn sees to it; without this one it would be that of the next tick.
func overdue(w *World, t *task) {
	if p := w.process(t.a); p.up && p.life == t.b && !t.it.(*request).responded {
		p.wake(p.local.Between(0, 20_000))
	}
}

// askKinds are the replica's names of what is asked.
var askKinds = [...]replica.Kind{askRead: replica.Read, askWrite: replica.Write, askChange: replica.ChangeMember, askTransfer: replica.Transfer, askBackup: replica.Backup}

// take lets a client's request in.
func (p *process) take(r *request) {
	if reason := p.enters(r); reason != cluster.ReasonNone {
		p.w.respond(p, r, answerTo(r, &cluster.Reply{Outcome: cluster.Refused, Reason: reason, Leader: p.role.Leader}))
		return
	}
	if r.do == askStale {
		p.w.respond(p, r, p.look(r))
		return
	}
	r.get = r.do == askRead && r.list == nil
	q := r.replicas()
	q.Stays, q.Deadline = !p.w.plan.Clients.Forward && r.do != askRead, p.deadline(r)
	p.admit(r, q)
}

// replicas is the request as a replica takes it.
func (r *request) replicas() replica.Request {
	return replica.Request{Kind: askKinds[r.do], Get: r.get, Command: &r.command, Change: r.change, Peer: r.peer, Owner: r}
}

// admit gives a request to the inbox, which may refuse it.
func (p *process) admit(r *request, q replica.Request) {
	if r.do == askRead {
		r.committed = uint64(len(p.w.checks.committed) - 1)
	}
	reason := p.inbox.Admit(q)
	if reason == cluster.ReasonNone {
		p.wake(p.local.Between(0, 20_000))
		return
	}
	p.w.witness.refused(r, reason)
	p.answered-- // it was never counted
	p.Respond(&replica.Response{Request: q, Reply: cluster.Reply{Outcome: cluster.Refused, Reason: reason}})
}

// asks notes what the node is asked in the next step.
func (p *process) asks(events []cluster.Event) {
	for i := range events {
		e := &events[i]
		switch e.Kind {
		case cluster.EventRead, cluster.EventGet, cluster.EventPropose, cluster.EventChangeMember, cluster.EventTransfer:
		case cluster.EventDiskReserve:
			p.refusesPuts = e.Failed
			continue
		default:
			continue
		}
		r := p.replica.Request(e.ID).Owner.(*request)
		p.requests[e.ID] = r
		switch {
		case r.do == askWrite:
			p.w.checks.given(p, r)
		case r.do == askChange && r.change.Kind == cluster.Remove && r.change.Member.ID == p.number && p.role.State == cluster.Leader:
			p.w.probe(probeLeaderToGo)
		}
	}
}

// look reads the machine as it is now.
func (p *process) look(r *request) answer {
	if r.list != nil {
		return p.lookAt(r.list)
	}
	item, revision, found := p.machine.Get(r.command.Key)
	if p.machine.Released() { // a received snapshot is being installed
		return answer{Answer: policy.Answer{Outcome: policy.Refused, Reason: policy.ReasonNoLeader}}
	}
	if r.do == askStale && revision < p.w.checks.replay.state().revision {
		p.w.probe(probeStaleOld)
	}
	return answer{Answer: policy.Answer{Outcome: policy.Done}, item: item, at: revision, found: found}
}

// replied checks what the node said, whatever the replica makes of it.
func (p *process) replied(replies []cluster.Reply) {
	for i := range replies {
		e := &replies[i]
		r := p.requests[e.ID]
		if r == nil {
			p.w.fail("reply", "n%d answers request %d, which it was not asked", p.number, e.ID)
			return
		}
		delete(p.requests, e.ID)
		p.w.witness.replied(p, r, e)
		if r.do == askWrite {
			p.w.checks.replied(p, r, e)
		}
	}
}

// Respond answers a request. A read is made after its release, as the caller's own goroutine does.
func (p *process) Respond(q *replica.Response) {
	r, e := q.Owner.(*request), &q.Reply
	if r.responded {
		p.w.fail("reply", "n%d answers a request twice", p.number)
		return
	}
	p.answered++
	r.responded = true
	p.entrance.Bytes().Release(r.bytes)
	switch {
	case r.hop != nil:
		p.returns(r.hop, *e)
		return
	case r.backup != nil:
		r.backup.answered(p, q)
		return
	case r.holder != nil:
		r.holder.answered(p, q)
		return
	case r.etcd != nil:
		r.etcd.answered(q)
		return
	case r.stream != nil:
		r.stream.prepared(p, q)
		return
	case r.call == nil: // it was the process itself that asked
		return
	}
	p.w.emit(trace.Event{Kind: trace.Reply, Node: p.number, Client: r.call.client.number, What: e.Outcome.String(), Numbers: numbers{uint64(r.call.plan.Number), uint64(r.attempt), e.Result.Revision}})
	if e.Outcome == cluster.Done && r.do == askRead {
		p.w.checks.reads(p, r, e.Index)
		if e.Index > p.node.Machine().Applied() {
			p.w.probe(probeGetDuringDelete)
		}
		p.w.later(p.local.Between(0, 100_000), read, p.number, p.life, r)
		return
	}
	p.w.respond(p, r, answerTo(r, e))
}

// read is the task that makes a read that was released.
func read(w *World, t *task) {
	p, r := w.process(t.a), t.it.(*request)
	if !p.up || p.life != t.b {
		w.respond(p, r, answer{Answer: policy.LostAnswer()})
		return
	}
	if p.paused > 0 {
		w.later(stillEvery, read, t.a, t.b, r)
		return
	}
	w.respond(p, r, p.look(r))
}

// answerTo translates a reply as the servers do.
func answerTo(r *request, e *cluster.Reply) answer {
	a := answer{result: e.Result, txn: e.Txn}
	if e.Leader != 0 {
		a.Hinted, a.Leader = true, int(e.Leader)-1
	}
	a.Outcome, a.Reason = e.Outcome, e.Why()
	if e.Outcome != policy.Done {
		return a
	}
	if a.Reason != policy.ReasonNone && r.do == askWrite {
		a.Outcome = policy.Refused
	}
	if r.command.Kind == kv.OpenSession {
		a.Session, a.Window = e.Result.Session, uint64(r.call.client.w.machineOptions().SessionWindow)
	}
	return a
}

// response is an answer on its way.
type response struct {
	r *request
	a answer
}

// respond sends an answer back.
func (w *World) respond(p *process, r *request, a answer) {
	if w.network.cut[p.number][0] > 0 {
		return
	}
	w.later(w.network.latency(p.number, 0), answered, 0, 0, &response{r, a})
}

// abandon breaks the connections of a process that died. Some clients notice, others wait until their time is over.
func (p *process) abandon() {
	if p.replica == nil {
		return
	}
	for _, q := range p.open() {
		switch r := q.Owner.(*request); {
		case r.hop != nil:
			p.returns(r.hop, lostConnection)
		case r.call != nil && p.local.Below(2) == 0:
			p.w.respond(p, r, answer{Answer: policy.LostAnswer()})
		}
	}
	p.requests, p.hops = nil, nil
}

// open ends the replica and returns what was open, with the responses that there is time for on a graceful stop.
func (p *process) open() []replica.Response {
	rest := p.inbox.Close(cluster.ReasonStopping)
	return p.replica.Abandon(&rest)
}
