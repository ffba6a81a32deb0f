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

// closeDelay is how long a program may take to end once its input or its output has ended.
const closeDelay = time.Second

var errClosed = errors.New("the client is closed")

// client is a running program.
type client struct {
	command *exec.Cmd
	in      *os.File
	watches bool          // it asks how a node is, and nothing else
	ended   chan struct{} // closed when it has ended; err is set then

	writing sync.Mutex // held while a line is written

	mu     sync.Mutex
	last   uint64
	under  map[uint64]call
	closed bool
	err    error
}

// call is an operation or a question under way.
type call struct {
	history.Operation
	answer chan answer // has room for the one answer
}

type answer struct {
	result history.Operation
	state  driver.State
}

// start runs the program for some nodes.
func start(path string, addresses []string, watches bool) (*client, error) {
	theirs, ours, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer theirs.Close()
	c := &client{command: exec.Command(path, addresses...), in: ours, watches: watches, ended: make(chan struct{}), under: map[uint64]call{}}
	c.command.Stdin, c.command.Stderr = theirs, os.Stderr
	c.command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C is for the harness, which has operations to end
	out, err := c.command.StdoutPipe()
	if err == nil {
		err = c.command.Start()
	}
	if err != nil {
		ours.Close()
		return nil, fmt.Errorf("driver: %w", err)
	}
	go c.read(out)
	return c, nil
}

// read takes answers until the program ends, or writes what can't be understood.
func (c *client) read(out io.Reader) {
	lines := bufio.NewScanner(out)
	lines.Buffer(nil, history.LineBytesMax)
	lines.Scan() // what it promises, which New has read already
	var err error
	for err == nil && lines.Scan() {
		err = c.take(lines.Bytes())
	}
	if err = errors.Join(err, lines.Err()); err != nil {
		_ = c.command.Process.Kill() // it may have ended already
	}
	late := time.AfterFunc(closeDelay, func() { _ = c.command.Process.Kill() }) // without output it is of no use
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
	close(c.ended)
}

// take hands an answer to who waits for it. One that comes too late is dropped.
func (c *client) take(line []byte) error {
	if c.watches {
		return c.takeStatus(line)
	}
	var asked call
	ok := false
	id, result, err := history.ParseReturn(line, func(id uint64) (history.Operation, bool) {
		asked, ok = c.end(id)
		return asked.Operation, ok
	})
	switch {
	case !ok && c.hasAsked(id):
		return nil
	case err != nil:
		return fmt.Errorf("%.200q: %w", line, err)
	}
	asked.answer <- answer{result: result}
	return nil
}

func (c *client) takeStatus(line []byte) error {
	var s struct {
		ID, Term, Commit, Applied uint64
		Ready, Leads              bool
	}
	if err := json.Unmarshal(line, &s); err != nil {
		return fmt.Errorf("%.200q: %w", line, err)
	}
	if asked, ok := c.end(s.ID); ok {
		asked.answer <- answer{state: driver.State{Ready: s.Ready, Leads: s.Leads, Term: s.Term, Commit: s.Commit, Applied: s.Applied}}
	}
	return nil
}

// hasAsked says whether a number was used, be it long ago.
func (c *client) hasAsked(id uint64) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return id > 0 && id <= c.last
}

func (c *client) begin(o history.Operation) (uint64, call) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.last++
	asked := call{o, make(chan answer, 1)}
	c.under[c.last] = asked
	return c.last, asked
}

func (c *client) end(id uint64) (call, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	asked, ok := c.under[id]
	delete(c.under, id)
	return asked, ok
}

// Do sends an operation as a line of a history, with the node to ask.
func (c *client) Do(ctx context.Context, o history.Operation, at int) (history.Operation, error) {
	id, asked := c.begin(o)
	defer c.end(id)
	line, err := history.AppendInvoke(nil, id, &o, 0)
	if err != nil {
		return history.Operation{Outcome: history.Refused}, err
	}
	if at > 0 {
		line = append(strconv.AppendInt(append(line[:len(line)-len("}\n")], `,"node":`...), int64(at), 10), "}\n"...)
	}
	if err := c.write(ctx, line); err != nil {
		return history.Operation{Outcome: history.Refused}, err // half a line is no operation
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

// Transact sends a transaction like any other operation. Only the driver for etcd gets some, from native.Etcd.
func (c *client) Transact(ctx context.Context, o history.Operation, at int) (history.Operation, error) {
	return c.Do(ctx, o, at)
}

// status asks how the only node is.
func (c *client) status(ctx context.Context) (driver.State, error) {
	id, asked := c.begin(history.Operation{})
	defer c.end(id)
	if err := c.write(ctx, fmt.Appendf(nil, "{\"event\":\"status\",\"id\":%d,\"node\":1}\n", id)); err != nil {
		return driver.State{}, err
	}
	a, err := c.await(ctx, asked)
	return a.state, err
}

// write sends a whole line. A program that does not read for so long that the line is cut off is of no use any more.
func (c *client) write(ctx context.Context, line []byte) error {
	c.writing.Lock()
	defer c.writing.Unlock()
	if deadline, ok := ctx.Deadline(); ok {
		_ = c.in.SetWriteDeadline(deadline) // pipes have them
	}
	n, err := c.in.Write(line)
	if err != nil && n > 0 {
		_ = c.command.Process.Kill() // read notices
	}
	switch {
	case errors.Is(err, os.ErrClosed):
		return errClosed
	case errors.Is(err, syscall.EPIPE):
		return fmt.Errorf("%w: %s has ended", driver.ErrBroken, c.command.Path)
	}
	return err
}

func (c *client) await(ctx context.Context, asked call) (answer, error) {
	select {
	case a := <-asked.answer:
		return a, nil
	case <-ctx.Done():
		return answer{}, ctx.Err()
	case <-c.ended:
		c.mu.Lock()
		defer c.mu.Unlock()
		return answer{}, c.err
	}
}

// Close ends the program.
func (c *client) Close() error {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	err := c.in.Close()
	select {
	case <-c.ended:
	case <-time.After(closeDelay):
		_ = c.command.Process.Kill() // it may have ended just now
		<-c.ended
	}
	return err
}
