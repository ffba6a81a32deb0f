// Package lock runs a command under a lock, and ends it when the lock is lost.
//
// Three processes take part. All are in the process group in which `lockstep lock` was started, so
// the command meets the terminal and job control as it would under flock(1):
//
//	lockstep lock    the wrapper, which its caller waits for and sends signals to: runWrapper
//	  lock-keeper    holds the lock, and ends the command's processes: Run
//	    COMMAND
//
// The keeper is a process of its own for three reasons. It continues while Ctrl-Z has stopped the
// other two, so it renews the lock and notices its loss. It outlives a SIGKILL to the wrapper. And
// it shows whether a signal was sent to the wrapper alone or to the whole group: see signalMatcher.
package lock

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/recipes"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

// waitForever as Settings.Wait waits for as long as it takes.
const waitForever = time.Duration(-1)

// settings of Run.
type settings struct {
	Name         string
	TTL          time.Duration
	Wait         time.Duration // for the lock; 0: take it only if it is free
	Grace        time.Duration // between SIGTERM and SIGKILL
	ConflictCode exit.Code     // if another client has the lock
	Holder       string        // what others read of this client
	Command      []string
	Report       func(event)        // must not block
	Retry        func(client.Retry) // gets each request that has failed during the wait
	Flush        func()             // waits, for a bounded time, until the reported events are written
}

// event is reported while the command waits and runs.
type event struct {
	Event     string `json:"event"` // waiting, requeued, acquired, lost, lingering, released
	Name      string `json:"name"`
	Holder    string `json:"holder,omitempty"`    // of waiting
	Revision  uint64 `json:"revision,omitempty"`  // of acquired: fences
	Reason    string `json:"reason,omitempty"`    // of requeued and lost
	Processes []int  `json:"processes,omitempty"` // of lingering: SIGKILL has not ended them
}

// holdAndRun is the keeper. It waits for the lock, runs the command, and releases the lock when the
// command's processes have ended. The command's exit code is returned as an error without a text.
func holdAndRun(ctx context.Context, c *client.Client, s settings) error {
	ctx = context.WithoutCancel(ctx) // only signals and the loss of the lock end the command
	signals := receiveSignals()
	held, err := s.acquire(ctx, c, signals)
	if err != nil {
		return err
	}
	s.Report(event{Event: "acquired", Name: s.Name, Revision: held.Revision()})
	s.Flush() // before the command's own output

	holding, stop := monitorLock(ctx, c, held)
	code, lost, err := s.runCommand(holding, held.Revision(), signals)
	stop()
	if lost {
		releaseLost(held)
	} else if held.Release() == nil {
		s.Report(event{Event: "released", Name: s.Name})
	}
	switch {
	case err != nil:
		return err
	case code == 0 && lost:
		return exit.New(exit.Undecided, "check what the command has done",
			"the lock was lost before the command ended")
	}
	return silentExit(code)
}

// releaseLost does not wait for a cluster that is probably unavailable. If the lease still exists,
// it then expires.
func releaseLost(held recipes.Held) {
	done := make(chan error, 1)
	go func() { done <- held.Release() }()
	select {
	case <-done:
	case <-time.After(firstResponseTime):
	}
}

func (s *settings) runCommand(holding context.Context, revision uint64, signals *signalState) (code int, lost bool, err error) {
	for len(signals.received) > 0 { // the command did not exist yet, so it has not received these
		if got := <-signals.received; !signals.ignored[got.signal] {
			return signalCode(got.signal), false, nil
		}
	}
	if holding.Err() != nil {
		return 0, true, s.unavailableError(context.Cause(holding))
	}
	err = errors.Join(os.Setenv(config.LockVariable, s.Name),
		os.Setenv(config.FenceVariable, strconv.FormatUint(revision, 10)))
	if err != nil {
		return 0, false, err
	}
	command, err := startChild(s.Command, signals)
	if err != nil {
		return 0, false, exit.Wrap(exit.Usage, "name a program that can be run", err)
	}
	v := supervisor{settings: s, child: command, signals: signals}
	v.run(holding)
	return v.code, v.lost, nil
}

// monitorLock returns a context that ends with the lock's lease, or when its key is deleted or loses
// that lease. A command makes no fenced write that would notice that.
func monitorLock(ctx context.Context, c *client.Client, held recipes.Held) (holding context.Context, stop context.CancelFunc) {
	ctx, stop = held.Context(ctx)
	holding, lose := context.WithCancelCause(ctx)
	go func() {
		for again := true; again; again = wait.For(holding, time.Second) {
			if reason := watchKey(holding, c, held.Key()); reason != nil {
				lose(cmp.Or(held.Err(), reason))
			}
		}
	}()
	return holding, stop
}

// watchKey returns why the holder's key no longer holds the lock, or nil if a request has failed.
func watchKey(ctx context.Context, c *client.Client, key []byte) error {
	item, err := c.Get(ctx, key)
	if err != nil {
		return nil
	}
	if reason := whyNotHeld(key, item); reason != nil {
		return reason
	}
	for change, err := range c.WatchKey(ctx, key, client.Since(item.Revision+1)) {
		if err != nil {
			break
		}
		if reason := whyNotHeld(key, change.Item); reason != nil {
			return reason
		}
	}
	return nil
}

func whyNotHeld(key []byte, item client.Item) error {
	switch {
	case !item.Found:
		return errors.New("its key was deleted")
	case !bytes.HasSuffix(key, fmt.Appendf(nil, "/%016x", item.Lease)):
		return errors.New("its key was overwritten without its lease")
	}
	return nil
}

// exitCode is what a shell reports for a process that has ended.
func exitCode(status syscall.WaitStatus) int {
	if status.Signaled() {
		return signalCode(status.Signal())
	}
	return status.ExitStatus()
}

func signalCode(s syscall.Signal) int { return 128 + int(s) }

// silentExit is an exit code without a message: the command has said why.
func silentExit(code int) error {
	if code == 0 {
		return nil
	}
	return exit.New(exit.Code(code), "", "")
}
