package program

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strconv"
	"sync"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// closeDelay is how long a program may take to exit after its stdin or stdout is closed.
const closeDelay = time.Second

var errClosed = errors.New("the client is closed")

// client is a driver.Client that forwards operations to a running process of the program.
type client struct {
	command    *exec.Cmd
	in         *os.File
	statusOnly bool          // used only for status requests
	introduced chan struct{} // closed when the program has written its first line
	exited     chan struct{} // closed when the process has exited and err is set

	writing sync.Mutex // held while a line is written

	mu       sync.Mutex
	lastID   uint64
	inFlight map[uint64]call
	closed   bool
	err      error
}

// call is an outstanding operation or status request.
type call struct {
	history.Operation
	response chan response // capacity 1, so the sender never blocks
}

// response is the program's answer to an operation or to a status request.
type response struct {
	result history.Operation
	state  driver.State
}

// startClient starts the driver program at path, with the nodes' addresses as its arguments. If
// statusOnly is set, the client is used only to request a node's status, and not for operations.
func startClient(path string, addresses []string, statusOnly bool) (*client, error) {
	theirs, ours, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer theirs.Close()
	c := &client{
		command: exec.Command(path, addresses...), in: ours, statusOnly: statusOnly, exited: make(chan struct{}),
		introduced: make(chan struct{}), inFlight: map[uint64]call{},
	}
	c.command.Stdin, c.command.Stderr = theirs, os.Stderr
	// The program gets its own process group, because Ctrl-C must reach only the harness, which
	// still has operations to complete.
	c.command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	out, err := c.command.StdoutPipe()
	if err == nil {
		err = c.command.Start()
	}
	if err != nil {
		ours.Close()
		return nil, fmt.Errorf("driver: %w", err)
	}
	go c.readLoop(out)
	return c, nil
}

// AwaitReady waits until the program has written its first line.
func (c *client) AwaitReady(ctx context.Context) error {
	select {
	case <-c.introduced:
		return nil
	case <-c.exited:
		return c.err
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(introduceTimeout):
		return fmt.Errorf("%w: %s wrote no first line within %v; flush that line, or use fewer --clients",
			driver.ErrBroken, c.command.Path, introduceTimeout)
	}
}

// readLoop handles responses until the program exits or writes an invalid line.
func (c *client) readLoop(out io.Reader) {
	lines := bufio.NewScanner(out)
	lines.Buffer(nil, history.LineBytesMax)
	if lines.Scan() { // the introduction, which New has already parsed
		close(c.introduced)
	}
	var err error
	for err == nil && lines.Scan() {
		err = c.handleResponse(lines.Bytes())
	}
	if err = errors.Join(err, lines.Err()); err != nil {
		_ = c.command.Process.Kill() // it may have exited already
	}
	// A program that has closed its stdout is useless, so it must exit soon.
	late := time.AfterFunc(closeDelay, func() { _ = c.command.Process.Kill() })
	defer late.Stop()
	if failed := c.command.Wait(); err == nil {
		err = failed
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.err = fmt.Errorf("%w: %s ended: %v", driver.ErrBroken, c.command.Path, err)
	if c.closed {
		c.err = errClosed
	}
	close(c.exited)
}

// handleResponse passes a response to the call that waits for it. A response to a call that has
// timed out is dropped.
func (c *client) handleResponse(line []byte) error {
	if c.statusOnly {
		return c.handleStatus(line)
	}
	var asked call
	ok := false
	id, result, err := history.ParseReturn(line, func(id uint64) (history.Operation, bool) {
		asked, ok = c.unregister(id)
		return asked.Operation, ok
	})
	switch {
	case !ok && c.wasIssued(id):
		return nil
	case err != nil:
		return fmt.Errorf("%.200q: %w", line, err)
	}
	asked.response <- response{result: result}
	return nil
}

func (c *client) handleStatus(line []byte) error {
	var s struct {
		ID, Term, Commit, Applied uint64
		Ready, Leads              bool
	}
	if json.Unmarshal(line, &s) != nil {
		return fmt.Errorf("%.200q: id, term, commit and applied must be whole numbers, ready and leads true or false",
			line)
	}
	if asked, ok := c.unregister(s.ID); ok {
		asked.response <- response{
			state: driver.State{Ready: s.Ready, Leads: s.Leads, Term: s.Term, Commit: s.Commit, Applied: s.Applied},
		}
	}
	return nil
}

// wasIssued reports whether any call, even a finished one, had this ID.
func (c *client) wasIssued(id uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return id > 0 && id <= c.lastID
}

func (c *client) register(o history.Operation) (uint64, call) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.lastID++
	asked := call{o, make(chan response, 1)}
	c.inFlight[c.lastID] = asked
	return c.lastID, asked
}

