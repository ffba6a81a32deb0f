package main

import (
	"bytes"
	"math"
	"math/rand/v2"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
)

const (
	// depthMax is how deep transactions are nested.
	depthMax = 3
	// watchesMax is how many watches are open at a time.
	watchesMax = 16
	// leaseSeconds is more than a run takes: when a lease ends by itself is not compared.
	leaseSeconds = 100_000
)

// requests makes requests. Few keys, values, leases and revisions occur, so that requests meet.
type requests struct {
	random              *rand.Rand
	revision, compacted int64 // etcd's
	watches             []int64
	starts              map[int64]int64 // the revisions of those
	named               int64           // the last id that was chosen here for a watch
	queue               []request       // what follows at once
	readsOnly           bool            // of the transaction that is being made
}

// request is a message, before which the events of watches may have to be compared.
type request struct {
	message proto.Message
	settles bool
}

func newRequests(seed, stream uint64) *requests {
	return &requests{random: rand.New(rand.NewPCG(seed, stream)), revision: 1, named: 1 << 40, starts: map[int64]int64{}, queue: regressions()}
}

// learn takes in an answer of etcd.
func (r *requests) learn(message proto.Message, a answer) {
	if a.refused {
		return
	}
	r.revision = max(r.revision, a.response.GetHeader().GetRevision())
	switch q := message.(type) {
	case *pb.CompactionRequest:
		r.compacted = q.Revision
	case *pb.WatchRequest:
		id, create := a.response.(*pb.WatchResponse).WatchId, q.GetCreateRequest()
		switch start := create.GetStartRevision(); {
		case create == nil:
			r.watches = slices.DeleteFunc(r.watches, func(open int64) bool { return open == id })
			delete(r.starts, id)
		case start == 0 || start >= r.compacted:
			r.watches, r.starts[id] = append(r.watches, id), start
			if start == math.MaxInt64 { // there is no progress while it is open
				r.queue = append(r.queue, request{cancelRequest(id), true})
			}
		}
	}
}

// allStarted says that there are watches, and none waits for a future revision.
func (r *requests) allStarted() bool {
	return len(r.watches) > 0 && !slices.ContainsFunc(r.watches, func(id int64) bool { return r.starts[id] > r.revision })
}

func (r *requests) request() request {
	if len(r.queue) == 0 && r.one(3000) {
		r.queue = largeRevision(300_000 + r.random.IntN(1_200_000))
	}
	if len(r.queue) > 0 {
		q := r.queue[0]
		r.queue = r.queue[1:]
		return q
	}
	switch n := r.random.IntN(1000); {
	case n < 5: // etcd remembers hashes of revisions that were compacted to
		return request{message: &pb.HashKVRequest{Revision: pick(r, 0, max(r.someRevision(), r.compacted+1))}}
	case n < 60:
		q := r.rangeRequest()
		if q.Limit = max(q.Limit, 0); q.SortOrder == pb.RangeRequest_NONE {
			q.SortTarget = pb.RangeRequest_KEY // etcd would sort each message by itself, and continue after the wrong key
		}
		return request{message: streamed{q}}
	case n < 280:
		return request{message: r.rangeRequest()}
	case n < 530:
		q := r.put()
		if r.one(8) {
			q.Key = []byte(pick(r, onlyDeleted...))
		}
		return request{message: q}
	case n < 620:
		return request{message: r.deleteRange()}
	case n < 880:
		r.readsOnly = r.one(4)
		return request{message: r.txn(1)}
	case n < 885:
		return r.compaction()
	case n < 915:
		return r.watch()
	default:
		return request{message: r.leaseRequest()}
	}
}

func (r *requests) one(in int) bool { return r.random.IntN(in) == 0 }

func pick[T any](r *requests, of ...T) T { return of[r.random.IntN(len(of))] }

func (r *requests) key() []byte {
	if r.one(200) {
		return nil
	}
	return []byte(pick(r, "a", "a/1", "a/2", "a/3", "a0", "b", "b\x00", "b/1", "b/2", "c", "c\xff", "\xff\xff", "\x00", "d"))
}

// onlyDeleted are keys that transactions delete, and do not put.
var onlyDeleted = []string{"e", "e/1"}

