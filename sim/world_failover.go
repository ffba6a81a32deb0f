package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/sim/plan"
)

// Failover is the time from a fault that hits the leader until another node leads. Of several in a
// run it is the first. The zero value means that no fault hit the leader.
type Failover struct {
	Outcome FailoverOutcome `json:"outcome"`
	// Nanoseconds is Never with NoNewLeader, and has no meaning with NoLeaderAtFault.
	Nanoseconds int64 `json:"nanoseconds"`
}

// FailoverOutcome says whether a failover could be timed.
type FailoverOutcome string

// The outcomes of a failover. A leader that is elected after the phase with faults is too late.
const (
	NewLeader       FailoverOutcome = "new leader"
	NoNewLeader     FailoverOutcome = "no new leader"
	NoLeaderAtFault FailoverOutcome = "no leader at the fault"
)

// threat is how likely a fault makes its victim lose the leadership. The failover of a run is that
// of its greatest threat, so that a slow disk in the background does not hide a crash.
type threat int

const (
	noThreat threat = iota
	slowsLeader
	stopsLeader
)

func threatOf(kind plan.Kind) threat {
	switch effect := effectOf(kind); {
	case effect.reach <= shortDelays, kind == plan.Drift, kind == plan.ClockJump, kind == plan.ClientCut:
		return noThreat
	case effect.slowness != 0, effect.reach == slowVictim, kind == plan.Lose:
		return slowsLeader
	}
	return stopsLeader
}

// failoverTimer finds a run's Failover among its faults and elections.
type failoverTimer struct {
	Failover
	threat      threat // of the fault that is being timed
	began, ends int64  // the times of that fault
	leader      uint64 // its victim; 0 if it hit all nodes, so that any election counts
}

// observeFault is called when a fault begins. victim and leader are numbers of processes, or 0.
func (t *failoverTimer) observeFault(now int64, f *plan.Fault, victim, leader uint64, nodes int) {
	hits := leader != 0 && (victim == leader || isInMinority(f, leader, nodes))
	if f.Do == plan.CrashAll {
		hits, leader = true, 0
	}
	threat := threatOf(f.Do)
	// A leader that has outlasted the earlier fault has not failed over because of it.
	outlasted := t.Outcome == NoNewLeader && now > t.ends
	replaces := threat > t.threat || (threat == t.threat && outlasted)
	switch {
	case !replaces:
	case hits:
		*t = failoverTimer{Failover{NoNewLeader, Never}, threat, now, now + int64(f.For), leader}
		if f.Stays {
			t.ends = Never
		}
	case aimsAtLeader(f) && leader == 0:
		*t = failoverTimer{Failover: Failover{Outcome: NoLeaderAtFault}, threat: threat}
	}
}

// isInMinority reports whether f is a partition that leaves a node without a majority.
func isInMinority(f *plan.Fault, node uint64, nodes int) bool {
	return f.Do == plan.Partition && !slices.ContainsFunc(f.Groups, func(group []int) bool {
		return slices.Contains(group, int(node)) && len(group) > nodes/2
	})
}

func (t *failoverTimer) observeElection(now int64, leader uint64) {
	if t.Outcome == NoNewLeader && leader != t.leader {
		t.Failover = Failover{NewLeader, now - t.began}
	}
}
