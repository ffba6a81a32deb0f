package up

import (
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// eventKind says what happened to the cluster. It is the field "event" in the JSON output of `up`.
// The names in parentheses below are further fields of the struct event that each kind sets.
type eventKind string

const (
	eventLeader   eventKind = "leader"    // a node was elected leader (Node, Term)
	eventNoLeader eventKind = "no_leader" // no node has led for a while (Reason)
	eventStarted  eventKind = "started"   // a node's process was restarted (Node, PID)
	eventDown     eventKind = "down"      // a node's process exited (Node, Reason)
	eventBack     eventKind = "back"      // a node serves after an exit (Node, AfterMillis)
	eventNotReady eventKind = "not_ready" // a node has been unready for a while (Node, Reason)
	eventReady    eventKind = "ready"     // an unready node is ready again (Node)
	eventGivenUp  eventKind = "given_up"  // a failed node is not restarted (Node, Reason)
	eventLost     eventKind = "lost"      // a node starts without its data (Node, Reason)
	eventReplaced eventKind = "replaced"  // a replaced node votes again (Node, Reason)
	eventStopping eventKind = "stopping"  // all nodes are being stopped
	eventStopped  eventKind = "stopped"   // all nodes have exited
	eventDropped  eventKind = "dropped"   // lines of output were dropped (Lines)
)

// event is something that happened to the cluster. Each event is printed as one line.
type event struct {
	Time        time.Time `json:"time"`
	Kind        eventKind `json:"event"`
	Node        uint64    `json:"node,omitempty"`
	PID         int       `json:"pid,omitempty"`
	Term        uint64    `json:"term,omitempty"`
	Reason      string    `json:"reason,omitempty"`
	AfterMillis int64     `json:"after_ms,omitempty"`
	Lines       uint64    `json:"lines,omitempty"`
}

const (
	// unreadyThreshold is how long a running node must be unready before that is reported. A normal
	// election is shorter.
	unreadyThreshold = 3 * time.Second
	// waitingThreshold is the same for a node that waits to be replaced. That normally takes 3 s.
	waitingThreshold = 8 * time.Second
	// leaderlessThreshold is how long the cluster must lack a leader before that is reported.
	leaderlessThreshold = 3 * time.Second
)

// observation is the status that a node has reported, or the error if it did not respond.
type observation struct {
	ready        bool
	role         string
	leader, term uint64
	waiting      string // why the node is not replaced yet, if it waits for that
	err          error
}

func (o observation) unreadyReason() string {
	switch {
	case status.Code(o.err) == codes.Unauthenticated:
		return "it has an access list: set " + cli.TokenVariable
	case o.err != nil:
		return "it does not answer"
	case o.waiting != "":
		return o.waiting
	case o.leader == 0:
		return "it knows no leader"
	}
	return "it is not caught up"
}

// monitor turns the nodes' status responses and exits into the events that `lockstep up` prints,
// such as a new leader. It has no clock and no goroutine: the caller passes the time.
type monitor struct {
	nodes              map[uint64]*nodeState
	leader, term       uint64
	leaderSeenAt       time.Time // when a node last reported a leader
	leaderlessReported bool      // eventNoLeader was reported since leaderSeenAt
}

// nodeState is what the monitor knows about one node.
type nodeState struct {
	running         bool
	last            observation
	wasReady        bool      // the node was ready at least once
	downSince       time.Time // when the process exited; zero once ready again
	unreadySince    time.Time // zero while the node is ready or down
	unreadyReported bool      // eventNotReady was reported
}

func newMonitor(p clusterPlan, now time.Time) *monitor {
	w := &monitor{nodes: map[uint64]*nodeState{}, leaderSeenAt: now}
	for _, n := range p.Nodes {
		w.nodes[n.ID] = &nodeState{running: true, last: observation{err: fmt.Errorf("not asked yet")}}
	}
	return w
}

// recordStart records that a node's process was restarted.
func (w *monitor) recordStart(id uint64, pid int, now time.Time) event {
	n := w.nodes[id]
	n.running, n.unreadySince, n.unreadyReported = true, time.Time{}, false
	return event{Time: now, Kind: eventStarted, Node: id, PID: pid}
}

// recordExit records that a node's process has exited.
func (w *monitor) recordExit(id uint64, pid int, reason string, now time.Time) event {
	n := w.nodes[id]
	n.running, n.last = false, observation{err: fmt.Errorf("not running")}
	n.unreadySince, n.unreadyReported = time.Time{}, false
	if n.downSince.IsZero() {
		n.downSince = now
	}
	return event{Time: now, Kind: eventDown, Node: id, PID: pid, Reason: reason}
}

// recordObservation records the status of a node, and returns the events that result from it.
func (w *monitor) recordObservation(id uint64, o observation, now time.Time) []event {
	n := w.nodes[id]
	if !n.running {
		return nil // a late response from before the node's exit
	}
	if (n.last.waiting == "") != (o.waiting == "") && !n.unreadyReported {
		n.unreadySince = time.Time{} // a replacement has taken a step
	}
	n.last = o
	events := w.trackLeader(o, now)
	if o.ready {
		return append(events, n.markReady(id, now)...)
	}
	return append(events, n.markUnready(id, now)...)
}

// trackLeader tracks the highest term for which any node knows a leader. It returns an event for a
// new leader, or for a long time without a leader.
func (w *monitor) trackLeader(o observation, now time.Time) []event {
	if o.err == nil && o.leader != 0 && o.term >= w.term {
		w.leaderSeenAt, w.leaderlessReported = now, false
		if o.term > w.term {
			w.leader, w.term = o.leader, o.term
			return []event{{Time: now, Kind: eventLeader, Node: o.leader, Term: o.term}}
		}
	}
	if !w.leaderlessReported && w.term != 0 && now.Sub(w.leaderSeenAt) >= leaderlessThreshold {
		w.leaderlessReported = true
		return []event{{Time: now, Kind: eventNoLeader, Reason: w.describeQuorum()}}
	}
	return nil
}

func (w *monitor) describeQuorum() string {
	running := 0
	for _, n := range w.nodes {
		if n.running {
			running++
		}
	}
	return fmt.Sprintf("%d of %d nodes run, %d are needed", running, len(w.nodes), len(w.nodes)/2+1)
}

// markReady records that the node is ready. It returns an event if the node was down, or was
// reported as unready.
func (n *nodeState) markReady(id uint64, now time.Time) []event {
	defer func() {
		n.wasReady, n.downSince, n.unreadySince, n.unreadyReported = true, time.Time{}, time.Time{}, false
	}()
	switch {
	case !n.downSince.IsZero():
		return []event{{Time: now, Kind: eventBack, Node: id, AfterMillis: now.Sub(n.downSince).Milliseconds()}}
	case n.unreadyReported:
		return []event{{Time: now, Kind: eventReady, Node: id, AfterMillis: now.Sub(n.unreadySince).Milliseconds()}}
	}
	return nil
}

// markUnready records that the node is not ready. It returns an event once a node that was ready
// before has been unready for unreadyThreshold, or has waited to be replaced for waitingThreshold.
func (n *nodeState) markUnready(id uint64, now time.Time) []event {
	if n.unreadySince.IsZero() {
		n.unreadySince = now
	}
	due := n.wasReady && now.Sub(n.unreadySince) >= unreadyThreshold
	if n.last.waiting != "" {
		due = now.Sub(n.unreadySince) >= waitingThreshold
	}
	if !due || n.unreadyReported {
		return nil
	}
	n.unreadyReported = true
	return []event{{Time: now, Kind: eventNotReady, Node: id, Reason: n.last.unreadyReason()}}
}

// readyLeader returns the node that reports itself as the ready leader of the current term, or 0.
func (w *monitor) readyLeader() uint64 {
	for id, n := range w.nodes {
		if n.running && n.last.ready && n.last.leader == id && n.last.term == w.term {
			return id
		}
	}
	return 0
}

// role returns the Raft role that a node has last reported, or "down" or "unknown".
func (w *monitor) role(id uint64) string {
	switch n := w.nodes[id]; {
	case !n.running:
		return "down"
	case n.last.role != "":
		return n.last.role
	}
	return "unknown"
}

// unreadyNodes describes each running node that is not ready, with the reason, in the order of ids.
func (w *monitor) unreadyNodes() []string {
	var list []string
	for id := uint64(1); id <= uint64(len(w.nodes)); id++ {
		if n := w.nodes[id]; n.running && !n.last.ready {
			reason := n.last.unreadyReason()
			if n.last.waiting != "" {
				reason = "it waits to be replaced" // eventNotReady has the details, if this lasts
			}
			list = append(list, fmt.Sprintf("node %d (%s)", id, reason))
		}
	}
	return list
}
