package faults

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	// refuseTimeout is how long a node is observed after a fault in its data or disk. Within that
	// time, a node with corrupted data must exit or serve, and a node whose data was deleted must
	// not serve.
	refuseTimeout = 10 * time.Second
	// rollingRestartTimeout bounds how long each node of a rolling restart may take to serve again.
	rollingRestartTimeout = 20 * time.Second
	// stopReadyTimeout bounds the wait for a node to respond before it is stopped.
	stopReadyTimeout = 10 * time.Second
	pollInterval     = 50 * time.Millisecond
)

// startAll starts the nodes with the given numbers, unless they are running. It continues after an
// error.
func (j *Injector) startAll(slots []int) error {
	var err error
	for _, slot := range slots {
		err = errors.Join(err, j.o.Cluster.StartNode(slot))
	}
	return err
}

// crash kills all targets concurrently, and restarts them later. If they were killed one by one,
// the last would have time to write what the first had lost, which would hide the loss.
func (j *Injector) crash(ctx context.Context, i *Injected) error {
	var killing sync.WaitGroup
	for _, slot := range i.Slots {
		killing.Go(func() { j.o.Cluster.Kill(slot) })
	}
	killing.Wait()
	wait.For(ctx, time.Duration(i.Fault.For))
	return j.startAll(i.Slots)
}

// crashLoop kills and restarts a node once per Fault.Period.
func (j *Injector) crashLoop(ctx context.Context, i *Injected, slot int) error {
	c := j.o.Cluster
	for end := j.o.Now() + time.Duration(i.Fault.For); j.o.Now() < end && ctx.Err() == nil; {
		c.Kill(slot)
		if err := c.StartNode(slot); err != nil {
			return err
		}
		wait.For(ctx, time.Duration(i.Fault.Period))
	}
	return nil
}

// reboot simulates a power loss of node number slot, which it restarts after the fault's duration.
// It cuts the node's links before the kill, because peers are notified of a process's exit, but not
// of a machine's failure.
func (j *Injector) reboot(ctx context.Context, i *Injected, slot int) error {
	err := j.setConditions(i, j.networkConditions(i))
	j.o.Cluster.Kill(slot)
	wait.For(ctx, time.Duration(i.Fault.For))
	if e := j.o.Cluster.Reboot(slot); e != nil {
		i.Note = "not all of it is new: " + e.Error()
	}
	return errors.Join(err, j.setConditions(i, nil), j.o.Cluster.StartNode(slot))
}

func (j *Injector) pause(ctx context.Context, i *Injected) (err error) {
	for _, slot := range i.Slots {
		if err := j.o.Cluster.Pause(slot); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, j.o.Cluster.Resume(slot)) }()
	}
	wait.For(ctx, time.Duration(i.Fault.For))
	return nil
}

// stopNode stops node number slot with SIGTERM. The node must exit in time and with code 0; if the
// driver does not claim an orderly shutdown, it may also die from the signal. stopNode first waits
// until the node responds, because a newly started process has not yet installed its handler for
// SIGTERM.
func (j *Injector) stopNode(ctx context.Context, slot int) error {
	wait, cancel := context.WithTimeout(ctx, stopReadyTimeout)
	defer cancel()
	alone := j.trackOverlap()
	err := j.o.Cluster.Await(wait, fmt.Sprintf("node %d before its stop", slot), func(all map[int]driver.State) bool {
		_, answers := all[slot]
		return answers
	})
	if err != nil {
		return j.blameStoreIfNoOverlap(ctx, alone, err)
	}
	e, err := j.o.Cluster.Stop(slot)
	if err != nil {
		return violationf("%v", err)
	}
	bySignal := e.Signal == syscall.SIGTERM && !j.o.Driver.Claims().Orderly
	if e.Code != 0 && !bySignal {
		return violationf("node %d was asked to stop and %s", slot, e.Reason)
	}
	return nil
}

func (j *Injector) stop(ctx context.Context, i *Injected, slot int) error {
	err := j.stopNode(ctx, slot)
	wait.For(ctx, time.Duration(i.Fault.For))
	return errors.Join(err, j.o.Cluster.StartNode(slot))
}

