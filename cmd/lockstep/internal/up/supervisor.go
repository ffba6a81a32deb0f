package up

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/process"
	"github.com/lockstepdb/lockstep/internal/lib/terminal"
)

const (
	// restartDelay is the time between a node's exit and its restart.
	restartDelay = 2 * time.Second
	// stopTimeoutMax limits the graceful stop of all nodes. Nodes that still run then are killed.
	stopTimeoutMax = 15 * time.Second
	// waitingMessageDelay is how long the start may take before the unready nodes are printed.
	waitingMessageDelay = 2 * time.Second
	// stragglerTimeout is how long `lockstep up` waits for the other nodes, once a leader is ready,
	// before it announces that the cluster is ready.
	stragglerTimeout = 5 * time.Second
)

// options configures runCluster.
type options struct {
	overrides
	Dir       string
	NoRestart bool
	JSON      bool
	Binary    string    // the executable that runs the nodes
	Command   string    // the name by which the user invoked this program
	Stdout    io.Writer // the stream to which Out leads, for its width; may be nil
	Out, Err  io.Writer
}

// runCluster starts the cluster, supervises it, and stops it when ctx is canceled. It returns nil
// after such a requested stop.
func runCluster(ctx context.Context, o options) error {
	d, p, err := prepare(o)
	if err != nil {
		return err
	}
	if d.manifest.Ports.Etcd == 0 {
		var release func()
		if p, release, err = p.findEtcdPorts(defaultEtcdPort); err != nil {
			return err
		}
		defer release()
	}
	unlock, err := d.claim()
	if err != nil {
		return err
	}
	defer unlock()
	if err := p.writeMonitoringFiles(); err != nil { // no reason not to run the cluster
		fmt.Fprintf(o.Err, "warning: the files for Prometheus and Grafana can't be written: %v\n", err)
	}
	s := newSupervisor(o, d, p)
	defer s.killAll()
	if err := s.startAll(); err != nil {
		return err
	}
	return s.supervise(ctx)
}

// prepare inspects the data directory, assigns each node its addresses, and verifies that the nodes
// can start. It writes nothing.
func prepare(o options) (d directory, p clusterPlan, err error) {
	if o.Dir == "" {
		return d, p, exit.New(exit.Usage, "name a directory with --dir", "no directory")
	}
	dir, err := filepath.Abs(o.Dir)
	if err != nil {
		return d, p, err
	}
	d, err = inspectDirectory(dir, o.overrides)
	if err != nil {
		return d, p, err
	}
	p, err = newPlan(d.manifest, dir)
	if err != nil {
		return d, p, err
	}
	p = p.withMemoryShare()
	if err := checkIdentities(p, d.manifest.Formed); err != nil {
		return d, p, err
	}
	if d.manifest.Formed {
		if err := p.checkMajority(p.nodesWithData(), o.Command, false); err != nil {
			return d, p, err
		}
	}
	for _, n := range p.Nodes {
		if err := validateServeArgs(p.serveArgs(n)[1:]); err != nil {
			return d, p, err
		}
	}
	return d, p, p.checkPortsFree()
}

// supervisor starts, restarts and stops the nodes' processes. Only the goroutine of runCluster
// accesses its fields; other goroutines send on its channels.
type supervisor struct {
	options      options
	directory    directory
	plan         clusterPlan
	reporter     reporter
	monitor      *monitor
	processes    map[uint64]*process.Process
	givenUp      map[uint64]bool // nodes that have failed permanently
	data         map[uint64]*dataState
	probeResults chan probeResult
	exits        chan nodeExit
	restarts     chan uint64
	isReady      bool
	startedAt    time.Time
	leaderSince  time.Time // when a leader first became ready
	lastDotAt    time.Time // when printWaiting was last called
	stopped      chan struct{}
}

// nodeExit reports the exit of a node's process.
type nodeExit struct {
	id  uint64
	pid int
	process.ExitStatus
}

func newSupervisor(o options, d directory, p clusterPlan) *supervisor {
	now := time.Now()
	s := &supervisor{
		options: o, directory: d, plan: p, monitor: newMonitor(p, now), startedAt: now,
		processes: map[uint64]*process.Process{}, givenUp: map[uint64]bool{}, data: map[uint64]*dataState{},
		probeResults: make(chan probeResult), exits: make(chan nodeExit), restarts: make(chan uint64),
		stopped: make(chan struct{}),
	}
	for _, n := range p.Nodes {
		s.data[n.ID] = &dataState{raftID: n.raftID()}
	}
	s.reporter = &textReporter{out: o.Out, restart: !o.NoRestart, command: o.Command, stdout: o.Stdout,
		terminal: terminal.Is(o.Stdout)}
	if o.JSON {
		s.reporter = &jsonReporter{out: o.Out}
	}
	return s
}

func (s *supervisor) startAll() error {
	for i := range s.plan.Nodes {
		if err := s.start(&s.plan.Nodes[i]); err != nil {
			return err
		}
	}
	return nil
}

func (s *supervisor) start(n *plannedNode) error {
	if err := s.noteLostData(*n); err != nil {
		return err
	}
	args := s.plan.serveArgs(*n)
	// The setting would delay the first start. A node without it exits if it loses its data.
	if s.directory.manifest.Formed && isAutoReplaceOn() {
		args = append(args, "--auto-replace")
	}
	p, err := startNodeProcess(s.options.Binary, args, os.Environ(), n.Dir)
	if err != nil {
		return exit.Wrap(exit.Failure, "", fmt.Errorf("start node %d: %w", n.ID, err))
	}
	n.PID = p.PID
	s.processes[n.ID] = p
	id := n.ID
	go func() {
		e := nodeExit{id, p.PID, p.Wait()}
		select {
		case s.exits <- e:
		case <-s.stopped:
		}
	}()
	return nil
}

