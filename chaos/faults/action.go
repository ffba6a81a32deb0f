package faults

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/chaos/timens"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// action injects a fault, holds it for its duration, and heals it. It heals early if the context is
// done.
type action func(context.Context) error

// isProcessFault reports whether a kind of fault needs exclusive control of its nodes' processes.
func isProcessFault(k plan.Kind) bool {
	return slices.Contains([]plan.Kind{plan.Crash, Minority, plan.CrashAll, plan.Storm, Reboot, plan.Pause, Stop, Rolling, Wipe, Rot,
		plan.DiskError, plan.DiskFull, plan.DiskLow, ClockAhead, ClockBack, LongPause, PauseAll}, k)
}

// prepareAction resolves a fault's targets, claims their processes if necessary, and returns the
// action. If the fault cannot be injected, it sets i.NotRun and returns nil.
func (j *Injector) prepareAction(ctx context.Context, i *Injected) action {
	if !slices.Contains(Kinds(), i.Fault.Do) {
		i.NotRun = "real processes can't suffer it"
		return nil
	}
	if i.Fault.When != "" {
		i.NotRun = "only the simulator sees when a node " + string(i.Fault.When)
		return nil
	}
	if i.NotRun = j.unsupportedReason(i.Fault.Do); i.NotRun != "" {
		return nil
	}
	i.Slots = j.targetSlots(ctx, &i.Fault)
	for _, slot := range i.Slots {
		if slot > j.o.Cluster.Nodes() {
			i.NotRun = fmt.Sprintf("there is no node %d", slot)
			return nil
		}
	}
	if why := j.checkNetworkSupport(i); why != nil {
		i.NotRun = why.Error()
		return nil
	}
	if isProcessFault(i.Fault.Do) && !j.claim(ctx, i.Slots...) {
		i.NotRun = "another fault has the process"
		return nil
	}
	return j.actionFor(i)
}

// checkNetworkSupport returns an error if the network cannot produce the conditions that the fault
// needs.
func (j *Injector) checkNetworkSupport(i *Injected) error {
	if i.Fault.Message != "" {
		return errors.New("packets don't show the type of a message")
	}
	for _, c := range j.networkConditions(i) {
		if err := j.o.Cluster.Network().Can(c); err != nil {
			return err
		}
	}
	return nil
}

// networkConditions returns the link conditions that a fault causes. They are empty if the fault
// does not affect the network.
func (j *Injector) networkConditions(i *Injected) network.Weather {
	slot := 0
	if len(i.Slots) > 0 {
		slot = i.Slots[0]
	}
	return networkConditions(&i.Fault, slot, j.o.Cluster.Nodes())
}

// isPeerFault reports whether a kind of fault affects only the traffic between nodes.
func isPeerFault(k plan.Kind) bool {
	return slices.Contains([]plan.Kind{plan.Partition, plan.Isolate, plan.OneWay, plan.Ring, plan.Flap, plan.Clog}, k)
}

// unsupportedReason explains why the store or the harness cannot support a kind of fault. It
// returns "" if they can.
func (j *Injector) unsupportedReason(k plan.Kind) string {
	_, replaces := j.o.Driver.(driver.Replacer)
	_, rots := j.o.Driver.(driver.Corrupter)
	switch store := j.o.Driver.Claims().Store; {
	case j.o.Cluster.Contained() && slices.Contains([]plan.Kind{plan.Crash, Minority, plan.CrashAll, plan.Storm, plan.Pause, LongPause, PauseAll, Stop, Rolling}, k):
	case j.o.Cluster.Contained() && isProcessFault(k):
		return "it can't be done to a container"
	case j.o.Cluster.Foreign() && isProcessFault(k):
		return "the harness did not start the nodes"
	case j.o.Cluster.Foreign() && isPeerFault(k):
		return "no proxies lie between nodes that the harness did not start"
	case isClockFault(k) && timens.Available() != nil:
		return timens.Available().Error()
	case k == Wipe && !replaces:
		return "the driver of " + store + " can't replace a lost node"
	case k == Rot && !rots:
		return "the driver of " + store + " does not know what its files must notice"
	}
	return ""
}

