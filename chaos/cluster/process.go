package cluster

import (
	"fmt"
	"os/exec"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/process"
)

const (
	// reasonBytesMax limits how much of a log's last line is quoted. Some stores log an entire
	// stack trace on one line.
	reasonBytesMax = 400
	// outputDelay bounds the wait for a process's remaining output after it has exited.
	outputDelay = 2 * time.Second
)

// Ending describes how a process exited.
type Ending struct {
	Code   int            // -1 if it was killed by a signal
	Signal syscall.Signal // 0 if it exited by itself
	Reason string
}

// startProcess starts a command line, and appends its output to the log file with the given name.
// run must call its argument on the OS thread that is to start the process.
func startProcess(line, environ []string, name string, run func(f func() error) error) (*process.Process, error) {
	log, err := process.OpenLog(name, 0o644)
	if err != nil {
		return nil, err
	}
	c := exec.Command(line[0], line[1:]...)
	c.Env, c.Stdout, c.Stderr, c.WaitDelay = environ, log, log, outputDelay
	return process.Start(c, log, run)
}

// awaitEnding waits until a process has exited, and returns how it did.
func awaitEnding(p *process.Process) Ending {
	e := p.Wait()
	reason := fmt.Sprintf("exited with code %d: %s", e.Code, e.LastLine[:min(len(e.LastLine), reasonBytesMax)])
	switch {
	case e.Err != nil:
		reason = e.Err.Error()
	case e.Signal != 0:
		reason = "killed by signal " + e.Signal.String()
	}
	return Ending{Code: e.Code, Signal: e.Signal, Reason: reason}
}
