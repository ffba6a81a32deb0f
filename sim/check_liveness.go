package sim

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// finalChecks holds the requests that are sent, one at a time, to the quiescent cluster. A cluster
// that answers no client would be quiescent too, so every kind of operation must succeed and every
// member must serve a read.
type finalChecks struct {
	operations []plan.Operation
	sent       int
}

// finalCheckTime is how long a client may retry a final request, in nanoseconds. It is long enough
// to try other nodes when one is permanently isolated.
const finalCheckTime = 20_000_000_000

// nextFinalCheck sends the next final request. It returns false if none is left.
func (w *World) nextFinalCheck() bool {
	if w.finalChecks.operations == nil {
		w.finalChecks.operations = w.finalRequests()
	}
	if w.finalChecks.sent == len(w.finalChecks.operations) {
		return false
	}
	o := &w.finalChecks.operations[w.finalChecks.sent]
	w.finalChecks.sent++
	w.clients[0].begin(&call{plan: o, isFinalCheck: true})
	return true
}

// finalRequests returns a read of each key, which must show every acknowledged write, one write of
// each kind, and a read at each member.
func (w *World) finalRequests() (all []plan.Operation) {
	keys, number := []string{}, 0
	for i := range w.plan.Operations {
		o := &w.plan.Operations[i]
		number = max(number, o.Number)
		if o.Key != "" && len(o.Key) <= plan.KeyBytesMax && !slices.Contains(keys, o.Key) {
			keys = append(keys, o.Key)
		}
	}
	if len(keys) == 0 {
		keys = append(keys, "k1")
	}
	ask := func(do plan.Action, key string, node int) {
		number++
		all = append(all, plan.Operation{Client: 1, Do: do, Key: key, Node: node, Number: number})
	}
	for _, key := range keys {
		ask(plan.Get, key, 0)
	}
	for _, do := range []plan.Action{plan.Put, plan.Swap, plan.PutPresent, plan.Delete, plan.PutAbsent, plan.DeleteSwap, plan.Get} {
		ask(do, keys[0], 0)
	}
	for _, m := range w.leader().members.Members {
		if w.process(m.ID).isMember(&m) && !w.plan.Clients.LeaderReads {
			ask(plan.GetFollower, keys[0], int(m.ID))
		}
	}
	return all
}

// checkFinalRequest verifies that a final request succeeded, unless a limit of the plan explains
// its failure. last is the last answer, or nil.
func (w *World) checkFinalRequest(k *call, d *policy.Decision, last *answer) {
	reason := d.Reason
	if d.Outcome == policy.Unknown && last != nil {
		reason = last.Reason // the reason of a retry after a lost answer
	}
	switch {
	case d.Outcome == policy.Done:
	case reason == policy.ReasonDataFull && w.plan.Node.DataBytes > 0:
	case reason == policy.ReasonSessionExpired && k.unknown:
		// A client opens a new session only if no attempt can have taken effect.
	case d.Outcome == policy.Unknown && !w.plan.Clients.Sessions && w.plan.Network.LossPPM+w.plan.Network.ReorderPPM > 0:
		// The request may be lost or late, and without a session it is not retried.
	case !w.canLose(nil): // an earlier membership change has destroyed the quorum
		w.probe(probeNoQuorum)
		w.finished = true
	default:
		at := ""
		if k.plan.Node > 0 {
			at = fmt.Sprintf(" at n%d", k.plan.Node)
		}
		w.fail("liveness", "%s of %s%s, asked when all was at rest, is %v: %v", k.plan.Do, k.plan.Key, at, d.Outcome, d.Reason)
	}
}
