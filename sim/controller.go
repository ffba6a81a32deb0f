package sim

import (
	"errors"
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/trace"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"
)

// controller is a client of etcd's API that uses it as Kubernetes does: it creates, updates and deletes objects by transactions that compare the mod
// revision, lists them in pages, compacts, and holds a lease. It has no session, asks any node, and never repeats a write.
//
// Each response is compared with what the committed log results in. Revisions are etcd's here: one above the store's.
type controller struct {
	w      *World
	number int
	random *plan.Stream

	calls    uint64    // that have ended
	call     *etcdCall // that a node serves; nil: none
	known    map[string]int64
	revision int64            // of the latest response
	page     *pb.RangeRequest // continues a list; nil: none was begun
	lease    int64            // that it was granted; 0: none
	refused  []string         // values that must never be written
}

// objects are the controllers' keys, in order. They sort after those that other clients list.
var objects = []string{"object/a", "object/b", "object/c"}

const objectsEnd = "object0"

// isRefusal reports whether a client of etcd may assume that its write has no effect. Some send it again after any UNAVAILABLE.
func isRefusal(err error) bool {
	return status.Code(err) == codes.Unavailable || slices.Contains([]error{rpctypes.ErrGRPCNotLeader, rpctypes.ErrGRPCRequestTooManyRequests, rpctypes.ErrGRPCNoSpace}, err)
}

func newController(w *World, number int) *controller {
	return &controller{w: w, number: number, random: plan.NewStream(w.plan.Seed, "controller", uint64(number)), known: map[string]int64{}}
}

// control is the task that begins a controller's next call.
func control(w *World, t *task) {
	if w.ended {
		return
	}
	c := t.it.(*controller)
	key := objects[c.random.Below(len(objects))]
	switch n := c.random.Below(25); {
	case c.page != nil:
		c.list(c.page)
	case n >= 20:
		c.useLease()
	case n < 3:
		c.list(&pb.RangeRequest{Key: []byte(objects[0]), RangeEnd: []byte(objectsEnd), Limit: int64(n)})
	case n < 5:
		c.verify(key)
	case n < 7:
		c.list(&pb.RangeRequest{Key: []byte(key)})
	case n == 7 && c.revision > 1:
		c.compact(c.random.Between(2, c.revision))
	default:
		c.write(key, n < 10)
	}
}

type etcdResponse interface {
	proto.Message
	GetHeader() *pb.ResponseHeader
}

// send calls any node. If the response arrives in time, it is in r, and check says what is wrong with it.
func (c *controller) send(method string, q proto.Message, r etcdResponse, check func(error) (wrong string)) {
	w, number, before := c.w, c.calls, c.newest()
	p := w.processes[c.random.Below(len(w.processes))]
	whileWaiting := func(after int64, do func()) {
		w.later(after, func(*World, *task) {
			if c.calls == number {
				do()
			}
		}, 0, 0, nil)
	}
	latency := c.random.Between(int64(w.plan.Network.LatencyMin), int64(w.plan.Network.LatencyMax)) + w.network.slow[p.number]
	returns := func(err error) {
		revision, text, wrong := r.GetHeader().GetRevision(), "", ""
		if err != nil {
			text = rpctypes.ErrorDesc(err)
		}
		w.emit(trace.Event{Kind: trace.Watch, Node: p.number, What: "etcd " + method, Text: text, Numbers: numbers{uint64(c.number), uint64(revision)}})
		unanswered := text == rpctypes.ErrTimeout.Error() // a write of unknown outcome; any other UNKNOWN is an error that was not translated
		switch code := status.Code(err); {
		case code == codes.Unknown && !unanswered, code == codes.InvalidArgument, errors.Is(err, rpctypes.ErrGRPCFutureRev):
			wrong = "a valid request fails: " + text
		case err == nil && (revision < before && !reportsEnd(r) || revision > c.newest()):
			wrong = fmt.Sprintf("the header has revision %d; the store was at %d before the call, and is at %d", revision, before, c.newest())
		default:
			c.revision = max(c.revision, revision)
			wrong = check(err)
		}
		if wrong != "" {
			w.fail("etcd", "%s of controller %d, by n%d: %s", method, c.number, p.number, wrong)
		}
		c.next()
	}
	whileWaiting(2*int64(w.plan.Clients.Attempt), c.next)
	whileWaiting(latency, func() {
		if !p.up || w.network.cut[0][p.number] > 0 {
			c.next()
			return
		}
		c.call = p.serveEtcd(method, q, r, func(err error) {
			if c.calls == number && w.network.cut[p.number][0] == 0 {
				whileWaiting(latency, func() { returns(err) })
			}
		})
	})
}

