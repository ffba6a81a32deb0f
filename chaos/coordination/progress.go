package coordination

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
)

// goal is something that must succeed at least once in a run. Otherwise a store that refuses a kind
// of call, or never answers it, would pass.
type goal int

const (
	watchFromNow goal = iota
	watchFromPast
	watchFromFuture
	leaseExpired
	leaseRenewed
	leaseKeptAlive
	leaseRevoked
	leaseLostSignaled
	leaderProbed
	fenceAccepted
	lockAcquired // one goal for each lock
	goals        = lockAcquired + locks
)

// goalReasons has, for each goal, the reason of the verdict if a run has not reached it.
var goalReasons = [...]string{
	watchFromNow:      "no node served a watch of a prefix from the current revision",
	watchFromPast:     "no node served a watch of a prefix from a past revision",
	watchFromFuture:   "no node served a watch of a prefix from a future revision",
	leaseExpired:      "no lease expired",
	leaseRenewed:      "no keep-alive succeeded",
	leaseKeptAlive:    "automatic keep-alives kept no lease beyond its TTL after healing",
	leaseRevoked:      "no lease was revoked",
	leaseLostSignaled: "no holder was warned by Lease.Lost before its lease expired",
	leaderProbed:      "no probe showed a leader serving, so a late expiry would not be noticed",
	fenceAccepted:     "no holder of a lock wrote",
	lockAcquired:      "a lock could not be taken after healing: it is stuck, or the machine is too busy",
}

// reach records that g has succeeded now.
func (l *Load) reach(g goal) { l.withLock(func() { l.reached[g] = l.now() }) }

// missedGoals returns the goals that the run has not reached. Those that every fault hinders must
// be reached after the healing. The caller holds l.mu, or the load has stopped.
func (l *Load) missedGoals() (missed []goal) {
	for g := range goals {
		afterHealing := g == leaseKeptAlive || g >= lockAcquired
		isMissed := l.reached[g] == 0 || (afterHealing && l.reached[g] <= l.healed)
		if isMissed && (g <= watchFromFuture || !l.o.EtcdAPI) {
			missed = append(missed, g)
		}
	}
	return missed
}

// findingsOf returns the result of the check that needs the goal g.
func (r *Report) findingsOf(g goal) *Findings {
	switch {
	case g <= watchFromFuture:
		return &r.Watches.Findings
	case g <= leaderProbed:
		return &r.Leases.Findings
	}
	return &r.Locks.Findings
}

// isPermanent reports whether a call was refused for a reason that no retry on any node can fix.
func isPermanent(err error) bool {
	var refused *client.RefusedError
	return errors.As(err, &refused) && refused.Cause == nil && refused.Reason.Next() == policy.Stop
}

// explainedReasons are the permanent refusals that a valid call may get. A fault, a limit or a node
// of an earlier release causes them, or another check verifies them.
var explainedReasons = []client.Reason{
	policy.ReasonDataFull, policy.ReasonDiskFull, policy.ReasonLeasesFull, policy.ReasonOtherCluster,
	policy.ReasonMembersBehind, policy.ReasonLeaseNotFound, policy.ReasonCompacted,
}

// IsUnexplained reports whether err, the error of a valid call of the Go client, is a refusal that
// no fault can explain. A refusal that the client itself makes says nothing about the store.
func IsUnexplained(err error) bool {
	refused, _ := errors.AsType[*client.RefusedError](err)
	return isPermanent(err) && refused.Reason.InAPI() && !slices.Contains(explainedReasons, refused.Reason)
}

// checkError records a violation in f if err is a refusal of a valid call that no fault explains.
// Any other error counts as not checked, unless the load is stopping.
func (l *Load) checkError(f *Findings, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if IsUnexplained(err) {
		f.addViolation(fmt.Errorf("a valid call failed: %w", err))
	} else if err != nil && l.working.Err() == nil {
		f.skip("failed calls")
	}
}