func (c *client) unregister(id uint64) (call, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	asked, ok := c.inFlight[id]
	delete(c.inFlight, id)
	return asked, ok
}

// Do sends an operation to the program as a line in the history format. The line also carries at,
// the number of the node to use, or 0 for any.
func (c *client) Do(ctx context.Context, o history.Operation, at int) (history.Operation, error) {
	id, asked := c.register(o)
	defer c.unregister(id)
	line, err := history.AppendInvoke(nil, id, &o, 0)
	if err != nil {
		return history.Operation{Outcome: history.Refused}, err
	}
	if at > 0 {
		line = append(strconv.AppendInt(append(line[:len(line)-len("}\n")], `,"node":`...), int64(at), 10), "}\n"...)
	}
	if err := c.write(ctx, line); err != nil {
		// The outcome is "refused" (certainly no effect) and not "unknown", because the program
		// cannot execute an incomplete line.
		return history.Operation{Outcome: history.Refused}, err
	}
	a, err := c.await(ctx, asked)
	if err != nil {
		return history.Operation{Outcome: history.Unknown}, err
	}
	if a.result.Outcome == history.Refused || a.result.Outcome == history.Unknown {
		err = fmt.Errorf("%s had no result; what it writes to stderr is shown", c.command.Path)
	}
	return a.result, err
}

// Transact sends a transaction like any other operation. Only the driver program for etcd receives
// transactions, and only when it is run against Lockstep's etcd API.
func (c *client) Transact(ctx context.Context, o history.Operation, at int) (history.Operation, error) {
	return c.Do(ctx, o, at)
}

// status requests the state of the only node that this client knows.
func (c *client) status(ctx context.Context) (driver.State, error) {
	id, asked := c.register(history.Operation{})
	defer c.unregister(id)
	if err := c.write(ctx, fmt.Appendf(nil, "{\"event\":\"status\",\"id\":%d,\"node\":1}\n", id)); err != nil {
		return driver.State{}, err
	}
	a, err := c.await(ctx, asked)
	return a.state, err
}

// write sends one line. If the deadline cuts the line short, the stream is corrupt, and the program
// is killed.
func (c *client) write(ctx context.Context, line []byte) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	if deadline, ok := ctx.Deadline(); ok {
		_ = c.in.SetWriteDeadline(deadline) // pipes support deadlines
	}
	n, err := c.in.Write(line)
	if err != nil && n > 0 {
		_ = c.command.Process.Kill() // readLoop then fails the outstanding calls
	}
	switch {
	case errors.Is(err, os.ErrClosed):
		return errClosed
	case errors.Is(err, syscall.EPIPE):
		return fmt.Errorf("%w: %s has ended", driver.ErrBroken, c.command.Path)
	}
	return err
}

func (c *client) await(ctx context.Context, asked call) (response, error) {
	select {
	case a := <-asked.response:
		return a, nil
	case <-ctx.Done():
		return response{}, ctx.Err()
	case <-c.exited:
		c.mu.Lock()
		defer c.mu.Unlock()
		return response{}, c.err
	}
}

// Close closes the program's stdin, and kills the program if it does not exit in time.
func (c *client) Close() error {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	err := c.in.Close()
	select {
	case <-c.exited:
	case <-time.After(closeDelay):
		_ = c.command.Process.Kill() // it may have just exited
		<-c.exited
	}
	return err
}
