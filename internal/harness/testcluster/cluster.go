// Package testcluster runs `lockstep up --json` and follows its events, for tests of what users
// start. Tools that only need nodes use chaos/cluster.
//
// Nodes are killed only by the pids that `up` reports. Everything listens on free loopback ports,
// and stops with Close.
package testcluster

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// Options configures Start.
type Options struct {
	Binary string
	Dir    string
	Nodes  int
	Ports  Ports    // the zero value selects free ports
	Env    []string // added to the environment
	Args   []string // added to the command line of `up`
	// Timeout bounds the time until the cluster is ready; 0 is 60 s.
	Timeout time.Duration
}

// Node is a node as `up` reports it.
type Node struct {
	ID    uint64 `json:"id"`
	PID   int    `json:"pid"`
	HTTP  string `json:"http"`
	GRPC  string `json:"grpc"`
	Peer  string `json:"peer"`
	Admin string `json:"admin"`
	Dir   string `json:"dir"`
}

// Event is a change in the cluster, such as a new leader, as `lockstep up --json` prints it on each
// line after the first.
type Event struct {
	Event  string `json:"event"`
	Node   uint64 `json:"node"`
	PID    int    `json:"pid"`
	Term   uint64 `json:"term"`
	Reason string `json:"reason"`
	After  int64  `json:"after_ms"`
}

// Cluster is a running `lockstep up`.
type Cluster struct {
	Dir     string
	Ports   Ports
	process *process.Process
	errs    tailBuffer
	ready   chan struct{} // closed when `up` has listed the nodes

	mu      sync.Mutex
	line    []byte // incomplete last line of the output
	nodes   []Node
	leader  uint64
	events  []Event
	changed chan struct{} // closed and replaced at every event
}

// Start runs `lockstep up` and waits until the cluster is ready. It chooses free ports unless
// o.Ports is set.
func Start(ctx context.Context, o Options) (*Cluster, error) {
	if o.Ports != (Ports{}) {
		return start(ctx, o)
	}
	for {
		p, err := FreePorts(o.Nodes)
		if err != nil {
			return nil, err
		}
		o.Ports = p
		c, err := start(ctx, o)
		// Another process may have taken a port since FreePorts found it free. In that case the
		// start is repeated with other ports.
		if err == nil || ctx.Err() != nil || !strings.Contains(err.Error(), "is in use; stop what uses it") {
			return c, err
		}
	}
}

func start(ctx context.Context, o Options) (*Cluster, error) {
	c := &Cluster{Dir: o.Dir, Ports: o.Ports, ready: make(chan struct{}), changed: make(chan struct{})}
	args := append([]string{"up", "--json", "--dir", o.Dir, "--nodes", strconv.Itoa(o.Nodes)}, o.Ports.Args()...)
	up := exec.Command(o.Binary, append(args, o.Args...)...)
	up.Env, up.Stdout, up.Stderr = append(os.Environ(), o.Env...), (*output)(c), &c.errs
	var err error
	if c.process, err = process.Start(up, nil, process.OnThread); err != nil {
		return nil, err
	}
	return c, c.awaitReady(ctx, o.Timeout)
}