func (j *Injector) rollingRestart(ctx context.Context, i *Injected) error {
	for _, slot := range i.Slots {
		if ctx.Err() != nil {
			return nil
		}
		err := errors.Join(j.stopNode(ctx, slot), j.o.Cluster.StartNode(slot))
		if err != nil {
			return err
		}
		wait, cancel := context.WithTimeout(ctx, rollingRestartTimeout)
		err = j.o.Cluster.Await(wait, fmt.Sprintf("node %d after its restart", slot), j.o.Cluster.AllReady)
		cancel()
		switch {
		case err == nil || ctx.Err() != nil:
		case j.Active() > 1:
			i.Note = "another fault was in the way: " + err.Error()
			return nil
		default:
			return violationf("%v", err)
		}
	}
	return nil
}

// awaitExitOrReady waits until node number slot has exited or serves. If it has exited, ended is
// true and e says how. err is set if neither happens within refuseTimeout, or before ctx is done.
func (j *Injector) awaitExitOrReady(ctx context.Context, slot int) (ended bool, e cluster.Ending, err error) {
	ctx, cancel := context.WithTimeout(ctx, refuseTimeout)
	defer cancel()
	for {
		look, done := context.WithTimeout(ctx, pollInterval)
		e, err := j.o.Cluster.AwaitEnd(look, slot)
		done()
		if err == nil {
			return true, e, nil
		}
		if s, err := j.o.Cluster.State(ctx, slot); err == nil && s.Ready {
			return false, e, nil
		}
		if ctx.Err() != nil {
			return false, e, ctx.Err()
		}
	}
}

// injectDiskFault makes the disk writes of node number slot fail for the fault's duration. The node
// may exit, and is then restarted. If the driver claims an orderly shutdown, the node must not
// panic or die from a signal.
func (j *Injector) injectDiskFault(ctx context.Context, i *Injected, slot int) error {
	// Tell the cluster to expect an exit before the fault begins, because the node may exit while
	// its disk is being filled.
	j.o.Cluster.Expect(slot, true)
	heal, err := j.failWrites(i, slot)
	if err != nil {
		j.o.Cluster.Expect(slot, false)
		err = errors.Join(err, j.o.Cluster.StartNode(slot)) // the node may have exited anyway
	}
	if errors.Is(err, driver.ErrUnsupported) {
		remedy := ", or Linux to limit files"
		if i.Fault.Do == "disk-low" {
			remedy = ""
		}
		return errors.New("it needs a file system of its own for each node (--disk-size, as root on Linux)" + remedy)
	}
	if err != nil {
		return err
	}
	wait.For(ctx, time.Duration(i.Fault.For))
	err = heal()
	// A node that neither exits nor serves fails the later check for recovery.
	ended, e, _ := j.awaitExitOrReady(context.WithoutCancel(ctx), slot)
	if !ended {
		j.o.Cluster.Expect(slot, false)
		i.Note = "went on"
		return errors.Join(err, j.o.Cluster.StartNode(slot)) // it may have just exited
	}
	i.Note = e.Reason
	if (e.Code == 2 || e.Code < 0) && j.o.Driver.Claims().Orderly {
		return violationf("node %d met a disk error and %s", slot, e.Reason)
	}
	return j.o.Cluster.StartNode(slot)
}

// failWrites makes a node's writes fail, by filling its disk or limiting its file size. It returns
// the function that heals the fault.
func (j *Injector) failWrites(i *Injected, slot int) (heal func() error, err error) {
	c := j.o.Cluster
	lift := func() error {
		if c.PID(slot) == 0 {
			return nil // the file size limit went away with the process
		}
		return c.LimitFiles(slot, -1)
	}
	if i.Fault.Do != "disk-error" {
		leave := int64(0)
		if i.Fault.Do == "disk-low" {
			leave = j.o.Reserve / 2
		}
		err := c.Fill(slot, leave)
		if err == nil || i.Fault.Do == "disk-low" || !errors.Is(err, driver.ErrUnsupported) {
			return func() error { return c.Empty(slot) }, err
		}
		return lift, c.LimitFiles(slot, j.o.FullAt)
	}
	return lift, c.LimitFiles(slot, 0)
}
