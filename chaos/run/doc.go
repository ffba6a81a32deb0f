// Package run executes one chaos test, in the manner of Jepsen. It starts a cluster, runs a
// workload while the nemesis injects faults, heals the cluster, does final reads, and checks the
// history for linearizability.
//
// Run does all of that and returns a Result with a Verdict. The history, logs and metrics go into
// the run's directory. run.go has the phases, monitor.go the tracking of leaders and metrics,
// check.go the analysis, and leaks.go the detection of resource leaks.
package run

import (
	"time"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/lockstepdb/lockstep/chaos/coordination"
	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/chaos/workload"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

const (
	// formTimeout bounds the time until a new cluster serves.
	formTimeout = 60 * time.Second
	// healTimeout bounds the recovery after each fault, and the recovery of all nodes at the end.
	healTimeout = 30 * time.Second
	// settleTime is how long the workload continues after the last fault.
	settleTime = 2 * time.Second
	// verifyTimeout bounds the final reads.
	verifyTimeout = 60 * time.Second
	// restartPause is how long a node stays down after an unexpected exit.
	restartPause = time.Second
	// pollInterval is the time between checks for recovery.
	pollInterval = 20 * time.Millisecond
	// sampleInterval is the time between scrapes of the nodes' metrics, and leaderPollInterval that
	// between queries for the leader.
	sampleInterval     = time.Second
	leaderPollInterval = 200 * time.Millisecond
	// failuresMax limits the reported failures, because a node that cannot start exits repeatedly.
	failuresMax = 100
	// idleTime is how long the cluster is idle before its file descriptors and goroutines are
	// counted.
	idleTime = time.Second
)

// Options configures Run.
type Options struct {
	Driver driver.Driver
	Plan   *faults.Plan
	// Dir is the run's output directory, which Run creates.
	Dir string
	// Command is the command line that reproduces the run. It is recorded in the history.
	Command string
	// Clients, Rate, Hot and Spread are as in workload.Options.
	Clients, Rate, Hot, Spread int
	// Coordination adds the workload of watches, leases and locks, if the driver claims them.
	Coordination bool
	// Links connect the nodes, as in cluster.Options.
	Links cluster.Links
	// Memory, FullAt and Reserve are as in cluster.Options and faults.Options.
	Memory, FullAt, Reserve int64
	// Targets and Containers describe a cluster that is already running, as in cluster.Options.
	Targets, Containers []string
	// Progress is called a few times per second, never concurrently. It may be nil.
	Progress func(Progress)
}

// Progress is the state of a run in progress.
type Progress struct {
	Phase     string
	After     time.Duration // time since the start of the plan
	Of        time.Duration
	Counts    workload.Counts // of the last second
	Median    time.Duration   // latency in the last second
	Total     int
	Faults    int
	Active    []string
	Leader    int
	LastWrite time.Duration // time since the last acknowledged write
}

// Span is a period during which Node was the leader.
type Span struct {
	Node     int
	From, To time.Duration
}

// Sample holds the nodes' metrics at one time, by slot.
type Sample struct {
	At    time.Duration
	Nodes map[int]map[string]float64
}

// Usage holds a node's resource metrics before the workload, after it, and at their peak over all
// of the node's processes.
type Usage struct {
	Slot               int
	Before, Last, Most map[string]float64
	Restarted          bool
}

// Verdict is the overall outcome of a run.
type Verdict uint8

const (
	// NotChecked means that the run was inconclusive.
	NotChecked Verdict = iota
	// Passed means that all claimed guarantees held.
	Passed
	// Failed means that a guarantee was violated.
	Failed
)

// String returns the verdict's name.
func (v Verdict) String() string { return [...]string{"not checked", "passed", "failed"}[v] }

// Result is the outcome of a run.
type Result struct {
	Options Options
	Began   time.Time
	Load    workload.Summary
	Faults  []*faults.Injected
	Leaders []Span
	Samples []Sample
	Usage   []Usage
	// LivesJudged is the number of processes that ran long enough to be checked for resource leaks.
	LivesJudged int
	FaultsAt    time.Duration // start of the plan, since the start of the workload
	HealedAt    time.Duration // end of the plan, when all faults were healed
	Length      time.Duration // of the workload

	History   *history.History
	Check     verdict.Result
	CheckTook time.Duration
	Contended int // operations that overlapped another operation on their key
	KeysRead  int // number of final reads

	Coordination coordination.Report
	EtcdCheck    *verdict.Result // check of the history in etcd's format; nil if there is none

	// Failures describes the violations. Unchecked gives the reasons why the run was inconclusive.
	Failures  []string
	Unchecked []string
}

// Verdict returns the run's verdict. A failure takes precedence over an inconclusive check.
func (r *Result) Verdict() Verdict {
	switch {
	case len(r.Failures) > 0:
		return Failed
	case len(r.Unchecked) > 0:
		return NotChecked
	}
	return Passed
}
