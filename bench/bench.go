// Package bench measures stores: how many operations they do, how long each takes, and what they take from the machine for it.
//
// Connect makes a Subject of a Store that runs, Preload fills it, and Run gives one Result. Sweep looks for the highest rate that
// holds a service level, and Compare runs several subjects in turns. What is asked for is said by package workload, when and by how many by a
// Model, which package load carries out. Stores are started by others: package bench knows where they listen and which processes they are.
package bench

import (
	"context"
	"time"

	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/usage"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// Store is one that runs.
type Store interface {
	// Addresses are where its nodes listen for clients.
	Addresses() []driver.Address
	// Processes are those of its nodes on this machine; none if they are elsewhere.
	Processes() []int
	// Leader is the number of the node that leads, from 1; 0: none does, or it is not known.
	Leader(ctx context.Context) int
	// Syncs is how often its nodes have synced their logs, together; false: it does not say.
	Syncs(ctx context.Context) (float64, bool)
}

// Model is when clients begin operations.
type Model struct {
	// Stages make an open model: operations begin at these rates, whatever the store does. None: a closed one.
	Stages   []load.Stage
	Arrivals load.Arrivals
	// InFlight bounds what is under way in the open model.
	InFlight int
	// Workers of the closed model do one operation after the other, For so long.
	Workers int
	For     time.Duration
	// Warmup comes first and does not count. An open model begins with the first stage's rate then.
	Warmup time.Duration
	Seed   uint64
	// Departure has the leader leave meanwhile.
	Departure Failover
}

// Rate makes an open model with one rate out of another model.
func (m Model) Rate(rate float64) Model {
	m.Stages = []load.Stage{{From: rate, To: rate, For: m.For}}
	return m
}

// Length is how long a run is measured.
func (m *Model) Length() time.Duration {
	if len(m.Stages) == 0 {
		return m.For
	}
	return load.LengthOf(m.Stages)
}

// Result is what one run measured.
type Result struct {
	*load.Result
	Began time.Time
	// Leaders are the changes of leader that were seen, the one at the start left out.
	Leaders []LeaderChange
	// Faults are what was done to the nodes, and Outage is the longest time without an acknowledged write since the first of them; 0: there
	// was none.
	Faults []Fault
	Outage time.Duration
	// Servers and Generator are what the processes of the store took, and this one, without the warm-up. nil: not known.
	Servers, Generator *usage.Usage
	// Syncs of the servers' logs; negative: not known.
	Syncs float64
}

// LeaderChange is a moment at which another node than before was seen to lead.
type LeaderChange struct {
	At   time.Duration
	Node int
}

// Ended is how many operations the run counts, however they ended.
func (r *Result) Ended() int {
	return r.Count(history.Done) + r.Count(history.Refused) + r.Count(history.Unknown)
}
