package faults

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// noticeTime is enough for the checks that a node makes once a second: it saves its peers'
// progress, and verifies that its path still leads to its directory.
const noticeTime = 2500 * time.Millisecond

// operator is the driver of a store that verifies its directories.
type operator interface {
	driver.SelfReplacer
	ReplaceIfAsked(ctx context.Context, p driver.Place, others []driver.Addresses) bool
}

// isDirectoryFault reports whether a kind of fault is injected by useWrongDirectory.
func isDirectoryFault(k plan.Kind) bool {
	return k == plan.DamageFile || k == plan.Rewind || k == SwapDirectory
}

// useWrongDirectory injects a fault for which isDirectoryFault holds, and acts as supervisor and
// operator until all nodes vote. The caller holds dataLossToken.
func (j *Injector) useWrongDirectory(ctx context.Context, i *Injected, slot int) error {
	c, store := j.o.Cluster, j.o.Driver.(operator)
	oldID, other := j.expectedID(slot), c.Place(slot).Dir+".other"
	defer os.RemoveAll(other)
	alone := j.trackOverlap()
	inject := j.alterDirectory
	if i.Fault.Do == SwapDirectory {
		inject = j.swapDirectory
	}
	// A fault that failed halfway is healed, too.
	err := errors.Join(inject(ctx, i, other), j.startExpectingExit(slot))
	began := j.o.Now()
	err = errors.Join(err, j.supervise(ctx, i, func() bool { return c.AllVote(c.States(ctx)) }))
	c.Expect(slot, false)
	j.successorIDs[slot], _ = store.MemberID(c.Place(slot))
	switch {
	case err != nil || ctx.Err() != nil:
	case j.expectedID(slot) != oldID:
		i.Note += fmt.Sprintf("; replaced in %.1f s", (j.o.Now() - began).Seconds())
	case i.Fault.Do == plan.Rewind && alone():
		return violationf("node %d serves under its old id from an earlier copy of its directory", slot)
	default:
		i.Note += "; recovered"
	}
	return err
}

// alterDirectory stops or kills the node, and then damages a file or puts an earlier copy of the
// directory back. It makes that copy at the path earlier.
func (j *Injector) alterDirectory(ctx context.Context, i *Injected, earlier string) (err error) {
	c, slot := j.o.Cluster, i.slot()
	dir := c.Place(slot).Dir
	damage := cmp.Or(i.Fault.Part, plan.Damages()[j.randomBelow(len(plan.Damages()))])
	if i.Fault.Do == plan.Rewind || damage == plan.FileOlder {
		c.Kill(slot)
		if err := errors.Join(os.CopyFS(earlier, os.DirFS(dir)), c.StartNode(slot)); err != nil {
			return err
		}
		if err := j.awaitServing(ctx, 0); err != nil {
			return err
		}
		wait.For(ctx, max(time.Duration(i.Fault.For), noticeTime))
	}
	if i.Note = "killed"; j.randomBelow(2) == 0 {
		i.Note, err = "stopped", j.stopNode(ctx, slot)
	}
	c.Kill(slot)
	// Once the others serve without it, the node has no write that they lack. The loss of such a
	// write may go unnoticed, by the documented exceptions.
	if err := cmp.Or(err, j.awaitServing(ctx, slot)); err != nil {
		return err
	}
	if i.Fault.Do == plan.Rewind {
		return exchange(dir, earlier)
	}
	source := earlier
	if damage == plan.FileForeign {
		source = c.Place(slot%c.Nodes() + 1).Dir
	}
	file, err := damageFile(dir, source, damage, j.randomBelow)
	i.Note += fmt.Sprintf("; %s is %s", file, damage)
	i.foreign = damage == plan.FileForeign
	return err
}

// awaitServing waits until there is a leader, and all nodes serve except the one at position down.
func (j *Injector) awaitServing(ctx context.Context, down int) error {
	ctx, cancel := context.WithTimeout(ctx, replaceTimeout)
	defer cancel()
	return j.o.Cluster.Await(ctx, "the nodes", func(all map[int]driver.State) bool {
		all[down] = driver.State{Ready: true}
		return j.o.Cluster.AllReady(all)
	})
}

// swapDirectory gives the node an empty directory, and later its own, which is at the path aside
// meanwhile.
func (j *Injector) swapDirectory(ctx context.Context, i *Injected, aside string) error {
	c, slot := j.o.Cluster, i.slot()
	swap := func() error {
		// The pause hides that the exchange has several steps, unlike a mount.
		if c.Pause(slot) == nil {
			defer func() { _ = c.Resume(slot) }() // it may have exited just before
		}
		return exchange(c.Place(slot).Dir, aside)
	}
	superviseFor := func(d time.Duration) error {
		end := j.o.Now() + d
		return j.supervise(ctx, i, func() bool { return j.o.Now() >= end })
	}
	if err := os.Mkdir(aside, 0o700); err != nil {
		return err
	}
	c.Expect(slot, true)
	if i.Note = "swapped while it ran"; i.Fault.Part == partLate {
		i.Note = "started without it"
		c.Kill(slot)
	}
	if err := errors.Join(swap(), j.startExpectingExit(slot)); err != nil {
		return err
	}
	limit, cancel := context.WithTimeout(ctx, refuseTimeout)
	defer cancel()
	err := c.Await(limit, "its stop", func(all map[int]driver.State) bool { return !all[slot].Ready })
	if err != nil && ctx.Err() == nil {
		err = violationf("node %d serves although another directory is at its path", slot)
	}
	return errors.Join(err, superviseFor(time.Duration(i.Fault.For)), swap(), superviseFor(noticeTime))
}

func (j *Injector) startExpectingExit(slot int) error {
	defer j.o.Cluster.Expect(slot, true)
	return j.o.Cluster.StartNode(slot)
}

// supervise restarts the node that i has hit whenever it exits, and requests its replacement if it
// asks for that, until done returns true.
func (j *Injector) supervise(ctx context.Context, i *Injected, done func() bool) error {
	c, slot, store := j.o.Cluster, i.slot(), j.o.Driver.(operator)
	others := slices.Delete(c.Addresses(), slot-1, slot)
	for end := j.o.Now() + replaceTimeout + time.Duration(i.Fault.For); !done() && wait.For(ctx, pollInterval); {
		if j.o.Now() > end {
			return violationf("node %d does not vote again (%s)", slot, i.Note)
		}
		if c.PID(slot) != 0 {
			if store.ReplaceIfAsked(ctx, c.Place(slot), others) {
				i.Note = strings.TrimSuffix(i.Note, "; member replace") + "; member replace"
			}
			continue
		}
		e, err := c.AwaitEnd(ctx, slot)
		switch {
		case err != nil:
		case i.foreign && slices.Contains(store.Refusals(), e.Code):
			// Another node's identity looks like a wrong setting, which no node repairs by itself.
			i.Note, i.foreign, err = i.Note+"; refused, and wiped", false, c.Wipe(slot)
		case i.Fault.Do != SwapDirectory || e.Code == 2 || e.Code <= 0:
			err = violationf("node %d %s (%s)", slot, e.Reason, i.Note)
		}
		if err := errors.Join(err, j.startExpectingExit(slot)); err != nil {
			return err
		}
	}
	return nil
}

// exchange swaps the names of two directories.
func exchange(a, b string) error {
	if err := os.Rename(a, b+".tmp"); err != nil {
		return err
	}
	return errors.Join(os.Rename(b, a), os.Rename(b+".tmp", b))
}
