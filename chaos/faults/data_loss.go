package faults

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	// replaceTimeout bounds the replacement of a node that has lost its data.
	replaceTimeout = 60 * time.Second
	// memberIDPollInterval is short, because a small store is copied within milliseconds, and a
	// kill should come before the new member votes.
	memberIDPollInterval = 2 * time.Millisecond
	// interruptDelayMax bounds the random time between a new member's first file and the kill.
	interruptDelayMax = 150 * time.Millisecond
)

// destroyData kills node number slot, deletes (Wipe) or corrupts (Rot) its data, and restarts it,
// or calls useWrongDirectory. It admits one such fault at a time, and only while all nodes serve,
// because no store survives the loss of a majority's data.
func (j *Injector) destroyData(ctx context.Context, i *Injected, slot int) error {
	select {
	case j.dataLossToken <- struct{}{}:
	case <-ctx.Done():
		return nil
	}
	defer func() { <-j.dataLossToken }()
	c := j.o.Cluster
	limit, cancel := context.WithTimeout(ctx, replaceTimeout)
	defer cancel()
	alone := j.trackOverlap()
	if err := c.Await(limit, "all nodes", c.AllReady); err != nil {
		return j.blameStoreIfNoOverlap(ctx, alone, fmt.Errorf("not all nodes served before it: %w", err))
	}
	if err := j.VerifyMemberIDs(); err != nil {
		return err
	}
	if isDirectoryFault(i.Fault.Do) {
		return j.useWrongDirectory(ctx, i, slot)
	}
	var err error
	c.Kill(slot)
	damage := "the loss of its directory"
	if i.Fault.Do == Wipe {
		err = c.Wipe(slot)
	} else {
		var spot driver.Spot
		if spot, err = j.o.Driver.(driver.Corrupter).Rot(c.Place(slot).Dir, i.Fault.Op, j.randomBelow); err == nil {
			damage, err = fmt.Sprintf("a change of byte %d of %s", spot.Offset, spot.File), c.Flip(spot)
		}
	}
	if err := errors.Join(err, c.StartNode(slot)); err != nil {
		return err
	}
	if store := j.selfReplacer(); store != nil {
		return j.awaitReplacement(ctx, i, store, damage)
	}
	return j.replaceAsOperator(ctx, i, damage)
}

// selfReplacer returns the driver if the nodes replace themselves, and otherwise nil.
func (j *Injector) selfReplacer() driver.SelfReplacer {
	if store, ok := j.o.Driver.(driver.SelfReplacer); ok && store.ReplacesItself() {
		return store
	}
	return nil
}

// expectedID returns the member ID that node number slot has had since destroyData last ran.
func (j *Injector) expectedID(slot int) uint64 {
	return cmp.Or(j.successorIDs[slot], j.o.Cluster.Place(slot).ID)
}

// VerifyMemberIDs returns a Broken error if a node has replaced itself although no fault destroyed
// its data. That would otherwise hide a bug that damages the files. Call it after Run has returned.
func (j *Injector) VerifyMemberIDs() error {
	store := j.selfReplacer()
	for slot := 1; store != nil && slot <= j.o.Cluster.Nodes(); slot++ {
		if id, err := store.MemberID(j.o.Cluster.Place(slot)); err == nil && id != j.expectedID(slot) {
			return violationf("node %d has replaced itself, although no fault destroyed its data", slot)
		}
	}
	return nil
}

