package replica

import "github.com/lockstepdb/lockstep/cluster"

// What becomes of a request that a node refused only because it does not lead. A refusal proves that it had no effect, so that the next leader may
// take it. An unknown outcome, as after a lost connection, ends the request.

// ForwardRetryNanos is the pause before a request goes again to a leader that turned it away: the connection may have been down for a
// moment, or a transfer of leadership failed.
const ForwardRetryNanos = 50_000_000

// isRetriable says that a refusal speaks of the node and not of the request. A membership change or a transfer that was refused because another
// one is under way is not made after that one: it may not be wanted any more.
func (e *openRequest) isRetriable(r *cluster.Reply) bool {
	if r.Outcome != cluster.Refused || e.canceled || e.Stays {
		return false
	}
	switch r.Reason {
	case cluster.ReasonNotLeader, cluster.ReasonNoLeader:
		return true
	case cluster.ReasonTransferring, cluster.ReasonSuperseded, cluster.ReasonStopping:
		return e.Kind == Write || e.Kind == Read
	}
	return false
}

// refusal is who turned a request away last, and what was known then.
type refusal struct {
	node, term uint64
	at         int64
}

// nextLeader is the leader that a request goes to after a refusal; 0: it waits.
func (f refusal) nextLeader(now int64, role cluster.Role) uint64 {
	if role.Leader == f.node && role.Term == f.term && now-f.at < ForwardRetryNanos {
		return 0
	}
	return role.Leader
}

// hasRemoteLeader says that another node leads.
func (r *Replica) hasRemoteLeader() bool {
	return r.role.State != cluster.Leader && r.role.Leader != 0 && r.role.Leader != r.config.Node
}

// mayWaitForLeader says whether a request still waits for a leader. One that there was a leader for does so until its deadline. One that came after
// that, or at a node that is stopping, waits for as long as an election takes: a node that is cut off must say so soon, and clients go
// elsewhere.
func (r *Replica) mayWaitForLeader(e *openRequest) bool {
	if e.peer != 0 && !r.stopping {
		return true
	}
	return r.leaderlessSince != 0 && r.now-r.leaderlessSince < r.config.ElectionNanos
}

// retry holds a request that was turned away, or sends it on at once. false: the refusal is its response.
func (r *Replica) retry(reply *cluster.Reply, e *openRequest) bool {
	if !e.isRetriable(reply) || r.role.Leader == 0 && !r.mayWaitForLeader(e) {
		return false
	}
	e.refusal = refusal{node: r.config.Node, term: r.role.Term, at: r.now}
	if e.forwarded {
		e.refusal.node = e.peer
	}
	e.forwarded = false
	if e.Kind != Read && r.hasRemoteLeader() && e.refusal.nextLeader(r.now, r.role) != 0 {
		r.forward(reply.ID, e)
		return true
	}
	e.waiting = true
	r.checkKeepAlives = r.checkKeepAlives || e.isKeepAlive()
	r.waiting = append(r.waiting, reply.ID)
	return true
}

// dispatchWaiting gives requests that wait to the leader, once there is one. It returns false if it left
// some for the next turn.
func (r *Replica) dispatchWaiting() (done bool) {
	all, work := r.waiting, 0
	r.waiting = r.waiting[:0]
	for i, id := range all {
		if work >= turnWorkMax {
			r.waiting = append(r.waiting, all[i:]...)
			return false
		}
		e := r.requests.get(id)
		if e == nil {
			continue // its deadline has passed
		}
		if e.refusal.nextLeader(r.now, r.role) == 0 {
			if r.role.Leader != 0 || r.mayWaitForLeader(e) {
				r.waiting = append(r.waiting, id)
			} else {
				r.respond(id, e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader})
			}
			continue
		}
		e.waiting = false
		work += e.work()
		r.dispatch(id, e)
	}
	return true
}

// dispatch hands a request to whoever answers it.
func (r *Replica) dispatch(id uint64, e *openRequest) {
	if e.Kind == Backup {
		r.backups = append(r.backups, id)
		return
	}
	if e.Kind != Read && !e.Stays && r.hasRemoteLeader() {
		r.forward(id, e)
		return
	}
	e.dispatchRole = r.role
	r.queueEvent(e.event(id))
}

// forward sends a request on to the leader.
func (r *Replica) forward(id uint64, e *openRequest) {
	if e.Kind == Write && e.Command.BatchVersion() > max(1, r.node.Applies(r.role.Leader)) {
		// An earlier release would break the connection over it, and every other request on it would be unknown.
		r.respond(id, e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonMembersBehind, Behind: []uint64{r.role.Leader}, Leader: r.role.Leader})
		return
	}
	f := Forward{To: r.role.Leader, ID: id, Request: e.Request}
	if e.Deadline != 0 {
		if f.Timeout = e.Deadline - r.now; f.Timeout <= 0 {
			r.respond(id, e, cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonCanceled})
			return
		}
	}
	e.forwarded, e.peer, e.dispatchRole = true, f.To, r.role
	r.effects.Forwards = append(r.effects.Forwards, f)
}