func (c *Cluster) awaitReady(ctx context.Context, timeout time.Duration) error {
	if timeout == 0 {
		timeout = time.Minute
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	select {
	case <-c.ready:
		return nil
	case <-c.process.Exited():
		return fmt.Errorf("lockstep up exited with code %d: %s", c.process.Wait().Code, &c.errs)
	case <-ctx.Done():
		c.Close()
		return fmt.Errorf("the cluster was not ready in time: %s", &c.errs)
	}
}

// output is the io.Writer for the stdout of `up`, which prints one line about all nodes and then
// one line for each event.
type output Cluster

func (o *output) Write(b []byte) (int, error) {
	c := (*Cluster)(o)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.line = append(c.line, b...)
	for {
		line, rest, ended := bytes.Cut(c.line, []byte("\n"))
		if !ended {
			return len(b), nil
		}
		c.parseLine(line)
		c.line = rest
	}
}

// parseLine records one line that `lockstep up --json` has printed: the first describes the nodes,
// and each later one is an event. The caller holds c.mu.
func (c *Cluster) parseLine(line []byte) {
	if c.nodes == nil {
		var first struct {
			Nodes  []Node `json:"nodes"`
			Leader uint64 `json:"leader"`
		}
		if json.Unmarshal(line, &first) == nil {
			c.nodes, c.leader = first.Nodes, first.Leader
			close(c.ready)
		}
		return
	}
	var e Event
	if json.Unmarshal(line, &e) != nil {
		return
	}
	switch e.Event {
	case "leader":
		c.leader = e.Node
	case "started":
		c.nodes[e.Node-1].PID = e.PID
	}
	c.events = append(c.events, e)
	close(c.changed)
	c.changed = make(chan struct{})
}

// Nodes returns the nodes with their current pids.
func (c *Cluster) Nodes() []Node {
	c.mu.Lock()
	defer c.mu.Unlock()
	return append([]Node(nil), c.nodes...)
}

// Leader returns the leader that `up` reported last.
func (c *Cluster) Leader() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.leader
}

// Mark returns the number of events that `up` has reported so far. Pass it to Await to wait only
// for later events.
func (c *Cluster) Mark() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.events)
}

// Await waits for an event of `up` for which the predicate `fits` returns true. It skips the first
// `mark` events; Mark returns the current count.
func (c *Cluster) Await(ctx context.Context, mark int, fits func(Event) bool) (Event, error) {
	for {
		c.mu.Lock()
		news, events := c.changed, c.events[mark:]
		c.mu.Unlock()
		for _, e := range events {
			if fits(e) {
				return e, nil
			}
		}
		select {
		case <-news:
		case <-c.process.Exited():
			return Event{}, errors.New("lockstep up has ended: " + c.errs.String())
		case <-ctx.Done():
			return Event{}, fmt.Errorf("no such event in time; there were %+v", events)
		}
	}
}

// Kill sends SIGKILL to a node.
func (c *Cluster) Kill(id uint64) error { return c.Signal(id, syscall.SIGKILL) }

// Signal sends a signal to the node with the given id, at the process id that `lockstep up`
// reported last.
func (c *Cluster) Signal(id uint64, s syscall.Signal) error {
	pid := c.Nodes()[id-1].PID
	if pid == 0 { // pid 0 would signal this process's own group
		return fmt.Errorf("node %d does not run", id)
	}
	return syscall.Kill(pid, s)
}

// PID returns the process id of `lockstep up`, the parent of the nodes.
func (c *Cluster) PID() int { return c.process.PID }

// Stop sends SIGTERM to `lockstep up`, waits until it has exited, and returns its exit code.
func (c *Cluster) Stop(ctx context.Context) (int, error) {
	_ = c.process.Signal(syscall.SIGTERM) // fails if it has exited already
	select {
	case <-c.process.Exited():
		return c.process.Wait().Code, nil
	case <-ctx.Done():
		return -1, errors.New("lockstep up has not stopped in time")
	}
}

// KillUp sends SIGKILL to `lockstep up`, the parent of the nodes, and waits until it has exited.
func (c *Cluster) KillUp() {
	_ = c.process.Signal(syscall.SIGKILL) // fails if it has exited already
	<-c.process.Exited()
}

// Close stops all processes: gracefully if that works within 30 s, and otherwise with SIGKILL.
func (c *Cluster) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if _, err := c.Stop(ctx); err != nil {
		c.KillUp()
	}
}

// Errors returns the last part of what `up` wrote to stderr.
func (c *Cluster) Errors() string { return c.errs.String() }

// tailBytesMax is how many bytes of the end of the stderr of `lockstep up` are kept.
const tailBytesMax = 16 << 10

// tailBuffer keeps the last tailBytesMax bytes that are written to it.
type tailBuffer struct {
	mu   sync.Mutex
	text []byte
}

func (t *tailBuffer) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = append(t.text, b...)
	if over := len(t.text) - tailBytesMax; over > 0 {
		t.text = t.text[over:]
	}
	return len(b), nil
}

func (t *tailBuffer) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return strings.TrimSpace(string(t.text))
}
