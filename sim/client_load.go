package sim

import (
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// loadClient sends the puts of plan.Load, which are part of the history, and renews its lease.
type loadClient struct {
	*client
	holder *lockClient // has the lease, so that checkNoEarlyExpiry covers it
	node   *process    // gets all requests
	puts   int
	check  loadChecker
}

const (
	// loadNumbers is the base of the operation numbers of the puts. It is above nudgeNumbers.
	loadNumbers = 2_000_000
	// loadKeys is how many keys the puts overwrite in turn.
	loadKeys = 4
)

func (w *World) addLoadClient() {
	if w.plan.Load.Every == 0 {
		return
	}
	c := &loadClient{client: newClient(w, w.addTraceClient("load client"))}
	c.reset(false, inFlightUnlimited)
	c.holder = newLockClient(w, len(w.lockClients)+1)
	w.lockClients, w.actors = append(w.lockClients, c.holder), append(w.actors, c)
}

func (c *loadClient) start() { c.w.atFunc(int64(c.w.plan.Load.At), c.beginLoad) }

func (c *loadClient) pendingWork() string {
	if c.unfinished > 0 {
		return "a put of the load still waits for an answer"
	}
	return ""
}

// beginLoad starts the load and its checks, as soon as a leader takes writes.
func (c *loadClient) beginLoad() {
	w, load := c.w, &c.w.plan.Load
	if w.healed {
		return
	}
	if !w.acceptsWrites() {
		w.afterFunc(int64(w.plan.Node.Tick), c.beginLoad)
		return
	}
	c.node = w.leader()
	for _, p := range w.processes {
		if load.AtFollower && p.up && p != w.leader() {
			c.node = p
			break
		}
	}
	c.check.start(w, c.holder)
	if load.Lease > 0 {
		c.keepLease()
	}
	c.sendBurst()
}

func (c *loadClient) sendBurst() {
	w := c.w
	if w.healed {
		return
	}
	for range w.plan.Load.Burst {
		c.puts++
		k := &call{load: &c.check, plan: &plan.Operation{
			Do: plan.Put, Key: fmt.Sprint("k", 1+c.puts%loadKeys), Number: loadNumbers + c.puts,
		}}
		k.once, k.op.Pinned, k.op.Node = true, true, int(c.node.number)-1
		c.begin(k)
	}
	w.afterFunc(int64(w.plan.Load.Every), c.sendBurst)
}

// keepLease gets or renews the lease, by the real client's rules.
func (c *loadClient) keepLease() {
	w, h := c.w, c.holder
	if w.healed {
		return
	}
	command := kv.Command{Kind: kv.KeepAlive, Lease: h.lease}
	if h.lease == 0 {
		command = kv.Command{Kind: kv.GrantLease, TTLMillis: uint64(w.plan.Load.Lease / 1_000_000)}
	}
	k := newWrite(&command, nil)
	k.op.Pinned, k.op.Node = true, int(c.node.number)-1
	k.done = func(d *policy.Decision, a *answer) {
		if d.Outcome == policy.Done {
			h.lease = a.result.Lease
			h.leasePolicy.Renewed(w.now, k.sent, int64(a.result.TTLMillis)*1_000_000)
		}
		w.atFunc(max(w.now+int64(w.plan.Node.Tick), h.leasePolicy.RenewAt()), c.keepLease)
	}
	h.call(k)
}
