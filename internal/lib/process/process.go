// Package process starts child processes that exit with their parent, such as the nodes of
// `lockstep up`, the harnesses and the tests.
//
// Start puts the child in its own process group, so that Ctrl-C in the terminal reaches only the
// parent. On Linux the kernel kills the child when the parent exits for any reason. On all systems
// the child can watch descriptor ParentFD, a pipe whose other end only the parent holds.
package process

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"syscall"
)

// ParentFD is the descriptor on which a child process reads EOF when its parent has exited.
const ParentFD = 3

// Process is a started child process. It is safe for concurrent use.
type Process struct {
	PID    int
	alive  *os.File // the parent's end of the ParentFD pipe
	exited chan struct{}
	status ExitStatus // valid once exited is closed
}

// ExitStatus describes how a process exited.
type ExitStatus struct {
	Code   int            // -1 after a signal
	Signal syscall.Signal // the fatal signal, or 0
	// LastLine is the last line of the log, which usually says why the process failed.
	LastLine string
	Err      error // why the exit status is unknown, or nil
}

// Start starts the command c, which must have no ExtraFiles. The log may be nil, and is closed when
// the process has exited. The caller sets the command's Stdout and Stderr.
//
// The function `run` must call its argument on an OS thread that outlives the child, as OnThread
// does, because Linux kills the child when the thread that started it exits.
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
	p := &Process{PID: c.Process.Pid, alive: ours, exited: make(chan struct{})}
	go p.wait(c, log)
	return p, nil
}

func (p *Process) wait(c *exec.Cmd, log *Log) {
	defer close(p.exited)
	defer log.close()
	err := c.Wait()
	p.alive.Close()
	// Kill what a script has left running in the process group. Usually the group is gone.
	_ = syscall.Kill(-p.PID, syscall.SIGKILL)
	p.status = ExitStatus{Code: c.ProcessState.ExitCode(), LastLine: log.lastLine()}
	if status, ok := c.ProcessState.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		p.status.Signal = status.Signal()
	}
	if failed := (*exec.ExitError)(nil); !errors.As(err, &failed) {
		p.status.Err = err
	}
}

// Exited returns a channel that is closed when the process has exited.
func (p *Process) Exited() <-chan struct{} { return p.exited }

// Wait waits for the process to exit and returns its exit status.
func (p *Process) Wait() ExitStatus {
	<-p.exited
	return p.status
}

// Signal sends a signal to the process and to everything else in its process group. If it fails
// because the process has exited, the channel of Exited is closed.
func (p *Process) Signal(s syscall.Signal) error {
	select {
	case <-p.exited:
	default:
		if err := syscall.Kill(-p.PID, s); !errors.Is(err, syscall.ESRCH) {
			return err
		}
		<-p.exited // the process is reaped, and wait is reading its log
	}
	return errors.New("it does not run")
}