// awaitReplacement waits until the node that i has damaged votes again, without a command. After a
// Wipe it must have another ID, since it has forgotten its votes. After a Rot it may also recover.
// Some replacements are interrupted by kills.
func (j *Injector) awaitReplacement(ctx context.Context, i *Injected, store driver.SelfReplacer, damage string) error {
	c, slot, began := j.o.Cluster, i.slot(), j.o.Now()
	oldID := j.expectedID(slot)
	defer func() { j.successorIDs[slot], _ = store.MemberID(c.Place(slot)) }()
	limit, cancel := context.WithTimeout(ctx, replaceTimeout)
	defer cancel()
	hasNewID := func() bool {
		id, err := store.MemberID(c.Place(slot))
		return err == nil && id != oldID
	}
	for next := began; !hasNewID() && wait.For(limit, memberIDPollInterval); {
		if j.o.Now() < next {
			continue
		}
		next = j.o.Now() + pollInterval
		if s, err := c.State(limit, slot); err != nil || !s.Ready || hasNewID() {
			continue
		}
		if i.Fault.Do == Wipe {
			return violationf("node %d serves under its old id after %s", slot, damage)
		}
		i.Note = "recovered"
		return nil
	}
	killed, err := j.interruptReplacement(limit, slot)
	if err != nil {
		return err
	}
	if err := c.Await(limit, "its replacement", c.AllVote); err != nil {
		if ctx.Err() != nil {
			return nil
		}
		return violationf("node %d does not vote again after %s: %v", slot, damage, err)
	}
	i.Replacement, i.Interrupted = j.o.Now()-began, len(killed) > 0
	i.Note = fmt.Sprintf("replaced itself in %.1f s", i.Replacement.Seconds())
	if i.Interrupted {
		i.Note += "; killed meanwhile: " + strings.Join(killed, " and ")
	}
	return nil
}

// interruptReplacement kills and restarts the new member at position slot, the leader, both or
// neither, with equal probability. It returns their descriptions.
func (j *Injector) interruptReplacement(ctx context.Context, slot int) (killed []string, err error) {
	c, choice := j.o.Cluster, j.randomBelow(4)
	if choice == 0 || !wait.For(ctx, time.Duration(j.randomBelow(int(interruptDelayMax)))) {
		return nil, nil
	}
	var slots []int
	if choice&1 != 0 {
		c.Kill(slot)
		slots, killed = append(slots, slot), append(killed, "the new member")
	}
	if choice&2 != 0 {
		if leader := j.findLeader(ctx); leader > 0 && j.tryClaim([]int{leader}) {
			defer func() {
				j.mu.Lock()
				defer j.mu.Unlock()
				delete(j.busy, leader)
			}()
			c.Kill(leader)
			slots, killed = append(slots, leader), append(killed, "the leader")
		}
	}
	return killed, j.startAll(slots)
}

// replaceAsOperator is for a store whose nodes do not replace themselves. The node that i has
// damaged must refuse its directory or be refused, or it may recover from a Rot. Unless it
// recovers, it is removed, and a member with a new ID is added at its position.
func (j *Injector) replaceAsOperator(ctx context.Context, i *Injected, damage string) error {
	c, slot := j.o.Cluster, i.slot()
	store := j.o.Driver.(driver.Replacer) // unsupportedReason has checked the type
	c.Expect(slot, true)
	ended, e, err := j.awaitExitOrReady(ctx, slot)
	switch {
	case ctx.Err() != nil:
		return nil
	case ended && !slices.Contains(store.Refusals(), e.Code):
		return violationf("node %d %s after %s", slot, e.Reason, damage)
	case ended:
		i.Note = "refused; replaced under a new id"
	case err != nil && i.Fault.Do == Wipe:
		i.Note = "not let in; replaced under a new id"
	case err != nil:
		return violationf("node %d neither serves nor refuses after %s: %v", slot, damage, err)
	case i.Fault.Do == Wipe:
		return violationf("node %d serves under its old id after %s", slot, damage)
	default:
		i.Note = "recovered"
		c.Expect(slot, false)
		return nil
	}
	c.Kill(slot)
	old := c.Place(slot)
	p, err := c.Renew(slot)
	if err != nil {
		return err
	}
	// The replacement continues even if the run is over, because the final checks need a complete
	// cluster.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), replaceTimeout)
	defer cancel()
	others := slices.Delete(c.Addresses(), slot-1, slot)
	if err := store.Leave(ctx, old.ID, others); err != nil {
		return violationf("the lost node can't be removed: %v", err)
	}
	if err := c.StartNode(slot); err != nil {
		return err
	}
	if err := store.Enter(ctx, p, others); err != nil {
		return violationf("no new node can replace the lost one: %v", err)
	}
	if err := c.Await(ctx, "the new node", c.AllVote); err != nil {
		return violationf("%v", err)
	}
	return nil
}
