// Package lock runs a command under a lock, and ends it when the lock is lost.
package lock

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"strconv"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/recipes"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/internal/process"
	"github.com/lockstepdb/lockstep/internal/wait"
)

// NoLimit as Settings.Wait waits for as long as it takes.
const NoLimit = time.Duration(-1)

// Settings of Run.
type Settings struct {
	Name    string
	TTL     time.Duration
	Wait    time.Duration // for the lock; 0: take it only if it is free
	Grace   time.Duration // between SIGTERM and SIGKILL once the lock is lost
	Holder  string        // what others read of this client
	Command *exec.Cmd     // with everything but its environment
	Report  func(Event)
}

// Event is reported while the command waits and runs.
type Event struct {
	Event    string `json:"event"` // waiting, acquired, lost, released
	Name     string `json:"name"`
	Holder   string `json:"holder,omitempty"`   // of waiting
	Revision uint64 `json:"revision,omitempty"` // of acquired: fences
	Reason   string `json:"reason,omitempty"`   // of lost
}

// forwarded are the signals that reach the command. It has a process group of its own, so that a Ctrl-C reaches it once.
var forwarded = []os.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGQUIT, syscall.SIGUSR1, syscall.SIGUSR2}

// Run waits for the lock, runs the command, and returns an error with the command's exit code, which says nothing itself. A signal ends the wait.
func Run(ctx context.Context, c *client.Client, s Settings) error {
	signals := make(chan os.Signal, 16)
	signal.Notify(signals, forwarded...)
	defer signal.Stop(signals)
	signal.Ignore(syscall.SIGTSTP) // stopped by a Ctrl-Z, this process would lose the lock while the command runs
	held, err := s.acquire(ctx, c, signals)
	if err != nil {
		return err
	}
	s.Report(Event{Event: "acquired", Name: s.Name, Revision: held.Revision()})
	s.Command.Env = append(os.Environ(), config.LockVariable+"="+s.Name, config.FenceVariable+"="+strconv.FormatUint(held.Revision(), 10))
	p, err := process.Start(s.Command, nil, process.OnThread)
	if err != nil {
		return errors.Join(exit.Wrap(exit.Usage, "name a program that can be run", err), held.Release())
	}
	holding, stop := whileHeld(context.WithoutCancel(ctx), c, held)
	lost := s.follow(holding, p, signals)
	stop()
	if err := held.Release(); err == nil && !lost {
		s.Report(Event{Event: "released", Name: s.Name})
	}
	return ending(p.Ending(), lost)
}

// acquire waits for the lock.
func (s *Settings) acquire(ctx context.Context, c *client.Client, signals <-chan os.Signal) (recipes.Held, error) {
	o := recipes.Options{TTL: s.TTL, Value: []byte(s.Holder)}
	if s.Wait == 0 {
		held, err := recipes.TryLock(ctx, c, s.Name, o)
		if errors.Is(err, recipes.ErrHeld) {
			err = exit.New(exit.Failure, "wait for it with --wait", "%s", err)
		}
		return held, err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	if s.Wait > 0 {
		limit := time.AfterFunc(s.Wait, func() {
			cancel(exit.New(exit.Failure, "look with `lockstep kv list "+s.Name+"/` who has it", "the lock %q was not free within %v", s.Name, s.Wait))
		})
		defer limit.Stop()
	}
	done := make(chan struct{})
	defer close(done)
	go func() {
		select {
		case got := <-signals:
			cancel(silent(128 + int(got.(syscall.Signal))))
		case <-done:
		}
	}()
	o.Waiting = func(holder client.KeyValue) {
		s.Report(Event{Event: "waiting", Name: s.Name, Holder: string(holder.Value)})
	}
	held, err := recipes.Lock(ctx, c, s.Name, o)
	if reason := context.Cause(ctx); err != nil && reason != nil {
		err = reason
	}
	return held, err
}

// whileHeld returns a context that ends with the lock's lease, or when its key is deleted. A command makes no fenced write that would notice that.
func whileHeld(ctx context.Context, c *client.Client, held recipes.Held) (holding context.Context, stop context.CancelFunc) {
	ctx, stop = held.Context(ctx)
	holding, lose := context.WithCancelCause(ctx)
	go func() {
		for again := true; again; again = wait.For(holding, time.Second) {
			if awaitDelete(holding, c, held.Key()) == nil {
				lose(cmp.Or(held.Err(), errors.New("its key was deleted")))
			}
		}
	}()
	return holding, stop
}

// awaitDelete returns nil when a key is absent.
func awaitDelete(ctx context.Context, c *client.Client, key []byte) error {
	item, err := c.Get(ctx, key)
	if err == nil && item.Found {
		for _, err = range c.WatchKey(ctx, key, client.Since(item.Revision+1), client.DeletesOnly()) {
			break
		}
	}
	return err
}

// follow returns when the command has ended, and says whether the lock was lost before.
func (s *Settings) follow(holding context.Context, p *process.Process, signals <-chan os.Signal) (lost bool) {
	gone, kill := holding.Done(), (<-chan time.Time)(nil)
	for {
		select {
		case <-p.Ended():
			return lost
		case got := <-signals:
			_ = p.Signal(got.(syscall.Signal)) // it fails if the command has just ended
		case <-gone:
			gone, lost = nil, true
			s.Report(Event{Event: "lost", Name: s.Name, Reason: context.Cause(holding).Error()})
			_ = p.Signal(syscall.SIGTERM)
			_ = p.Signal(syscall.SIGCONT) // a process that is stopped takes no other signal
			kill = time.After(s.Grace)
		case <-kill:
			_ = p.Signal(syscall.SIGKILL)
		}
	}
}

// ending gives the command's code on, as a shell does.
func ending(e process.Ending, lost bool) error {
	code := e.Code
	if e.Signal != 0 {
		code = 128 + int(e.Signal)
	}
	switch {
	case e.Err != nil:
		return fmt.Errorf("the command's end is not known: %w", e.Err)
	case code == 0 && lost:
		return exit.New(exit.Undecided, "check what the command has done", "the lock was lost before the command ended")
	case code == 0:
		return nil
	}
	return silent(code)
}

// silent is an exit code without a message: the command has said why.
func silent(code int) error { return exit.New(exit.Code(code), "", "") }