// supervise is the event loop. It stops the nodes and returns when ctx is canceled, or when the
// cluster cannot start.
func (s *supervisor) supervise(ctx context.Context) error {
	defer close(s.stopped)
	probes, cancel := context.WithCancel(ctx)
	defer cancel()
	security, err := s.plan.dialOptions()
	if err != nil {
		return err
	}
	for _, n := range s.plan.Nodes {
		go probeNode(probes, n, security, s.probeResults)
	}
	for {
		var err error
		select {
		case <-ctx.Done():
			s.stop()
			return nil
		case a := <-s.probeResults:
			s.reportEvents(s.monitor.recordObservation(a.id, a.observation, time.Now())...)
			if err = s.watchData(*s.node(a.id), a.ready); err == nil {
				err = s.announceIfReady(time.Now())
			}
		case e := <-s.exits:
			err = s.handleExit(e)
		case id := <-s.restarts:
			err = s.restart(id)
		}
		if err != nil {
			s.stop()
			return err
		}
	}
}

func (s *supervisor) reportEvents(events ...event) {
	for _, e := range events {
		s.reporter.printEvent(e)
	}
}

// announceIfReady prints that the cluster is ready, once a leader is ready and either all other
// nodes are too or stragglerTimeout has passed since then. Until then it prints which nodes it
// waits for.
func (s *supervisor) announceIfReady(now time.Time) error {
	if s.isReady {
		return nil
	}
	leader, waited := s.monitor.readyLeader(), s.monitor.unreadyNodes()
	if leader != 0 && s.leaderSince.IsZero() {
		s.leaderSince = now
	}
	if leader != 0 && (len(waited) == 0 || now.Sub(s.leaderSince) > stragglerTimeout) {
		return s.announceReady(leader)
	}
	if now.Sub(s.startedAt) >= waitingMessageDelay && now.Sub(s.lastDotAt) >= time.Second && len(waited) > 0 {
		s.lastDotAt = now
		s.reporter.printWaiting(waited)
	}
	return nil
}

func (s *supervisor) announceReady(leader uint64) error {
	s.isReady = true
	for i := range s.plan.Nodes {
		s.plan.Nodes[i].Role = s.monitor.role(s.plan.Nodes[i].ID)
	}
	s.reporter.printReady(s.plan, leader)
	return s.directory.markFormed()
}

// handleExit reports that a node has exited, and schedules its restart, unless restarts are
// disabled or its exit code shows that it would fail again. Such a permanent failure makes
// handleExit return an error if the cluster is still starting and cannot serve without that node.
func (s *supervisor) handleExit(e nodeExit) error {
	delete(s.processes, e.id)
	s.node(e.id).PID = 0
	reason := describeExit(e.ExitStatus)
	s.reportEvents(s.monitor.recordExit(e.id, e.pid, reason, time.Now()))
	if isPermanentFailure(e.ExitStatus) {
		s.givenUp[e.id] = true
	}
	switch {
	case isPermanentFailure(e.ExitStatus) && !s.isReady && !s.canServe():
		return exit.New(exit.Code(e.Code), "see "+logName(s.node(e.id).Dir), "node %d %s", e.id, reason)
	case isPermanentFailure(e.ExitStatus):
		s.reportEvents(event{
			Time: time.Now(), Kind: eventGivenUp, Node: e.id, Reason: "see " + logName(s.node(e.id).Dir),
		})
	case !s.options.NoRestart:
		time.AfterFunc(restartDelay, func() {
			select {
			case s.restarts <- e.id:
			case <-s.stopped:
			}
		})
	}
	return nil
}

// canServe reports whether enough nodes are left that have not failed permanently. That is a
// majority, or all nodes if the cluster has never been ready, since its first start needs them all.
func (s *supervisor) canServe() bool {
	all := len(s.plan.Nodes)
	left := all - len(s.givenUp)
	return left == all || s.directory.manifest.Formed && left > all/2
}

func (s *supervisor) node(id uint64) *plannedNode { return &s.plan.Nodes[id-1] }

func (s *supervisor) restart(id uint64) error {
	n := s.node(id)
	if err := s.start(n); err != nil {
		return err
	}
	s.reportEvents(s.monitor.recordStart(id, n.PID, time.Now()))
	return nil
}

// stop sends SIGTERM to all nodes and waits for their exit. It kills the nodes that still run after
// stopTimeoutMax.
func (s *supervisor) stop() {
	s.reportEvents(event{Time: time.Now(), Kind: eventStopping})
	s.signalAll(syscall.SIGTERM)
	late := time.NewTimer(stopTimeoutMax)
	defer late.Stop()
	for len(s.processes) > 0 {
		select {
		case e := <-s.exits:
			delete(s.processes, e.id)
			if e.Code != 0 {
				s.reportEvents(s.monitor.recordExit(e.id, e.pid, describeExit(e.ExitStatus), time.Now()))
			}
		case <-s.probeResults:
		case <-s.restarts:
		case <-late.C:
			s.signalAll(syscall.SIGKILL)
		}
	}
	s.reportEvents(event{Time: time.Now(), Kind: eventStopped})
}

func (s *supervisor) signalAll(signal syscall.Signal) {
	for _, p := range s.processes {
		_ = p.Signal(signal) // the process may have exited already
	}
}

// killAll kills any remaining nodes when runCluster returns early.
func (s *supervisor) killAll() { s.signalAll(syscall.SIGKILL) }
