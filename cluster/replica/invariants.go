package replica

import "github.com/lockstepdb/lockstep/internal/lib/invariant"

// These are the lengths of the request table up to which every Step, and a Step with a tick, checks
// all of it.
const recountRequestsMax, recountAtTickMax = 64, 4096

// assertInvariants checks the replica after a Step.
func (r *Replica) assertInvariants() {
	invariant.Assert(r.role.Leader == 0 || r.leaderlessSince == 0, "leader %d ends the time without one", r.role.Leader)
	for _, t := range r.snapshots.active {
		count := r.snapshots.activeTo(t.peer)
		invariant.Assert(count <= SendsMax, "%d transfers to %d are within the limit", count, t.peer)
	}
	for _, f := range r.snapshots.failed {
		invariant.Assert(f.due >= r.now, "a failed transfer is reported at %d, not after %d", f.due, r.now)
	}
	for i := range r.effects.Forwards {
		f := &r.effects.Forwards[i]
		local := f.Request.Stays || f.Request.Kind == Read || f.Request.Kind == Backup
		invariant.Assert(!local, "request %d of kind %v may leave this node", f.ID, f.Request.Kind)
		invariant.Assert(f.To != 0 && f.To != r.config.Node, "request %d goes to another node (%d)", f.ID, f.To)
		invariant.Equal(f.Timeout > 0, f.Request.Deadline != 0, "a forwarded request keeps its deadline")
	}
	t := &r.requests
	invariant.Equal(t.used+len(t.free), int(t.length), "each slot of the request table is used or free")
	recount := t.length <= recountRequestsMax || t.length <= recountAtTickMax && r.tickedAt == r.now
	if !recount {
		return
	}
	unsent := 0
	for i := range t.length {
		if e := t.at(i); e.used {
			r.assertNotOverdue(e)
			if e.waiting || e.Kind == Backup {
				unsent++
			}
		}
	}
	queued := 0
	for _, ids := range [...][]uint64{r.waiting, r.backups} {
		for _, id := range ids {
			if e := t.get(id); e != nil {
				invariant.Assert(!e.forwarded && !e.canceled, "no node has the queued request %d", id)
				queued++
			}
		}
	}
	invariant.Equal(queued, unsent, "each request that waits for a leader or a backup is queued once")
}

// assertNotOverdue checks that a request needs no action, unless the replica has planned that.
func (r *Replica) assertNotOverdue(e *openRequest) {
	if e.canceled {
		return
	}
	if next := r.requests.earliest; e.Deadline != 0 {
		invariant.Assert(r.now < next && next <= e.Deadline,
			"the next search for expired requests (%d) is between now (%d) and deadline %d", next, r.now, e.Deadline)
	}
	leaderChanged := e.dispatchRole.Term != r.role.Term || e.dispatchRole.Leader != r.role.Leader
	stranded := e.isKeepAlive() && (e.waiting || leaderChanged)
	invariant.Assert(!stranded || r.checkKeepAlives, "the next tick checks the keep-alive from time %d", e.began)
	if !e.waiting {
		return
	}
	if age := r.tickedAt - e.began; stranded && e.refusal.at < r.tickedAt {
		invariant.Assert(age < r.config.ElectionNanos, "a keep-alive waits for one election, not %d ns", age)
	}
	switch f := e.refusal; {
	case r.More():
	case r.role.Leader != 0:
		invariant.Equal([...]uint64{f.node, f.term}, [...]uint64{r.role.Leader, r.role.Term},
			"a request waits only for the leader and term that refused it")
		invariant.Assert(r.tickedAt-f.at < ForwardRetryNanos, "a refusal of %d ns ago is retried", r.tickedAt-f.at)
	case e.peer == 0 && !e.WaitForLeader:
		waited := r.tickedAt - r.leaderlessSince
		invariant.Assert(waited < r.config.ElectionNanos, "a new request waits for one election, not %d ns", waited)
	}
}

// assertTaken checks the Inbox after it has given out the input of a turn.
func (i *Inbox) assertTaken(out *Batch) {
	queued := len(out.Requests) + len(i.batch.Requests)
	invariant.Assert(i.open >= queued, "%d open requests include the %d queued ones", i.open, queued)
	invariant.Assert(i.backups >= 0 && i.backups <= BackupsMax, "%d backups are within the limit", i.backups)
}