// end is that of a range: none, a prefix, all keys from the first on, or any other.
func (r *requests) end() []byte {
	return []byte(pick(r, "", "", "", "a0", "b", "b0", "c", "\x00", "\x00", "\xff", "d", "a/3"))
}

func (r *requests) value() []byte {
	return []byte(pick(r, "", "1", "2", "3", "long long long value", "\x00\xff"))
}

func (r *requests) leaseID() int64 {
	if r.one(100) {
		return math.MaxInt64 // negative ones, which etcd takes, Lockstep does not have
	}
	return int64(r.random.IntN(8))
}

// someRevision is mostly one that can be read.
func (r *requests) someRevision() int64 {
	switch r.random.IntN(20) {
	case 0:
		return pick(r, int64(-1), 0, 1, 2, math.MaxInt64, math.MinInt64)
	case 1:
		return r.revision + 1 + r.random.Int64N(3)
	case 2:
		return r.compacted + r.random.Int64N(3) - 1
	}
	return max(r.revision-r.random.Int64N(40), r.compacted)
}

func (r *requests) rangeRequest() *pb.RangeRequest {
	q := &pb.RangeRequest{Key: r.key(), RangeEnd: r.end(), Serializable: r.one(4), KeysOnly: r.one(8), CountOnly: r.one(10)}
	if r.one(3) {
		q.Revision = r.someRevision()
	}
	if r.one(3) {
		q.Limit = r.random.Int64N(6) - 1
	}
	if r.one(3) {
		q.SortOrder, q.SortTarget = pb.RangeRequest_SortOrder(r.random.IntN(3)), pb.RangeRequest_SortTarget(r.random.IntN(5))
		if r.one(50) {
			q.SortTarget = pick(r, pb.RangeRequest_SortTarget(9), -1)
		}
		if r.one(50) {
			q.SortOrder = pick(r, pb.RangeRequest_SortOrder(9), -1)
		}
	}
	for _, bound := range []*int64{&q.MinModRevision, &q.MaxModRevision, &q.MinCreateRevision, &q.MaxCreateRevision} {
		if r.one(12) {
			*bound = r.someRevision()
		}
	}
	return q
}

func (r *requests) put() *pb.PutRequest {
	q := &pb.PutRequest{Key: r.key(), Value: r.value(), PrevKv: r.one(3)}
	if r.one(4) {
		q.Lease = r.leaseID()
	}
	if q.IgnoreValue = r.one(12); q.IgnoreValue && !r.one(8) {
		q.Value = nil
	}
	if q.IgnoreLease = r.one(12); q.IgnoreLease && !r.one(8) {
		q.Lease = 0
	}
	return q
}

func (r *requests) deleteRange() *pb.DeleteRangeRequest {
	q := &pb.DeleteRangeRequest{Key: r.key(), PrevKv: r.one(2)}
	if r.one(3) { // more often, and few keys would exist
		q.RangeEnd = r.end()
	}
	return q
}

func (r *requests) txn(depth int) *pb.TxnRequest {
	q := &pb.TxnRequest{}
	for range r.random.IntN(3) {
		q.Compare = append(q.Compare, r.compare())
	}
	q.Success, q.Failure = r.branch(depth), r.branch(depth)
	if r.one(300) { // one more than is allowed, or just as many
		for range 128 - len(q.Success) + r.random.IntN(2) {
			q.Success = append(q.Success, &pb.RequestOp{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: []byte("a")}}})
		}
	}
	return q
}

func (r *requests) branch(depth int) []*pb.RequestOp {
	var ops []*pb.RequestOp
	for range r.random.IntN(4) {
		op := &pb.RequestOp{}
		switch n := r.random.IntN(100); {
		case n < 35 || r.readsOnly && n < 85:
			op.Request = &pb.RequestOp_RequestRange{RequestRange: r.rangeRequest()}
		case n < 70:
			q := r.put()
			if q.IgnoreValue {
				q.Lease = 0 // if neither the key nor the lease exists, etcd reports the lease, and Lockstep the key
			}
			op.Request = &pb.RequestOp_RequestPut{RequestPut: q}
		case n < 85:
			// Lockstep refuses each transaction that deletes a key and puts it. etcd overlooks some: in ranges without an end, and in two transactions
			// within one. So these are not sent.
			q := r.deleteRange()
			if len(q.RangeEnd) > 0 && bytes.Compare(q.Key, q.RangeEnd) >= 0 {
				q.RangeEnd = nil
			}
			if depth > 1 {
				q.Key, q.RangeEnd = []byte(pick(r, onlyDeleted...)), nil
			}
			op.Request = &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: q}
		case depth < depthMax:
			op.Request = &pb.RequestOp_RequestTxn{RequestTxn: r.txn(depth + 1)}
		default:
			continue
		}
		ops = append(ops, op)
	}
	return ops
}

