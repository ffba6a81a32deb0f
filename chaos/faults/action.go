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

// action is a fault from its beginning to its end: it returns when all is healed again, which is soon when the context ends.
type action func(context.Context) error

// ofProcess says that a kind has the processes of its nodes to itself.
func ofProcess(k plan.Kind) bool {
	return slices.Contains([]plan.Kind{plan.Crash, Minority, plan.CrashAll, plan.Storm, Reboot, plan.Pause, Stop, Rolling, Wipe, Rot,
		plan.DiskError, plan.DiskFull, plan.DiskLow, ClockAhead, ClockBack, LongPause, PauseAll}, k)
}

// action looks up the target and returns what is to be done, nil with Injected.NotRun if nothing can be.
func (j *Injector) action(ctx context.Context, i *Injected) action {
	if !slices.Contains(Kinds(), i.Fault.Do) {
		i.NotRun = "real processes can't suffer it"
		return nil
	}
	if i.Fault.When != "" {
		i.NotRun = "only the simulator sees when a node " + string(i.Fault.When)
		return nil
	}
	if i.NotRun = j.lacks(i.Fault.Do); i.NotRun != "" {
		return nil
	}
	i.Slots = j.slots(ctx, &i.Fault)
	for _, slot := range i.Slots {
		if slot > j.o.Cluster.Nodes() {
			i.NotRun = fmt.Sprintf("there is no node %d", slot)
			return nil
		}
	}
	if why := j.cant(i); why != nil {
		i.NotRun = why.Error()
		return nil
	}
	if ofProcess(i.Fault.Do) && !j.claim(ctx, i.Slots...) {
		i.NotRun = "another fault has the process"
		return nil
	}
	return j.kind(i)
}

// cant says why the network can't be as the fault wants it; nil: it can.
func (j *Injector) cant(i *Injected) error {
	if i.Fault.Message != "" {
		return errors.New("packets don't show the type of a message")
	}
	for _, c := range j.weatherOf(i) {
		if err := j.o.Cluster.Network().Can(c); err != nil {
			return err
		}
	}
	return nil
}

// weatherOf is what a fault does to the network, empty for those that do nothing to it.
func (j *Injector) weatherOf(i *Injected) network.Weather {
	slot := 0
	if len(i.Slots) > 0 {
		slot = i.Slots[0]
	}
	return weatherOf(&i.Fault, slot, j.o.Cluster.Nodes())
}

// betweenPeers says that a kind concerns nothing but what nodes say to each other.
func betweenPeers(k plan.Kind) bool {
	return slices.Contains([]plan.Kind{plan.Partition, plan.Isolate, plan.OneWay, plan.Ring, plan.Flap, plan.Clog}, k)
}

// lacks says what a kind needs that the store or the harness does not have; empty: nothing.
func (j *Injector) lacks(k plan.Kind) string {
	_, replaces := j.o.Driver.(driver.Replacer)
	_, rots := j.o.Driver.(driver.Corrupter)
	switch store := j.o.Driver.Claims().Store; {
	case j.o.Cluster.Contained() && slices.Contains([]plan.Kind{plan.Crash, Minority, plan.CrashAll, plan.Storm, plan.Pause, LongPause, PauseAll, Stop, Rolling}, k):
	case j.o.Cluster.Contained() && ofProcess(k):
		return "it can't be done to a container"
	case j.o.Cluster.Foreign() && ofProcess(k):
		return "the harness did not start the nodes"
	case j.o.Cluster.Foreign() && betweenPeers(k):
		return "no proxies lie between nodes that the harness did not start"
	case shiftsClocks(k) && timens.Available() != nil:
		return timens.Available().Error()
	case k == Wipe && !replaces:
		return "the driver of " + store + " can't replace a lost node"
	case k == Rot && !rots:
		return "the driver of " + store + " does not know what its files must notice"
	}
	return ""
}

// slots are the nodes that a fault concerns.
func (j *Injector) slots(ctx context.Context, f *Fault) []int {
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
	return []int{j.target(ctx, f.Node)}
}

// pickNodes picks so many nodes.
func (j *Injector) pickNodes(count int) []int {
	n := j.o.Cluster.Nodes()
	first := j.below(n)
	var slots []int
	for i := range count {
		slots = append(slots, 1+(first+i)%n)
	}
	return slots
}

func (j *Injector) kind(i *Injected) action {
	slot := 0
	if len(i.Slots) > 0 {
		slot = i.Slots[0]
	}
	switch i.Fault.Do {
	case plan.Crash, Minority, plan.CrashAll:
		return func(ctx context.Context) error { return j.crash(ctx, i) }
	case plan.Storm:
		return func(ctx context.Context) error { return j.storm(ctx, i, slot) }
	case Reboot:
		return func(ctx context.Context) error { return j.reboot(ctx, i, slot) }
	case ClockAhead, ClockBack:
		return func(ctx context.Context) error { return j.shiftClocks(ctx, i, slot) }
	case plan.Pause, LongPause, PauseAll:
		return func(ctx context.Context) error { return j.pause(ctx, i) }
	case Stop:
		return func(ctx context.Context) error { return j.stop(ctx, i, slot) }
	case Rolling:
		return func(ctx context.Context) error { return j.rolling(ctx, i) }
	case Wipe:
		return j.damage(func(ctx context.Context) error { return j.wipe(ctx, i, slot) })
	case Rot:
		return j.damage(func(ctx context.Context) error { return j.rot(ctx, i, slot) })
	case plan.DiskError, plan.DiskFull, plan.DiskLow:
		return func(ctx context.Context) error { return j.disk(ctx, i, slot) }
	case plan.ClientDies:
		return func(context.Context) error { return j.o.Die(i.Fault.Client) }
	case plan.Flap:
		return func(ctx context.Context) error { return j.flap(ctx, i) }
	case Reset:
		return func(ctx context.Context) error { return j.reset(ctx, i, slot) }
	}
	return func(ctx context.Context) error {
		err := j.set(i, j.weatherOf(i))
		if err == nil {
			wait.For(ctx, time.Duration(i.Fault.For))
		}
		return err
	}
}

// flap isolates a node and lets it back, again and again.
func (j *Injector) flap(ctx context.Context, i *Injected) error {
	on := true
	for end := j.o.Now() + time.Duration(i.Fault.For); j.o.Now() < end || !on; on = !on {
		w := network.Weather{}
		if on {
			w = j.weatherOf(i)
		}
		if err := j.set(i, w); err != nil || !wait.For(ctx, time.Duration(i.Fault.Period)) {
			return err
		}
	}
	return nil
}

func (j *Injector) reset(ctx context.Context, i *Injected, slot int) error {
	for end := j.o.Now() + time.Duration(i.Fault.For); j.o.Now() < end; {
		if err := j.o.Cluster.Network().Reset(slot); err != nil || !wait.For(ctx, time.Duration(i.Fault.Period)) {
			return err
		}
	}
	return nil
}
