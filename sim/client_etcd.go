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

// controller is a client that uses etcd's API as Kubernetes does. It creates, updates and deletes
// objects by transactions that compare the mod revision, lists them in pages, compacts, and holds a
// lease. It has no session, calls a random node, and never retries a write.
//
// Each response is compared with the reference model. A controller's revisions are etcd's, which
// are one above the store's.
type controller struct {
	w      *World
	number int
	random *plan.Stream

	calls uint64    // the number of finished calls
	call  *etcdCall // the call that a node is serving, or nil
	// known holds the last mod revision seen of each key.
	known    map[string]int64
	revision int64            // the highest revision in any response
	page     *pb.RangeRequest // the request for the next page of a list, or nil
	lease    int64            // the controller's lease, or 0
	refused  []string         // the values of refused writes, which must never take effect
}

// objectKeys are the controllers' keys, in order. They sort after the keys that other clients list.
var objectKeys = []string{"object/a", "object/b", "object/c"}

const objectKeysEnd = "object0"

func (w *World) addEtcdClients() {
	for i := 1; i <= w.plan.Clients.Controllers; i++ {
		w.actors = append(w.actors, newController(w, i))
	}
}

func (c *controller) start() { c.scheduleNextCall() }
func (c *controller) reseed(seed uint64) {
	c.random = plan.NewStream(seed, "controller", uint64(c.number))
}
func (c *controller) pendingWork() string { return "" }

func (c *controller) finish() {
	c.endCall()
	c.checkRefusals()
}

func newController(w *World, number int) *controller {
	return &controller{
		w: w, number: number, random: plan.NewStream(w.plan.Seed, "controller", uint64(number)),
		known: map[string]int64{},
	}
}

// onControllerCall starts a controller's next call.
func onControllerCall(w *World, ev *event) {
	if w.healed {
		return
	}
	c := ev.arg.(*controller)
	key := objectKeys[c.random.Below(len(objectKeys))]
	switch n := c.random.Below(25); {
	case c.page != nil:
		c.list(c.page)
	case n >= 20:
		c.useLease()
	case n < 3:
		c.list(&pb.RangeRequest{Key: []byte(objectKeys[0]), RangeEnd: []byte(objectKeysEnd), Limit: int64(n)})
	case n < 5:
		c.readIfChanged(key)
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

// send sends request q of the named etcd method to a random node. If the response arrives in time,
// it is stored in r, and the function check is called with the call's error; check returns a
// description of a violation, or "". In any case the controller's next call is then scheduled.
func (c *controller) send(method string, q proto.Message, r etcdResponse, check func(error) (wrong string)) {
	w, number, before := c.w, c.calls, c.committedRevision()
	p := w.processes[c.random.Below(len(w.processes))]
	whileWaiting := func(after int64, do func()) {
		w.after(after, func(*World, *event) {
			if c.calls == number {
				do()
			}
		}, 0, 0, nil)
	}
	latency := p.clientLatency(c.random)
	handleResult := func(err error) {
		revision, text, wrong := r.GetHeader().GetRevision(), "", ""
		if err != nil {
			text = rpctypes.ErrorDesc(err)
		}
		w.emit(trace.Event{
			Kind: trace.Watch, Node: p.number, What: "etcd " + method, Text: text,
			Numbers: numbers{uint64(c.number), uint64(revision)},
		})
		// A timeout error is legitimate: it reports a write with an unknown outcome. Any other
		// error with gRPC's code UNKNOWN is one that the server failed to translate.
		unanswered := text == rpctypes.ErrTimeout.Error()
		switch code := status.Code(err); {
		case code == codes.Unknown && !unanswered, code == codes.InvalidArgument,
			errors.Is(err, rpctypes.ErrGRPCFutureRev):
			wrong = "a valid request fails: " + text
		case err == nil && (revision < before && !isExpiredKeepAlive(r) || revision > c.committedRevision()):
			wrong = fmt.Sprintf("the header has revision %d; the store was at %d before the call, and is at %d",
				revision, before, c.committedRevision())
		default:
			c.revision = max(c.revision, revision)
			wrong = check(err)
		}
		if wrong != "" {
			w.fail("etcd", "%s of controller %d, by n%d: %s", method, c.number, p.number, wrong)
		}
		c.scheduleNextCall()
	}
	whileWaiting(2*int64(w.plan.Clients.Attempt), c.scheduleNextCall)
	whileWaiting(latency, func() {
		if !p.up || w.network.cut[0][p.number] > 0 {
			c.scheduleNextCall()
			return
		}
		c.call = p.serveEtcd(method, q, r, func(err error) {
			if c.calls == number && w.network.cut[p.number][0] == 0 {
				whileWaiting(latency, func() { handleResult(err) })
			}
		})
	})
}

// scheduleNextCall ends the current call and schedules the next one.
func (c *controller) scheduleNextCall() {
	c.endCall()
	c.w.after(c.random.Between(0, 1)*c.random.Between(0, 3_000_000_000), onControllerCall, 0, 0, c)
}

// endCall ends the controller's current call, and stops the server-side handler that serves it. A
// command that the handler has proposed may still take effect.
func (c *controller) endCall() {
	c.calls++
	if c.call != nil {
		c.call.stop()
		c.call = nil
	}
}

// write changes a key if it is unchanged since the controller last saw it, and reads the key
// otherwise. The change is a delete if deletes is set and the key existed then, and otherwise a
// put.
func (c *controller) write(key string, deletes bool) {
	expected, value, get := c.known[key], fmt.Sprintf("o%d.%d", c.number, c.calls), &pb.RangeRequest{Key: []byte(key)}
	op := &pb.RequestOp{
		Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: get.Key, Value: []byte(value)}},
	}
	if deletes = deletes && expected != 0; deletes {
		op.Request = &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: &pb.DeleteRangeRequest{Key: get.Key}}
	}
	r := &pb.TxnResponse{}
	c.send("Txn", &pb.TxnRequest{
		Compare: compareModRevision(key, expected),
		Success: []*pb.RequestOp{op},
		Failure: rangeOps(get),
	}, r, func(err error) string {
		switch {
		case isRefusal(err):
			c.refused = append(c.refused, value)
			return ""
		case err != nil:
			c.w.probe(probeEtcdUnknown)
			return ""
		case !r.Succeeded && c.objectAt(key, c.revision).modified == expected:
			return fmt.Sprintf("the compare fails, and %s has the expected mod revision %d", key, expected)
		case !r.Succeeded:
			c.w.probe(probeEtcdConflict)
			c.refused = append(c.refused, value)
			return c.checkRange(get, r.Responses[0].GetResponseRange(), c.revision)
		}
		was, is := c.objectAt(key, c.revision-1), c.objectAt(key, c.revision)
		if was.modified != expected || deletes && is != (etcdObject{}) || !deletes && is.value != value {
			return fmt.Sprintf(
				"it succeeds at revision %d for mod revision %d; by the log %s went from %+v to %+v there",
				c.revision, expected, key, was, is)
		}
		c.known[key] = is.modified
		return ""
	})
}

