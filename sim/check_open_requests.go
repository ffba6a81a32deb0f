package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// openRequestChecker verifies, with or without faults, that a process counts only its open requests
// against its limits, and that its replica forgets no request that it has kept for a retry.
type openRequestChecker struct {
	incarnation uint64
	// kept holds the requests that were refused to the replica and not dispatched since, oldest
	// first. It may include some that have had their response.
	kept []keptRequest
	// retries is set if the current turn began with a tick and a known leader.
	retries bool
}

// keptRequest is a request that a replica has kept since a time on its own clock.
type keptRequest struct {
	id    uint64
	since int64
}

// checkTurn is called at the start of each turn of a process, whose input is in p.batch.
func (c *openRequestChecker) checkTurn(p *process) {
	open := p.inbox.Requests() + len(p.batch.Requests) + p.replica.Open()
	if counted := p.openRequests(); counted != open {
		p.w.fail("bounds", "n%d holds %d requests, but its inbox counts %d against its limit", p.number, open, counted)
	}
	if bytes := p.admission.Bytes().Used(); open == 0 && bytes != 0 {
		p.w.fail("bounds", "n%d holds no request, but counts %d bytes of requests against its limit", p.number, bytes)
	}
	if c.incarnation != p.incarnation {
		c.incarnation, c.kept = p.incarnation, c.kept[:0]
	}
	c.retries = p.batch.Tick && p.replica.Role().Leader != 0
	c.noteRefusals(p, p.batch.Answers)
}

func (c *openRequestChecker) noteRefusals(p *process, replies []cluster.Reply) {
	for i := range replies {
		if r := &replies[i]; r.Outcome == cluster.Refused && p.replica.Request(r.ID) != nil {
			c.kept = append(c.kept, keptRequest{id: r.ID, since: p.clock.now(p.w.now)})
		}
	}
}

// checkStep is called after each step of a process. After a turn with a tick and a known leader, a
// replica that asks for no further turn must have retried each request whose pause is over.
func (c *openRequestChecker) checkStep(p *process, events []cluster.Event, effects *replica.Effects) {
	c.kept = slices.DeleteFunc(c.kept, func(k keptRequest) bool {
		return p.replica.Request(k.id) == nil ||
			slices.ContainsFunc(events, func(e cluster.Event) bool { return e.ID == k.id })
	})
	c.noteRefusals(p, effects.Node.Replies)
	for i := range effects.Forwards {
		c.kept = slices.DeleteFunc(c.kept, func(k keptRequest) bool { return k.id == effects.Forwards[i].ID })
	}
	if len(c.kept) == 0 || !c.retries || p.replica.Next() != nil || p.replica.More() {
		return
	}
	if waited := p.clock.now(p.w.now) - c.kept[0].since; waited >= replica.ForwardRetryNanos {
		p.w.fail("requests", "n%d knows a leader, and neither retries nor answers a request that was refused %v ago",
			p.number, plan.Duration(waited))
	}
}