func (r *requests) compare() *pb.Compare {
	c := &pb.Compare{Key: r.key(), Result: pb.Compare_CompareResult(r.random.IntN(4)), Target: pb.Compare_CompareTarget(r.random.IntN(5))}
	if r.one(4) {
		c.RangeEnd = r.end()
	}
	switch c.Target {
	case pb.Compare_VERSION:
		c.TargetUnion = &pb.Compare_Version{Version: r.random.Int64N(5) - 1}
	case pb.Compare_CREATE:
		c.TargetUnion = &pb.Compare_CreateRevision{CreateRevision: pick(r, 0, 0, r.someRevision())}
	case pb.Compare_MOD:
		c.TargetUnion = &pb.Compare_ModRevision{ModRevision: pick(r, 0, r.someRevision())}
	case pb.Compare_VALUE:
		c.TargetUnion = &pb.Compare_Value{Value: r.value()}
	case pb.Compare_LEASE:
		c.TargetUnion = &pb.Compare_Lease{Lease: r.leaseID()}
	}
	return c
}

// compaction comes when all watches have their events: how far they are would decide otherwise which of them it ends.
func (r *requests) compaction() request {
	q := &pb.CompactionRequest{Revision: max(r.someRevision(), 2), Physical: r.one(2)}
	return request{message: q, settles: true}
}

// watch creates a watch or cancels one, once it has its events.
func (r *requests) watch() request {
	if len(r.watches) >= watchesMax || len(r.watches) > 0 && r.one(4) {
		return request{cancelRequest(pick(r, r.watches...)), true} // what has not come by then never does
	}
	q := &pb.WatchCreateRequest{Key: r.key(), RangeEnd: r.end(), PrevKv: r.one(2), Fragment: r.one(3), ProgressNotify: r.one(8)}
	if r.one(2) {
		q.StartRevision = pick(r, r.someRevision(), r.someRevision(), r.compacted)
	}
	if r.one(6) { // a new one, or one that is taken; etcd keeps those of watches that a compaction has ended
		r.named++
		q.WatchId = pick(r, append(slices.Clone(r.watches), r.named)...)
	}
	for r.one(4) {
		q.Filters = append(q.Filters, pb.WatchCreateRequest_FilterType(r.random.IntN(3)))
	}
	return request{message: createRequest(q)}
}

func createRequest(q *pb.WatchCreateRequest) *pb.WatchRequest {
	return &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: q}}
}

func cancelRequest(id int64) *pb.WatchRequest {
	return &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CancelRequest{CancelRequest: &pb.WatchCancelRequest{WatchId: id}}}
}

func (r *requests) leaseRequest() proto.Message {
	id := r.leaseID()
	switch r.random.IntN(6) {
	case 0, 1:
		if id == 0 {
			id = 1 // for 0 the server chooses
		}
		if r.one(6) { // a short one is ended before it ends by itself
			r.queue = append(r.queue, request{message: &pb.LeaseRevokeRequest{ID: id}})
			return &pb.LeaseGrantRequest{ID: id, TTL: pick(r, int64(-1), 0, 1, 2, 10, 9_000_000_001, math.MaxInt64)}
		}
		return &pb.LeaseGrantRequest{ID: id, TTL: leaseSeconds + r.random.Int64N(10)}
	case 2:
		return &pb.LeaseRevokeRequest{ID: id}
	case 3:
		return &pb.LeaseKeepAliveRequest{ID: id}
	case 4:
		return &pb.LeaseTimeToLiveRequest{ID: id, Keys: r.one(2)}
	}
	return &pb.LeaseLeasesRequest{}
}
