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

// Options of Start.
type Options struct {
	Binary string
	Dir    string
	Nodes  int
	Ports  Ports    // zero: free ones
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

// Event is a line of `up --json` after the first one.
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
	errs    tail
	ready   chan struct{} // closed when all nodes were told

	mu     sync.Mutex
	line   []byte // the beginning of one that up is writing
	nodes  []Node
	leader uint64
	events []Event
	news   chan struct{} // closed and replaced at every event
}

// Start runs `up` and waits until it is ready.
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
		if err == nil || ctx.Err() != nil || !strings.Contains(err.Error(), "is in use; stop what uses it") { // what was free a moment ago may be taken
			return c, err
		}
	}
}

func start(ctx context.Context, o Options) (*Cluster, error) {
	c := &Cluster{Dir: o.Dir, Ports: o.Ports, ready: make(chan struct{}), news: make(chan struct{})}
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
	case <-c.process.Ended():
		return fmt.Errorf("lockstep up exited with code %d: %s", c.process.Ending().Code, &c.errs)
	case <-ctx.Done():
		c.Close()
		return fmt.Errorf("the cluster was not ready in time: %s", &c.errs)
	}
}

// output takes what up writes to stdout: a line about all nodes, and then one for each event.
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
		c.read(line)
		c.line = rest
	}
}

// read takes a line. mu is held.
func (c *Cluster) read(line []byte) {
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
	close(c.news)
	c.news = make(chan struct{})
}

// Nodes are the nodes with their present pids.
func (c *Cluster) Nodes() []Node {
	c.mu.Lock()
	defer c.mu.Unlock()
	return append([]Node(nil), c.nodes...)
}

// Leader is the node that led last, as far as up has told.
func (c *Cluster) Leader() uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.leader
}

// Mark is a place among the events, for Await.
func (c *Cluster) Mark() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.events)
}

// Await waits for an event after mark that fits.
func (c *Cluster) Await(ctx context.Context, mark int, fits func(Event) bool) (Event, error) {
	for {
		c.mu.Lock()
		news, events := c.news, c.events[mark:]
		c.mu.Unlock()
		for _, e := range events {
			if fits(e) {
				return e, nil
			}
		}
		select {
		case <-news:
		case <-c.process.Ended():
			return Event{}, errors.New("lockstep up has ended: " + c.errs.String())
		case <-ctx.Done():
			return Event{}, fmt.Errorf("no such event in time; there were %+v", events)
		}
	}
}

// Kill sends SIGKILL to a node.
func (c *Cluster) Kill(id uint64) error { return c.Signal(id, syscall.SIGKILL) }

// Signal sends a signal to a node, by the pid that up reported last.
func (c *Cluster) Signal(id uint64, s syscall.Signal) error {
	pid := c.Nodes()[id-1].PID
	if pid == 0 { // which would be this process's own group
		return fmt.Errorf("node %d does not run", id)
	}
	return syscall.Kill(pid, s)
}

// PID is that of `up` itself.
func (c *Cluster) PID() int { return c.process.PID }

// Stop ends `up` gracefully and returns its exit code.
func (c *Cluster) Stop(ctx context.Context) (int, error) {
	_ = c.process.Signal(syscall.SIGTERM) // it may have ended already
	select {
	case <-c.process.Ended():
		return c.process.Ending().Code, nil
	case <-ctx.Done():
		return -1, errors.New("lockstep up has not stopped in time")
	}
}

// KillUp ends `up` itself by SIGKILL and waits until it is gone.
func (c *Cluster) KillUp() {
	_ = c.process.Signal(syscall.SIGKILL) // it may have ended already
	<-c.process.Ended()
}

// Close leaves nothing behind: a graceful stop if that works soon, SIGKILL otherwise.
func (c *Cluster) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Second)
	defer cancel()
	if _, err := c.Stop(ctx); err != nil {
		c.KillUp()
	}
}

// Errors is the end of what `up` wrote to stderr.
func (c *Cluster) Errors() string { return c.errs.String() }

// tailBytesMax bounds what is kept of stderr.
const tailBytesMax = 16 << 10

// tail keeps the end of what is written to it.
type tail struct {
	mu   sync.Mutex
	text []byte
}

func (t *tail) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.text = append(t.text, b...)
	if over := len(t.text) - tailBytesMax; over > 0 {
		t.text = t.text[over:]
	}
	return len(b), nil
}

func (t *tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return strings.TrimSpace(string(t.text))
}
