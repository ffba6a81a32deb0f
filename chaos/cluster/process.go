package cluster

import (
	"fmt"
	"os/exec"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/process"
)

const (
	// reasonBytesMax bounds what is told of the end of a log: some logs put whole stacks into a line.
	reasonBytesMax = 400
	// outputDelay is how long the end of a process's output is waited for once the process has ended.
	outputDelay = 2 * time.Second
)

// Ending is how a process ended.
type Ending struct {
	Code   int            // -1 after a signal
	Signal syscall.Signal // that ended it; 0: none
	Reason string
}

// start begins a process with its output appended to a log.
func start(line, environ []string, name string, run func(f func() error) error) (*process.Process, error) {
	log, err := process.OpenLog(name, 0o644)
	if err != nil {
		return nil, err
	}
	c := exec.Command(line[0], line[1:]...)
	c.Env, c.Stdout, c.Stderr, c.WaitDelay = environ, log, log, outputDelay
	return process.Start(c, log, run)
}

// endingOf waits until a process has ended.
func endingOf(p *process.Process) Ending {
	e := p.Ending()
	reason := fmt.Sprintf("exited with code %d: %s", e.Code, e.LastLine[:min(len(e.LastLine), reasonBytesMax)])
	switch {
	case e.Err != nil:
		reason = e.Err.Error()
	case e.Signal != 0:
		reason = "killed by signal " + e.Signal.String()
	}
	return Ending{Code: e.Code, Signal: e.Signal, Reason: reason}
}