// next ends the call, and begins another one after a while.
func (c *controller) next() {
	c.hangUp()
	c.w.later(c.random.Between(0, 1)*c.random.Between(0, 3_000_000_000), control, 0, 0, c)
}

// hangUp ends the call and its handler. What that has proposed may still take effect.
func (c *controller) hangUp() {
	c.calls++
	if c.call != nil {
		c.call.stop()
		c.call = nil
	}
}

// write creates, updates or deletes an object if it is as the controller saw it last, and reads it otherwise.
func (c *controller) write(key string, deletes bool) {
	expected, value, get := c.known[key], fmt.Sprintf("o%d.%d", c.number, c.calls), &pb.RangeRequest{Key: []byte(key)}
	op := &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: get.Key, Value: []byte(value)}}}
	if deletes = deletes && expected != 0; deletes {
		op.Request = &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: &pb.DeleteRangeRequest{Key: get.Key}}
	}
	r := &pb.TxnResponse{}
	c.send("Txn", &pb.TxnRequest{
		Compare: unchanged(key, expected),
		Success: []*pb.RequestOp{op},
		Failure: reading(get),
	}, r, func(err error) string {
		switch {
		case isRefusal(err):
			c.refused = append(c.refused, value)
			return ""
		case err != nil:
			c.w.probe(probeEtcdUnknown)
			return ""
		case !r.Succeeded && c.object(key, c.revision).modified == expected:
			return fmt.Sprintf("the compare fails, and %s has the expected mod revision %d", key, expected)
		case !r.Succeeded:
			c.w.probe(probeEtcdConflict)
			c.refused = append(c.refused, value)
			return c.differs(get, r.Responses[0].GetResponseRange(), c.revision)
		}
		was, is := c.object(key, c.revision-1), c.object(key, c.revision)
		if was.modified != expected || deletes && is != (object{}) || !deletes && is.value != value {
			return fmt.Sprintf("it succeeds at revision %d for mod revision %d; by the log %s went from %+v to %+v there", c.revision, expected, key, was, is)
		}
		c.known[key] = is.modified
		return ""
	})
}

// verify reads an object only if it has changed, by a transaction that does not write.
func (c *controller) verify(key string) {
	expected, get, r := c.known[key], &pb.RangeRequest{Key: []byte(key)}, &pb.TxnResponse{}
	c.send("Txn", &pb.TxnRequest{Compare: unchanged(key, expected), Failure: reading(get)}, r, func(err error) string {
		switch is := c.object(key, c.revision); {
		case err != nil:
		case r.Succeeded != (is.modified == expected):
			return fmt.Sprintf("the compare with mod revision %d results in %t; by the log %s is %+v", expected, r.Succeeded, key, is)
		case !r.Succeeded:
			return c.differs(get, r.Responses[0].GetResponseRange(), c.revision)
		}
		return ""
	})
}

func unchanged(key string, modified int64) []*pb.Compare {
	return []*pb.Compare{{Key: []byte(key), Target: pb.Compare_MOD, TargetUnion: &pb.Compare_ModRevision{ModRevision: modified}}}
}

