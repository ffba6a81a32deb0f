package sim

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// loadClient sends the puts of plan.Load, which are part of the history; see check_load.go.
type loadClient struct {
	*client
	holder *lockClient  // renews the lease; its field pinned is the node that gets all requests
	role   cluster.Role // of the leader when the load began
	began  int64

	outcomes  map[policy.Outcome]int // of the puts in the steady state of an overload
	snapshots int                    // that nodes had received when the load began
	committed uint64                 // the commit index at the previous tick
	caughtUp  bool
}

// loadNumbers is the base of the operation numbers of the puts. It is above nudgeNumbers.
const loadNumbers = 2_000_000

func (w *World) addLoadClient() {
	if w.plan.Load.Every == 0 {
		return
	}
	c := &loadClient{client: newClient(w, w.addTraceClient("load client")), outcomes: map[policy.Outcome]int{}}
	c.reset(false, inFlightUnlimited)
	c.holder = newLockClient(w, len(w.lockClients)+1)
	w.lockClients, w.actors = append(w.lockClients, c.holder), append(w.actors, c)
}

// start begins the load and its checks, as soon as it is due and a leader takes writes.
func (c *loadClient) start() {
	w, h, load := c.w, c.holder, &c.w.plan.Load
	if w.now < int64(load.At) || !w.acceptsWrites() {
		w.atFunc(max(int64(load.At), w.now+int64(w.plan.Node.Tick)), c.start)
		return
	}
	h.pinned, c.role, c.began, c.snapshots = w.leader(), w.leader().role, w.now, w.probeCounts[probeSnapshotReceived]
	if i := slices.IndexFunc(w.processes, func(p *process) bool { return p.up && p != h.pinned }); load.AtFollower {
		h.pinned = w.processes[max(0, i)]
	}
	if load.Lease > 0 {
		h.grantLease(int64(load.Lease / 1_000_000))
	}
	c.sendBurst()
	c.checkTick()
}

func (c *loadClient) sendBurst() {
	if c.w.healed {
		return
	}
	for range c.w.plan.Load.Burst {
		o := &plan.Operation{Do: plan.Put, Key: fmt.Sprint("k", 1+c.begun%4), Number: loadNumbers + c.begun}
		op := policy.Operation{Pinned: true, Node: int(c.holder.pinned.number) - 1}
		c.begin(&call{plan: o, load: c, rpc: rpc{once: true, op: op}})
	}
	c.w.afterFunc(int64(c.w.plan.Load.Every), c.sendBurst)
}
