package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/overload"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// checkOutcome verifies that a read or write which a calm cluster has not done has a reason that
// the plan explains. Otherwise a node could be prompt by refusing.
func (c *promptnessChecker) checkOutcome(p *process, r *replica.Response, since *promptnessMark) {
	if e := &r.Reply; e.Outcome != cluster.Done && !c.isExplained(p, r, since) {
		c.w.fail(promptnessCheck, "n%d answers a %s as %v (%v), though the cluster is calm and nothing explains that",
			p, kindName(r), e.Outcome, e.Reason)
	}
}

// isExplained reports whether the plan explains why a request is refused, or its outcome unknown.
func (c *promptnessChecker) isExplained(p *process, r *replica.Response, since *promptnessMark) bool {
	if r.Deadline != 0 && r.Deadline <= p.clock.now(c.w.now) {
		return true // the caller has given up; checkResponse limits how long that took
	}
	w, write := c.w, r.Kind == replica.Write
	switch r.Reply.Reason {
	case cluster.ReasonInvalid, cluster.Reason(outcome.ReasonTxnTooLarge):
		return write // these depend on the command, and its client checks them
	case cluster.ReasonDataFull:
		return write && w.plan.Node.DataBytes > 0
	case cluster.ReasonDiskFull:
		return write && (c.diskReported >= since.at ||
			slices.ContainsFunc(c.serving, func(q *process) bool { return q.refusesPuts }))
	case cluster.ReasonOverloaded:
		if c.mayOverload(r) {
			return true
		}
		isExcused := c.hasLoweredLimit(r)
		if isExcused { // whether the limit was reached is not known
			w.unchecked["refusal as overloaded"]++
		}
		return isExcused
	case cluster.ReasonConnectionLost:
		return slices.ContainsFunc(w.plan.Faults, func(f plan.Fault) bool { return f.Do == plan.BreakForward })
	case cluster.ReasonStopping:
		return slices.ContainsFunc(c.serving, func(q *process) bool { return q.shutdown != nil })
	case cluster.ReasonNotLeader:
		if write && r.Stays && p.role.State != cluster.Leader {
			return true // a redirection
		}
	case cluster.ReasonCanceled, cluster.ReasonExpired:
		// The leader's clock may reach the deadline first, and a node has a timeout of its own.
		timeout := int64(w.checks.bounds.config.RequestTicks) * int64(w.plan.Node.Tick)
		if r.Forwarded && r.Deadline != 0 {
			timeout = min(timeout, r.Deadline-r.Began)
		}
		if p.clock.now(w.now)-r.Began >= timeout/2 {
			return true
		}
	}
	return c.handOver != nil || c.handedOver >= since.at
}

// overloadCalmNanos without a late write end an overload; see package overload.
const overloadCalmNanos = 3_000_000_000

// noteLateWrites looks for what lets a queue refuse writes: one was wasted, and writes are still
// late. Small batches can build such a queue without any fault. Which writes it may then refuse is
// checked in plans with a load; see checkPatientCall.
func (c *promptnessChecker) noteLateWrites(p *process, responses []replica.Response) {
	for i := range responses {
		r := &responses[i]
		if r.Kind != replica.Write || p.clock.now(c.w.now)-r.Began < overload.WaitNanos {
			continue
		}
		c.wasted = c.wasted || r.Reply.Outcome == cluster.Unknown
		if c.wasted {
			c.shedsUntil = c.w.now + p.clock.worldDuration(overloadCalmNanos)
		}
	}
}

// mayOverload reports whether a queue may be shedding load, or the request is a write of a made-up
// session, which has no room for results.
func (c *promptnessChecker) mayOverload(r *replica.Response) bool {
	if r.Kind == replica.Read {
		return false
	}
	return c.w.now < c.shedsUntil || (r.Command.Session != 0 && r.Command.Sequence-r.Command.Acknowledged > 1)
}

// hasLoweredLimit reports whether the plan lowers a limit that applies to the request.
func (c *promptnessChecker) hasLoweredLimit(r *replica.Response) bool {
	n := &c.w.plan.Node
	switch {
	case n.Pending > 0:
		return true
	case r.Kind == replica.Read:
		return false
	case r.Forwarded && n.Knobs.ForwardCalls+n.Knobs.ForwardBytes+n.Knobs.AcceptedCalls > 0:
		return true
	}
	return n.Uncommitted+n.MemoryBytes+c.w.plan.Cost.MemoryBytes > 0
}

// kindName names a read or a write in a failure's message.
func kindName(r *replica.Response) string {
	if r.Kind == replica.Write {
		return "write"
	}
	return "read"
}
