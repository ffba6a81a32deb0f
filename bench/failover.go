package bench

import (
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
	// backAfter is how long a node that has left stays away. The others have a leader by then.
	backAfter = 2 * time.Second
	// refusedPause is how long a client waits after an operation without a result. Clients that ask again at once keep the nodes from
	// electing a leader.
	refusedPause = 5 * time.Millisecond
)

// Cluster is a store whose nodes can be ended and started again.
type Cluster interface {
	Store
	// Nodes is how many there are; 0: none that can be ended from here. They are numbered from 1.
	Nodes() int
	// Kill ends a node at once, Stop gracefully. Both return when it has ended.
	Kill(node int) error
	Stop(node int) error
	Start(node int) error
	// Await returns when all nodes serve and one leads.
	Await(ctx context.Context) error
}

// Way is how a node leaves.
type Way string

const (
	Killed  Way = "killed" // as by kill -9
	Stopped Way = "stopped"
)

// Failover has the leader leave during a run. It comes back a moment later.
type Failover struct {
	Way Way // empty: it stays
	// At counts from the end of the warm-up.
	At time.Duration
}

// Fault is something that was done to a node. At counts from the start of the run.
type Fault struct {
	At   time.Duration
	Node int
	What string
}

// clusterOf says why nothing can be done to a subject's nodes, if so.
func (s *Subject) clusterOf() (Cluster, error) {
	c, ok := s.Store.(Cluster)
	if !ok || c.Nodes() == 0 {
		return nil, fmt.Errorf("%s runs elsewhere, or stores nothing: its nodes can't be ended from here", s.Name)
	}
	return c, nil
}

// departure is one that is carried out.
type departure struct {
	Failover
	cluster  Cluster
	recorder *linearizability.Recorder // may be nil
	silence  silence
	faults   []Fault
	err      error
}

// departure prepares one; nil if no node is to leave.
func (s *Subject) departure(d Failover) (*departure, error) {
	if d.Way == "" {
		return nil, nil
	}
	c, err := s.clusterOf()
	return &departure{Failover: d, cluster: c, recorder: s.Recorder}, err
}

// listen has clients listen for silence.
func (d *departure) listen(all []load.Client) []load.Client {
	var listening []load.Client
	for _, c := range all {
		listening = append(listening, listener{c, &d.silence})
	}
	return listening
}

// run waits for the moment, and has the leader leave and come back.
func (d *departure) run(ctx context.Context, began time.Time, warmup time.Duration) {
	if !wait.For(ctx, warmup+d.At) {
		return
	}
	leader := d.cluster.Leader(ctx)
	for leader == 0 && wait.For(ctx, leaderEvery) { // busy nodes do not always say
		leader = d.cluster.Leader(ctx)
	}
	if leader == 0 {
		d.err = errors.New("no leader could be stopped: no node reports that it leads")
		return
	}
	if d.recorder != nil {
		span := d.recorder.Fault(nodeName(leader), string(d.Way))
		defer d.recorder.End(span)
	}
	d.silence.begin()
	d.faults = append(d.faults, Fault{time.Since(began), leader, string(d.Way)})
	leave := d.cluster.Kill
	if d.Way == Stopped {
		leave = d.cluster.Stop
	}
	if d.err = leave(leader); d.err != nil {
		return
	}
	wait.For(ctx, backAfter) // also when the run ends meanwhile, it comes back
	d.faults = append(d.faults, Fault{time.Since(began), leader, "started"})
	d.err = d.cluster.Start(leader)
}

// silence is the longest time without an acknowledged write.
type silence struct {
	mu      sync.Mutex
	last    time.Time // of the newest acknowledgement
	longest time.Duration
	end     time.Time // when the clients stop sending; zero: not known
}

// endAt sets the end of the load, or moves it earlier. The time after it does not count: no new
// write is sent then, so one slow write would look like an outage.
func (s *silence) endAt(end time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.end.IsZero() || end.Before(s.end) {
		s.end = end
	}
}

// now returns the current time, but at most the end of the load. mu is held.
func (s *silence) now() time.Time {
	if now := time.Now(); s.end.IsZero() || now.Before(s.end) {
		return now
	}
	return s.end
}

// begin forgets what was before.
func (s *silence) begin() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.longest = 0
}

func (s *silence) acknowledged() {
	s.mu.Lock()
	defer s.mu.Unlock()
	now := s.now()
	if !s.last.IsZero() {
		s.longest = max(s.longest, now.Sub(s.last))
	}
	s.last = now
}

// result returns the longest silence, including one that lasts to the end of the load. It returns
// 0 if nothing was ever acknowledged.
func (s *silence) result() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.last.IsZero() {
		return 0
	}
	return max(s.longest, s.now().Sub(s.last))
}

// listener is a client that listens for silence, and does not ask again at once.
type listener struct {
	load.Client
	silence *silence
}

func (l listener) Do(ctx context.Context, o *workload.Operation) load.Answer {
	a := l.Client.Do(ctx, o)
	switch {
	case a.Outcome != history.Done:
		wait.For(ctx, refusedPause)
	case !workload.Reads(o.Kind):
		l.silence.acknowledged()
	}
	return a
}
