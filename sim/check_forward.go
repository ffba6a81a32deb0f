package sim

import (
	"bytes"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/peering"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/internal/model"
)

// checkUnsent verifies that a call which its queue reports as unsent has not reached the leader. It
// forgets the call, so that checkArrival fails if it does so later.
func (c *forwardConn) checkUnsent(id uint64) {
	if h := c.requests[id]; h == nil || h.arrived {
		c.from.w.fail(forwardCheck, "n%d takes a request for unsent that has reached n%d", c.from, c.to)
	}
	delete(c.requests, id)
}

// checkArrival verifies that a call reaches the leader at most once, and not after it was refused.
func (c *forwardConn) checkArrival(call *peering.Call) bool {
	h := c.requests[call.ID]
	if h == nil || h.arrived {
		c.from.w.fail(forwardCheck, "n%d gets a request that n%d has sent before, or has taken for unsent",
			c.to, c.from)
		return false
	}
	h.arrived = true
	// This stays the reply if the leader's replica never gets the call.
	h.reply = cluster.Reply{ID: call.ID, Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded}
	return true
}

// checkReply verifies that a decoded reply is the one that the leader gave.
func (c *forwardConn) checkReply(got *cluster.Reply) {
	h := c.requests[got.ID]
	if h == nil {
		c.from.w.fail(forwardCheck, "n%d answers a request of n%d twice", c.to, c.from)
		return
	}
	delete(c.requests, got.ID)
	if want := &h.reply; got.Outcome != want.Outcome || got.Reason != want.Reason || got.Leader != want.Leader ||
		got.Index != want.Index || got.Result != want.Result || !isSameTxnResponse(got.Txn, want.Txn) {
		c.from.w.fail(forwardCheck, "n%d gets another reply than n%d has given: %s instead of %s",
			c.from, c.to, model.Text(got), model.Text(want))
	}
}

// isSameTxnResponse compares two responses. It does not distinguish empty from nil.
func isSameTxnResponse(a, b *kv.TxnResponse) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Succeeded == b.Succeeded && a.ReadsUnavailable == b.ReadsUnavailable && a.Revision == b.Revision &&
		slices.EqualFunc(a.Ops, b.Ops, func(x, y kv.OpResponse) bool {
			return x.Kind == y.Kind && x.Deleted == y.Deleted && isSameItems(x.Previous, y.Previous) &&
				isSameRangeResult(x.Range, y.Range) && isSameTxnResponse(x.Txn, y.Txn)
		})
}

func isSameRangeResult(a, b *kv.RangeResult) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Revision == b.Revision && a.Count == b.Count && a.More == b.More && isSameItems(a.Items, b.Items)
}

func isSameItems(a, b []kv.KeyValue) bool {
	return slices.EqualFunc(a, b, func(x, y kv.KeyValue) bool {
		return bytes.Equal(x.Key, y.Key) && bytes.Equal(x.Value, y.Value) && x.CreateRevision == y.CreateRevision &&
			x.ModRevision == y.ModRevision && x.Version == y.Version && x.Lease == y.Lease
	})
}
