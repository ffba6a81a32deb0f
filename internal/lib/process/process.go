// Package process starts programs that end with the one that starts them: nodes and stores, for `lockstep up`, the harnesses and tests.
//
// Start begins a process in a group of its own, so that a Ctrl-C in the terminal reaches only its parent. On Linux the kernel kills
// it when the parent ends, however that ends. Everywhere it can watch descriptor ParentFD, whose other end only the parent holds.
package process

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"
)

// ParentFD is the descriptor, in a process that was started, that reaches its end when the parent ends.
const ParentFD = 3

// Process is one that was started. It is safe for concurrent use.
type Process struct {
	PID    int
	alive  *os.File // our end of the pipe
	ended  chan struct{}
	ending Ending // readable when ended is closed
}

// Ending is how a process ended.
type Ending struct {
	Code     int            // -1 after a signal
	Signal   syscall.Signal // that ended it; 0: none
	LastLine string         // of its log: where a process that failed says why
	Err      error          // the rest is not known, for this reason
}

// Start starts a command, which has no ExtraFiles. The log, which may be nil, is closed when the process has ended; the command's
// Stdout and Stderr are the caller's to set. run calls the function that it is given, on a thread that lasts: the kernel kills the
// process when the thread ends that started it. OnThread does.
func Start(c *exec.Cmd, log *Log, run func(f func() error) error) (*Process, error) {
	theirs, ours, err := os.Pipe()
	if err != nil {
		log.close()
		return nil, err
	}
	defer theirs.Close()
	c.ExtraFiles = []*os.File{theirs}
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	dieWithParent(c.SysProcAttr)
	if err := run(c.Start); err != nil {
		log.close()
		ours.Close()
		return nil, fmt.Errorf("start %s: %w", c.Args[0], err)
	}
	p := &Process{PID: c.Process.Pid, alive: ours, ended: make(chan struct{})}
	go p.wait(c, log)
	return p, nil
}

func (p *Process) wait(c *exec.Cmd, log *Log) {
	defer close(p.ended)
	defer log.close()
	err := c.Wait()
	p.alive.Close()
	_ = syscall.Kill(-p.PID, syscall.SIGKILL) // what a script has started and not waited for; most groups are gone
	p.ending = Ending{Code: c.ProcessState.ExitCode(), LastLine: log.lastLine()}
	if status, ok := c.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		p.ending.Signal = status.Signal()
	}
	if failed := (*exec.ExitError)(nil); !errors.As(err, &failed) {
		p.ending.Err = err
	}
}

// Ended is closed when the process has ended.
func (p *Process) Ended() <-chan struct{} { return p.ended }

// Ending waits until the process has ended and returns how.
func (p *Process) Ending() Ending {
	<-p.ended
	return p.ending
}

// Signal sends a signal to the process and all that it has started in its group.
func (p *Process) Signal(s syscall.Signal) error {
	select {
	case <-p.ended:
		return errors.New("it does not run")
	default:
		return syscall.Kill(-p.PID, s)
	}
}
