package sim

import (
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/sim/plan"
)

var (
	probeCaughtUpUnderLoad = newProbe("caught up under load",
		"a follower caught up from a snapshot on a narrow link while the writes continued")
	probeOverloadRefused = newProbe("overload refused", "a quorum committed its share of twice the load that it can take")
)

const (
	// donePercentMin is the share of the capacity that must succeed under overload. The product's
	// goal is 80%; the margin allows for the few batches that a short run sees.
	donePercentMin = 70
	// unknownPercentMax is the share of the other puts whose outcome may be unknown.
	unknownPercentMax = 10
)

// loadChecker verifies that the cluster makes progress while the load of plan.Load continues. The
// other checks of progress run after the load has ended, so they miss what ends with it.
type loadChecker struct {
	w      *World
	holder *lockClient
	leader *process
	term   uint64
	began  int64

	// These count the outcomes of the puts in the steady state of an overload.
	done, refused, unknown int

	snapshots int    // the snapshots that the laggard has received under load
	committed uint64 // the commit index at the previous tick
	caughtUp  bool
}

func (c *loadChecker) start(w *World, holder *lockClient) {
	*c = loadChecker{w: w, holder: holder, leader: w.leader(), term: w.leader().role.Term, began: w.now}
	c.snapshots = -w.probeCounts[probeSnapshotReceived]
	c.checkTick()
}

// checkTick runs once a tick until the load ends.
func (c *loadChecker) checkTick() {
	w, l, load := c.w, c.leader, &c.w.plan.Load
	switch {
	case w.healed:
		return
	case w.leader() != l || l.role.Term != c.term:
		w.fail("load", "n%d has lost its leadership under steady load", l.number)
	case c.holder.lease != 0 && w.now >= c.holder.leasePolicy.LostAt():
		w.fail("overload", "a lease of %v is lost, because no keep-alive was answered in time", load.Lease)
	case load.LogBytes > 0 && l.store.Stats().LogBytes > int64(load.LogBytes):
		w.fail("bounds", "n%d has a log of %d bytes under load; up to %d", l.number, l.store.Stats().LogBytes, load.LogBytes)
	case load.Laggard != 0:
		c.checkCatchUp(w.process(uint64(load.Laggard)))
	case load.Capacity > 0 && w.now+int64(w.plan.Node.Tick) >= int64(w.plan.Safety):
		c.checkOverload()
	}
	w.afterFunc(int64(w.plan.Node.Tick), c.checkTick)
}

// checkCatchUp verifies that the laggard p needs one snapshot, and in time lags by at most a tick.
func (c *loadChecker) checkCatchUp(p *process) {
	w, most := c.w, c.w.plan.Load.CatchUp
	if !c.caughtUp && c.committed > 0 && p.up && p.node.Marks().Applied >= c.committed {
		c.caughtUp = true
		w.probe(probeCaughtUpUnderLoad)
	}
	c.committed = w.checks.commitIndex()
	if c.snapshots+w.probeCounts[probeSnapshotReceived] > 1 {
		w.fail("catch-up", "n%d has received a second snapshot, though its link can carry the load", p.number)
	} else if !c.caughtUp && w.now-c.began > int64(most) {
		w.fail("catch-up", "n%d still lags after %v, though its link can carry the load", p.number, most)
	}
}

// recordPut counts the outcome of a put, or verifies that it is done if the load fits.
func (c *loadChecker) recordPut(k *call, d *policy.Decision) {
	switch w := c.w; {
	case w.healed:
	case w.plan.Load.Capacity == 0 && d.Outcome != policy.Done:
		w.fail("load", "operation %d is %v (%v), though the quorum can carry the load", k.number, d.Outcome, d.Reason)
	case w.now < c.began+int64(plan.OverloadSettleTime):
	case d.Outcome == policy.Done:
		c.done++
	case d.Outcome == policy.Refused:
		c.refused++
	default:
		c.unknown++
	}
}

// checkOverload verifies, at the end of an overload, that a fair share of the puts has succeeded,
// and that nearly all others were refused. The steady state must have outlasted a put's timeout.
func (c *loadChecker) checkOverload() {
	w := c.w
	steady := w.now - c.began - int64(plan.OverloadSettleTime)
	switch fit := int(steady / 1e6 * int64(w.plan.Load.Capacity) / 1000); {
	case steady < int64(w.plan.Clients.Deadline):
	case 100*c.done < donePercentMin*fit:
		w.fail("overload", "%d puts have succeeded in %.1f s, though the quorum can carry %d", c.done, float64(steady)/1e9, fit)
	case 100*c.unknown > unknownPercentMax*(c.refused+c.unknown):
		w.fail("overload", "%d puts have an unknown outcome, and only %d were refused", c.unknown, c.refused)
	default:
		w.probe(probeOverloadRefused)
	}
}
