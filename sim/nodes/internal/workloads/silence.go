package workloads

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/recipes"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/simnet"
)

const (
	silencePrefix = ownPrefix + "silence/"
	silenceLock   = silencePrefix + "lock"
	// silenceElections bounds the wait for answers after the healing, in election timeouts. It
	// allows for a reconnection, a retransmission and several elections.
	silenceElections = 12
)

// checkSilence sends requests during a brief fault that loses bytes between nodes and then resets
// their connections. After the healing no client sends a write, since that would repair a stall.
// Each request must get an answer. A write may fail, but if it takes effect, a watcher must see it
// in time, and so must the waiter for a lock that it releases.
func (c *Clients) checkSilence(r *rand.Rand) {
	const check = "silence"
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	kv, holder := c.open(wayHTTP, Admin), silenceLock+"/holder"
	defer kv.Close()
	var first history.Operation
	if !c.eventually(check, "no write succeeds", func(ctx context.Context) (err error) {
		first, err = kv.Do(ctx, put(holder, ""), 0)
		return err
	}) {
		return
	}

	var seen sync.Map // the keys that the watcher has seen change
	watchWay, watchNode := draw(r, watchWays...), 1+r.IntN(len(c.Nodes))
	watch, connections := c.openWatcher(watchWay, Admin)
	defer connections.Close()
	go func() {
		for pause(ctx, 100*time.Millisecond) {
			_ = watch(ctx, watchNode, watchPrefix(silencePrefix, first.Revision+1), func(changes []event, _ uint64) {
				for _, e := range changes {
					seen.Store(e.key, true)
				}
			})
		}
	}()
	// Most seeds have no waiter: while its lease exists, the leader appends an entry every second.
	var waits atomic.Bool
	if r.IntN(3) == 0 {
		g := c.openGo(Admin)
		defer g.Close()
		waits.Store(true)
		go func() {
			_, err := recipes.Lock(ctx, g.Client, silenceLock, recipes.Options{TTL: time.Hour})
			waits.Store(err != nil)
		}()
	}
	time.Sleep(time.Second) // the watcher and the waiter connect

	leader := c.awaitLeader(check)
	resignations := c.Status(leader).Resignations
	node, inbound := draw(r, leader, leader, leader, c.followerOf(r, leader)), r.IntN(3) > 0
	for _, l := range c.linksFrom(node) {
		if inbound {
			l = l.Back()
		}
		c.Network.Block(l, time.Time{})
	}
	c.Logf("silence: the connections of n%d lose their bytes; inbound: %v; n%d leads", node, inbound, leader)
	requests := []history.Operation{{Kind: history.Delete, Key: holder}, get(holder)}
	for i := range r.IntN(5) {
		requests = append(requests, put(fmt.Sprint(silencePrefix, i), strings.Repeat("s", draw(r, 1, simnet.LargeBytes))))
	}
	var open atomic.Int64
	sender := c.open(draw(r, wayHTTP, wayEtcd, wayGateway), Admin) // none of these repeats a write
	defer sender.Close()
	at := draw(r, leader, leader, 0)
	for _, o := range requests {
		c.operations.Add(1)
		open.Add(1)
		go func() {
			_, _ = sender.Do(ctx, o, at) // a refusal or an unknown outcome is an answer, too
			open.Add(-1)
		}()
	}
	time.Sleep(c.elections(1) / time.Duration(draw(r, 2, 4, 8)))
	c.Network.Unblock()
	c.Logf("silence: those connections are reset")

	// unnoticed lists the writes whose effect a client has not seen.
	unnoticed := func() (writes []history.Operation) {
		for _, o := range requests {
			_, watched := seen.Load(o.Key)
			if o.Writes() && (!watched || (o.Key == holder && waits.Load())) {
				writes = append(writes, o)
			}
		}
		return writes
	}
	bound := c.elections(silenceElections)
	for end := time.Now().Add(bound); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		// The first entry of the next leader would hide the stall.
		if c.Status(leader).Resignations > resignations {
			c.failf(check, "after a brief fault, node %d has committed nothing until it resigned", leader)
			return
		}
		if open.Load() == 0 && len(unnoticed()) == 0 {
			return
		}
	}
	if n := open.Load(); n > 0 {
		c.failf(check, "%v after a brief fault, %d of %d requests have no answer", bound, n, len(requests))
		return
	}
	writes, waited, end := unnoticed(), waits.Load(), time.Now()
	c.eventually(check, "no write and read succeed", func(ctx context.Context) error {
		// This write commits whatever has stalled in the leader's log.
		if _, err := kv.Do(ctx, put(silencePrefix+"last", ""), 0); err != nil {
			return err
		}
		for _, o := range writes {
			now, err := kv.Do(ctx, get(o.Key), 0)
			if err != nil {
				return err
			}
			if exists := now.KeyRevision != 0; exists == (o.Kind == history.Put) {
				c.failAt(end, check, fmt.Sprintf("%v after a brief fault, clients have not seen a write of %s that "+
					"takes effect (a watcher on %s at node %d; a waiter without its lock: %v)",
					bound, o.Key, watchWay, watchNode, waited))
				break
			}
		}
		return nil
	})
}
