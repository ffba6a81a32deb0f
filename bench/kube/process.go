package main

import (
	"context"
	"fmt"
	"os/exec"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/process"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	// retryTimeout bounds the start of a server, and all attempts of one request. It is long enough
	// for a busy machine.
	retryTimeout = 2 * time.Minute
	retryPause   = 100 * time.Millisecond
)

// serverProcess is a server that can be killed and restarted.
type serverProcess struct {
	path, log string
	args      []string
	process   *process.Process // nil while the server is meant to be down
}

func (p *serverProcess) start() error {
	log, err := process.OpenLog(p.log, 0o600)
	if err != nil {
		return err
	}
	c := exec.Command(p.path, p.args...)
	c.Stdout, c.Stderr = log.File, log.File
	if p.process, err = process.Start(c, log, process.OnThread); err != nil {
		return fmt.Errorf("%w; make build peers kube-apiserver builds the servers", err)
	}
	return nil
}

// checkCrashed returns an error if the process has exited by itself.
func (p *serverProcess) checkCrashed() error {
	select {
	case <-p.process.Ended():
		return fmt.Errorf("%s exited by itself, see %s: %s", p.path, p.log, p.process.Ending().LastLine)
	default:
		return nil
	}
}

// kill sends SIGKILL and waits. It returns an error if the process had crashed before.
func (p *serverProcess) kill() error {
	if p.process == nil {
		return nil
	}
	err := p.checkCrashed()
	if err == nil {
		err = p.process.Signal(syscall.SIGKILL)
		<-p.process.Ended()
	}
	p.process = nil
	return err
}

// awaitReady polls ready until it succeeds, the process crashes, or retryTimeout has passed.
func (p *serverProcess) awaitReady(ctx context.Context, ready func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, retryTimeout)
	defer cancel()
	for {
		if err := p.checkCrashed(); err != nil {
			return err
		}
		err := ready(ctx)
		if err == nil {
			return nil
		}
		if !wait.For(ctx, retryPause) {
			return fmt.Errorf("%s is not ready, see %s: %w", p.path, p.log, err)
		}
	}
}