// readIfChanged reads an object only if it has changed, by a read-only transaction.
func (c *controller) readIfChanged(key string) {
	expected, get, r := c.known[key], &pb.RangeRequest{Key: []byte(key)}, &pb.TxnResponse{}
	c.send("Txn", &pb.TxnRequest{Compare: compareModRevision(key, expected), Failure: rangeOps(get)}, r,
		func(err error) string {
			switch is := c.objectAt(key, c.revision); {
			case err != nil:
			case r.Succeeded != (is.modified == expected):
				return fmt.Sprintf("the compare with mod revision %d results in %t; by the log %s is %+v",
					expected, r.Succeeded, key, is)
			case !r.Succeeded:
				return c.checkRange(get, r.Responses[0].GetResponseRange(), c.revision)
			}
			return ""
		})
}

func compareModRevision(key string, modified int64) []*pb.Compare {
	return []*pb.Compare{
		{Key: []byte(key), Target: pb.Compare_MOD, TargetUnion: &pb.Compare_ModRevision{ModRevision: modified}},
	}
}

func rangeOps(q *pb.RangeRequest) []*pb.RequestOp {
	return []*pb.RequestOp{{Request: &pb.RequestOp_RequestRange{RequestRange: q}}}
}

// list reads one key or one page of keys through etcd's API, and compares the response with the
// reference model. If more keys remain, it stores in c.page the request for the next page at the
// same revision.
func (c *controller) list(q *pb.RangeRequest) {
	r := &pb.RangeResponse{}
	c.send("Range", q, r, func(err error) string {
		c.page = nil
		if s := &c.w.checks.model.Settings; errors.Is(err, rpctypes.ErrGRPCCompacted) &&
			(q.Revision == 0 || q.Revision > int64(s.Floor)) {
			return fmt.Sprintf("revision %d (0: the newest) is reported as compacted, and the oldest is %d",
				q.Revision, s.Floor+1)
		}
		if err != nil {
			return ""
		}
		revision := q.Revision
		if revision == 0 {
			revision = c.revision
		}
		wrong := c.checkRange(q, r, revision)
		if wrong == "" && r.More {
			c.page = &pb.RangeRequest{
				Key: append(slices.Clone(r.Kvs[len(r.Kvs)-1].Key), 0), RangeEnd: q.RangeEnd, Limit: q.Limit,
				Revision: revision,
			}
		}
		return wrong
	})
}

// compact asks the cluster to discard the MVCC history before a revision, and verifies that a
// successful call has done so.
func (c *controller) compact(revision int64) {
	c.send("Compact", &pb.CompactionRequest{Revision: revision}, &pb.CompactionResponse{}, func(err error) string {
		if oldest := int64(c.w.checks.model.Settings.Floor) + 1; err == nil && oldest < revision {
			return fmt.Sprintf("revision %d is to be the oldest, and by the log %d is", revision, oldest)
		}
		return ""
	})
}