// targetSlots returns the nodes that a fault targets, or nil if it targets no particular node.
func (j *Injector) targetSlots(ctx context.Context, f *Fault) []int {
	n := j.o.Cluster.Nodes()
	switch f.Do {
	case plan.Partition, plan.Ring, plan.ClientDies:
		return nil
	case plan.Lose:
		if f.Node == "" {
			return nil
		}
	case plan.CrashAll, Rolling, PauseAll:
		return j.pickNodes(n)
	case Minority:
		return j.pickNodes((n - 1) / 2)
	}
	return []int{j.resolveTarget(ctx, f.Node)}
}

// pickNodes returns count consecutive slots, starting at a random one.
func (j *Injector) pickNodes(count int) []int {
	n := j.o.Cluster.Nodes()
	first := j.randomBelow(n)
	var slots []int
	for i := range count {
		slots = append(slots, 1+(first+i)%n)
	}
	return slots
}

// actionFor returns the action for the fault's kind. The default is a network fault with constant
// conditions.
func (j *Injector) actionFor(i *Injected) action {
	slot := 0
	if len(i.Slots) > 0 {
		slot = i.Slots[0]
	}
	switch i.Fault.Do {
	case plan.Crash, Minority, plan.CrashAll:
		return func(ctx context.Context) error { return j.crash(ctx, i) }
	case plan.Storm:
		return func(ctx context.Context) error { return j.crashLoop(ctx, i, slot) }
	case Reboot:
		return func(ctx context.Context) error { return j.reboot(ctx, i, slot) }
	case ClockAhead, ClockBack:
		return func(ctx context.Context) error { return j.shiftClocks(ctx, i, slot) }
	case plan.Pause, LongPause, PauseAll:
		return func(ctx context.Context) error { return j.pause(ctx, i) }
	case Stop:
		return func(ctx context.Context) error { return j.stop(ctx, i, slot) }
	case Rolling:
		return func(ctx context.Context) error { return j.rollingRestart(ctx, i) }
	case Wipe:
		return j.guardDataLoss(func(ctx context.Context) error { return j.wipe(ctx, i, slot) })
	case Rot:
		return j.guardDataLoss(func(ctx context.Context) error { return j.corruptFile(ctx, i, slot) })
	case plan.DiskError, plan.DiskFull, plan.DiskLow:
		return func(ctx context.Context) error { return j.injectDiskFault(ctx, i, slot) }
	case plan.ClientDies:
		return func(context.Context) error { return j.o.Die(i.Fault.Client) }
	case plan.Flap:
		return func(ctx context.Context) error { return j.flap(ctx, i) }
	case Reset:
		return func(ctx context.Context) error { return j.resetConnections(ctx, i, slot) }
	}
	return func(ctx context.Context) error {
		err := j.setConditions(i, j.networkConditions(i))
		if err == nil {
			wait.For(ctx, time.Duration(i.Fault.For))
		}
		return err
	}
}

// flap alternately isolates a node and heals its links, once per period.
func (j *Injector) flap(ctx context.Context, i *Injected) error {
	on := true
	for end := j.o.Now() + time.Duration(i.Fault.For); j.o.Now() < end || !on; on = !on {
		w := network.Weather{}
		if on {
			w = j.networkConditions(i)
		}
		if err := j.setConditions(i, w); err != nil || !wait.For(ctx, time.Duration(i.Fault.Period)) {
			return err
		}
	}
	return nil
}

// resetConnections resets all of a node's connections once per period.
func (j *Injector) resetConnections(ctx context.Context, i *Injected, slot int) error {
	for end := j.o.Now() + time.Duration(i.Fault.For); j.o.Now() < end; {
		if err := j.o.Cluster.Network().Reset(slot); err != nil || !wait.For(ctx, time.Duration(i.Fault.Period)) {
			return err
		}
	}
	return nil
}
