package sim

import (
	"fmt"

	"github.com/lockstepdb/lockstep/sim/internal/etcdmodel"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// A slow read covers up to slowReadKeys keys from slowReadPrefix on.
const (
	slowReadPrefix = etcdPrefix + "list/"
	slowReadEnd    = etcdPrefix + "list0"
	slowReadKeys   = 10
)

// readSlowly writes some keys, and reads them in one call. Between its parts the controller changes
// keys and compacts the newest revision, which independent clients would do too rarely.
func (c *controller) readSlowly() {
	q := &pb.RangeRequest{Key: []byte(slowReadPrefix), RangeEnd: []byte(slowReadEnd), KeysOnly: c.draw.OneIn(4)}
	if c.draw.OneIn(2) {
		q.Limit = c.random.Between(1, slowReadKeys)
	}
	k, request := &etcdCall{method: "RangeStream"}, any(etcdmodel.StreamedRange{RangeRequest: q})
	if c.draw.OneIn(3) {
		k.method, request = "Range", q
		q.SortOrder = pb.RangeRequest_SortOrder(c.random.Below(3))
	}
	k.betweenParts = func(resume func()) {
		c.changeKeys(k.server.p, c.random.Below(2), func() {
			c.callAt(k.server.p, "Compact", &pb.CompactionRequest{Revision: c.history.Revision()}, resume)
		})
	}
	c.changeKeys(c.anyProcess(), slowReadKeys/2, func() {
		if !c.w.healed {
			c.sendCall(k, request, nil)
		}
	})
}

// changeKeys makes a number of writes to the keys of slow reads, and then calls done.
func (c *controller) changeKeys(p *process, writes int, done func()) {
	key := fmt.Append(nil, slowReadPrefix, c.random.Below(slowReadKeys))
	next := func() { c.changeKeys(p, writes-1, done) }
	switch {
	case writes == 0:
		done()
	case c.draw.OneIn(3):
		c.callAt(p, "DeleteRange", &pb.DeleteRangeRequest{Key: key}, next)
	default:
		c.callAt(p, "Put", &pb.PutRequest{Key: key, Value: c.draw.Value()}, next)
	}
}

// callAt sends a unary call to a node unless the faults are over, and calls done after it.
func (c *controller) callAt(p *process, method string, q any, done func()) {
	if c.w.healed {
		done()
		return
	}
	var response any
	receive := func(r any) { response = r }
	check := func(k *etcdCall, err error) string { return k.Check(q, response, err) }
	c.sendChecked(p, &etcdCall{method: method, requests: []any{q}}, q, receive, check, done)
}

// awaitReader suspends the handler after a part of its response, until the client wants the next.
func (k *etcdCall) awaitReader() {
	if k.betweenParts == nil {
		return
	}
	resumed := false
	k.betweenParts(func() {
		resumed = true
		k.wake(0)
	})
	k.server.Await(func() bool { return resumed || k.ctx.Err() != nil })
}
