package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/bench/workload"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	// restartDelay is how long the former leader stays down. The other nodes have elected a leader
	// by then.
	restartDelay = 2 * time.Second
	// failureBackoff is how long a client waits after a failed operation. Immediate retries would
	// load the nodes enough to delay the election.
	failureBackoff = 5 * time.Millisecond
)

// Cluster is a Store whose nodes can be killed, stopped and restarted.
type Cluster interface {
	Store
	// Nodes returns the number of nodes, which are numbered from 1. It returns 0 if this process
	// does not control them.
	Nodes() int
	// Kill terminates a node immediately, and Stop shuts it down gracefully. Both return when the
	// process has exited.
	Kill(node int) error
	Stop(node int) error
	Start(node int) error
	// Await returns when all nodes serve and there is a leader.
	Await(ctx context.Context) error
}

// Way is how the leader is taken down: killed, or stopped gracefully.
type Way string

const (
	Killed  Way = "killed" // as by SIGKILL
	Stopped Way = "stopped"
)

// Failover takes the leader down during a run. The node is restarted two seconds later.
type Failover struct {
	Way Way // empty for no failover
	// At is when the leader is taken down, counted from the end of the warm-up.
	At time.Duration
}

// Fault is an action that was taken on a node. At counts from the start of the run.
type Fault struct {
	At   time.Duration
	Node int
	What string
}

// controllableCluster returns the subject's store as a Cluster, or an error if this process does
// not control its nodes.
func (s *Subject) controllableCluster() (Cluster, error) {
	c, ok := s.Store.(Cluster)
	if !ok || c.Nodes() == 0 {
		return nil, fmt.Errorf("%s runs elsewhere, or stores nothing: its nodes can't be ended from here", s.Name)
	}
	return c, nil
}

// failoverInjector executes a Failover and measures the resulting outage.
type failoverInjector struct {
	Failover
	cluster  Cluster
	recorder *linearizability.Recorder // may be nil
	outage   outageMeter
	faults   []Fault
	err      error
}

// newFailoverInjector returns nil if f asks for no failover.
func (s *Subject) newFailoverInjector(f Failover) (*failoverInjector, error) {
	if f.Way == "" {
		return nil, nil
	}
	c, err := s.controllableCluster()
	return &failoverInjector{Failover: f, cluster: c, recorder: s.Recorder}, err
}

// wrapClients returns clients that report their acknowledged writes to the outage meter.
func (f *failoverInjector) wrapClients(all []load.Client) []load.Client {
	var wrapped []load.Client
	for _, c := range all {
		wrapped = append(wrapped, outageClient{c, &f.outage})
	}
	return wrapped
}

// run waits until the failover is due, takes the leader down, and restarts it. began is the start
// of the benchmark run, from which the recorded times count.
func (f *failoverInjector) run(ctx context.Context, began time.Time, warmup time.Duration) {
	if !wait.For(ctx, warmup+f.At) {
		return
	}
	leader := f.cluster.Leader(ctx)
	for leader == 0 && wait.For(ctx, leaderPollInterval) { // busy nodes may not respond in time
		leader = f.cluster.Leader(ctx)
	}
	if leader == 0 {
		f.err = errors.New("no leader could be stopped: no node reports that it leads")
		return
	}
	if f.recorder != nil {
		span := f.recorder.Fault(nodeName(leader), string(f.Way))
		defer f.recorder.End(span)
	}
	f.outage.reset()
	f.faults = append(f.faults, Fault{time.Since(began), leader, string(f.Way)})
	takeDown := f.cluster.Kill
	if f.Way == Stopped {
		takeDown = f.cluster.Stop
	}
	if f.err = takeDown(leader); f.err != nil {
		return
	}
	wait.For(ctx, restartDelay) // the node is restarted even if the run is over
	f.faults = append(f.faults, Fault{time.Since(began), leader, "started"})
	f.err = f.cluster.Start(leader)
}

// outageMeter measures the longest time without an acknowledged write.
type outageMeter struct {
	mu      sync.Mutex
	lastAck time.Time // time of the latest acknowledged write
	longest time.Duration
	end     time.Time // when the clients stop sending; zero if unknown
}

// setEnd sets the time at which the load ends, unless an earlier end is already set. Time after the
// end does not count as an outage: no new write is sent then, so a single slow write would look
// like an outage.
func (m *outageMeter) setEnd(end time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.end.IsZero() || end.Before(m.end) {
		m.end = end
	}
}

// now returns the current time, but at most the end of the load. The caller holds mu.
func (m *outageMeter) now() time.Time {
	if now := time.Now(); m.end.IsZero() || now.Before(m.end) {
		return now
	}
	return m.end
}

// reset discards the outages that were measured so far.
func (m *outageMeter) reset() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.longest = 0
	m.lastAck = cmp.Or(m.lastAck, m.now())
}

func (m *outageMeter) recordAck() {
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	if now.Equal(m.end) {
		return
	}
	if !m.lastAck.IsZero() {
		m.longest = max(m.longest, now.Sub(m.lastAck))
	}
	m.lastAck = now
}

// longestOutage returns the longest time without an acknowledged write, including one that lasts to
// the end of the load. In that case atLeast is true.
func (m *outageMeter) longestOutage() (_ time.Duration, atLeast bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	last := m.now().Sub(m.lastAck)
	return max(m.longest, last), last > m.longest
}

// outageClient reports acknowledged writes to an outageMeter, and backs off after a failure.
type outageClient struct {
	load.Client
	outage *outageMeter
}

func (c outageClient) Do(ctx context.Context, o *workload.Operation) load.Answer {
	a := c.Client.Do(ctx, o)
	switch {
	case a.Outcome != history.Done:
		wait.For(ctx, failureBackoff)
	case !workload.Reads(o.Kind):
		c.outage.recordAck()
	}
	return a
}