func reading(q *pb.RangeRequest) []*pb.RequestOp {
	return []*pb.RequestOp{{Request: &pb.RequestOp_RequestRange{RequestRange: q}}}
}

// list reads an object, or a page of them. The next page is read at the same revision.
func (c *controller) list(q *pb.RangeRequest) {
	r := &pb.RangeResponse{}
	c.send("Range", q, r, func(err error) string {
		c.page = nil
		if s := &c.w.checks.replay.settings; errors.Is(err, rpctypes.ErrGRPCCompacted) && (q.Revision == 0 || q.Revision > int64(s.floor)) {
			return fmt.Sprintf("revision %d (0: the newest) is reported as compacted, and the oldest is %d", q.Revision, s.floor+1)
		}
		if err != nil {
			return ""
		}
		revision := q.Revision
		if revision == 0 {
			revision = c.revision
		}
		wrong := c.differs(q, r, revision)
		if wrong == "" && r.More {
			c.page = &pb.RangeRequest{Key: append(slices.Clone(r.Kvs[len(r.Kvs)-1].Key), 0), RangeEnd: q.RangeEnd, Limit: q.Limit, Revision: revision}
		}
		return wrong
	})
}

// compact gives up what is older than a revision.
func (c *controller) compact(revision int64) {
	c.send("Compact", &pb.CompactionRequest{Revision: revision}, &pb.CompactionResponse{}, func(err error) string {
		if oldest := int64(c.w.checks.replay.settings.floor) + 1; err == nil && oldest < revision {
			return fmt.Sprintf("revision %d is to be the oldest, and by the log %d is", revision, oldest)
		}
		return ""
	})
}

// object is a key as etcd's clients see it; zero: it does not exist.
type object struct {
	key, value                 string
	created, modified, version int64
}

// newest is the revision of everything that is committed.
func (c *controller) newest() int64 { return int64(c.w.checks.replay.state().revision) + 1 }

// object is what a key is at a revision, by the log.
func (c *controller) object(key string, revision int64) object {
	if h := c.w.checks.replay.keys[key]; h != nil {
		for _, s := range slices.Backward(h.states) {
			switch {
			case int64(s.revision) >= revision:
			case s.exists:
				return object{key, string(s.item.Value), int64(s.item.CreateRevision) + 1, int64(s.item.ModRevision) + 1, int64(s.item.Version)}
			default:
				return object{}
			}
		}
	}
	return object{}
}

// differs says in which way a response is not what a range held at a revision; "" if it is. The controller then knows the range's mod revisions.
func (c *controller) differs(q *pb.RangeRequest, r *pb.RangeResponse, revision int64) string {
	var want, got []object
	for _, key := range objects {
		if key == string(q.Key) || key > string(q.Key) && key < string(q.RangeEnd) {
			o := c.object(key, revision)
			if c.known[key] = o.modified; o.modified != 0 {
				want = append(want, o)
			}
		}
	}
	count := int64(len(want))
	more := q.Limit > 0 && count > q.Limit
	if more {
		want = want[:q.Limit]
	}
	for _, v := range r.GetKvs() {
		got = append(got, object{string(v.Key), string(v.Value), v.CreateRevision, v.ModRevision, v.Version})
	}
	if !slices.Equal(got, want) || r.GetCount() != count || r.GetMore() != more {
		return fmt.Sprintf("at revision %d it reads %+v of %d (more: %t); by the log it is %+v of %d", revision, got, r.GetCount(), r.GetMore(), want, count)
	}
	return ""
}

// checkRefusals checks, at the end of a run, that no write took effect of which the controller heard that it has none.
func (c *controller) checkRefusals() {
	for _, value := range c.refused {
		if index, ok := c.w.checks.replay.wrote[value]; ok {
			c.w.fail("etcd", "the write of %s by controller %d was reported as refused, and took effect at index %d", value, c.number, index)
		}
	}
}
