package main

import (
	"bytes"
	"math"
	"math/rand/v2"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	electionpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	"google.golang.org/protobuf/proto"
)

const (
	// depthMax limits the nesting of transactions.
	depthMax = 3
	// watchesMax limits the number of open watches.
	watchesMax = 16
	// leaseSeconds is a TTL longer than any run, because the time at which a lease expires is not
	// compared.
	leaseSeconds = 100_000
)

// generator generates random requests. It uses few distinct keys, values, leases and revisions, so
// that requests interact.
type generator struct {
	random              *rand.Rand
	revision, compacted int64 // as reported by etcd
	// watches holds the IDs of the open watches.
	watches     []int64
	starts      map[int64]int64       // start revision, by watch ID
	lastWatchID int64                 // the last watch ID that the client chose
	queue       []request             // requests to send before the next random one
	readsOnly   bool                  // the transaction being generated has only reads
	leader      *electionpb.LeaderKey // of the last successful Campaign
}

// request is a generated message. If compareEventsFirst is set, the pending watch events must be
// compared before it is sent.
type request struct {
	message            proto.Message
	compareEventsFirst bool
}

func newGenerator(seed, stream uint64) *generator {
	return &generator{
		random: rand.New(rand.NewPCG(seed, stream)), revision: 1, lastWatchID: 1 << 40, starts: map[int64]int64{},
		queue: append(regressions(), lockRegressions()...),
	}
}

// observe updates the generator's view of the store from a reply of etcd.
func (r *generator) observe(message proto.Message, a reply) {
	if a.refused {
		return
	}
	r.revision = max(r.revision, a.response.GetHeader().GetRevision())
	if won, ok := a.response.(*electionpb.CampaignResponse); ok {
		r.leader = won.Leader
	}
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
			// A watch that starts at a revision that is never reached is canceled at once, because
			// it would block progress notifications.
			if start == math.MaxInt64 {
				r.queue = append(r.queue, request{cancelRequest(id), true})
			}
		}
	}
}

// allStarted reports whether at least one watch is open and none starts at a future revision.
func (r *generator) allStarted() bool {
	return len(r.watches) > 0 && !slices.ContainsFunc(r.watches, func(id int64) bool {
		return r.starts[id] > r.revision
	})
}

func (r *generator) request() request {
	if len(r.queue) == 0 && r.oneIn(3000) {
		r.queue = largeRevision(300_000 + r.random.IntN(1_200_000))
	}
	if len(r.queue) > 0 {
		q := r.queue[0]
		r.queue = r.queue[1:]
		return q
	}
	switch n := r.random.IntN(1000); {
	case n < 5: // avoid compacted revisions, whose hashes etcd caches
		return request{message: &pb.HashKVRequest{Revision: pick(r, 0, max(r.someRevision(), r.compacted+1))}}
	case n < 60:
		q := r.rangeRequest()
		if q.Limit = max(q.Limit, 0); q.SortOrder == pb.RangeRequest_NONE {
			// Without a sort order, sort only by key. With another sort target etcd sorts each
			// message of a RangeStream separately, and resumes after the wrong key.
			q.SortTarget = pb.RangeRequest_KEY
		}
		return request{message: streamedRange{q}}
	case n < 280:
		return request{message: r.rangeRequest()}
	case n < 530:
		q := r.put()
		if r.oneIn(8) {
			q.Key = []byte(pick(r, onlyDeleted...))
		}
		return request{message: q}
	case n < 620:
		return request{message: r.deleteRange()}
	case n < 650:
		return request{message: r.lockRequest()}
	case n < 880:
		r.readsOnly = r.oneIn(4)
		return request{message: r.txn(1)}
	case n < 885:
		return r.compaction()
	case n < 915:
		return r.watch()
	default:
		return request{message: r.leaseRequest()}
	}
}

func (r *generator) oneIn(in int) bool { return r.random.IntN(in) == 0 }

func pick[T any](r *generator, of ...T) T { return of[r.random.IntN(len(of))] }

func (r *generator) key() []byte {
	if r.oneIn(200) {
		return nil
	}
	return []byte(pick(r, "a", "a/1", "a/2", "a/3", "a0", "b", "b\x00", "b/1", "b/2", "c", "c\xff",
		"\xff\xff", "\x00", "d"))
}

// onlyDeleted are keys that transactions may delete, but never put, so that such a delete cannot
// conflict with a put in the same transaction.
var onlyDeleted = []string{"e", "e/1"}

// rangeEnd returns a random end of a range: none, a prefix's end, the end of the key space, or
// another key.
func (r *generator) rangeEnd() []byte {
	return []byte(pick(r, "", "", "", "a0", "b", "b0", "c", "\x00", "\x00", "\xff", "d", "a/3"))
}

func (r *generator) value() []byte {
	return []byte(pick(r, "", "1", "2", "3", "long long long value", "\x00\xff"))
}

func (r *generator) leaseID() int64 {
	if r.oneIn(100) {
		return math.MaxInt64 // never negative: etcd accepts such IDs, and Lockstep does not
	}
	return int64(r.random.IntN(8))
}

// someRevision returns a random revision, usually between the compacted and the current one.
func (r *generator) someRevision() int64 {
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

func (r *generator) rangeRequest() *pb.RangeRequest {
	q := &pb.RangeRequest{
		Key: r.key(), RangeEnd: r.rangeEnd(), Serializable: r.oneIn(4), KeysOnly: r.oneIn(8), CountOnly: r.oneIn(10),
	}
	if r.oneIn(3) {
		q.Revision = r.someRevision()
	}
	if r.oneIn(3) {
		q.Limit = r.random.Int64N(6) - 1
	}
	if r.oneIn(3) {
		q.SortOrder, q.SortTarget = pb.RangeRequest_SortOrder(r.random.IntN(3)),
			pb.RangeRequest_SortTarget(r.random.IntN(5))
		if r.oneIn(50) {
			q.SortTarget = pick(r, pb.RangeRequest_SortTarget(9), -1)
		}
		if r.oneIn(50) {
			q.SortOrder = pick(r, pb.RangeRequest_SortOrder(9), -1)
		}
	}
	for _, bound := range []*int64{&q.MinModRevision, &q.MaxModRevision, &q.MinCreateRevision, &q.MaxCreateRevision} {
		if r.oneIn(12) {
			*bound = r.someRevision()
		}
	}
	return q
}

func (r *generator) put() *pb.PutRequest {
	q := &pb.PutRequest{Key: r.key(), Value: r.value(), PrevKv: r.oneIn(3)}
	if r.oneIn(4) {
		q.Lease = r.leaseID()
	}
	if q.IgnoreValue = r.oneIn(12); q.IgnoreValue && !r.oneIn(8) {
		q.Value = nil
	}
	if q.IgnoreLease = r.oneIn(12); q.IgnoreLease && !r.oneIn(8) {
		q.Lease = 0
	}
	return q
}

func (r *generator) deleteRange() *pb.DeleteRangeRequest {
	q := &pb.DeleteRangeRequest{Key: r.key(), PrevKv: r.oneIn(2)}
	if r.oneIn(3) { // ranges are rare, since otherwise few keys would survive
		q.RangeEnd = r.rangeEnd()
	}
	return q
}

func (r *generator) txn(depth int) *pb.TxnRequest {
	q := &pb.TxnRequest{}
	for range r.random.IntN(3) {
		q.Compare = append(q.Compare, r.compare())
	}
	q.Success, q.Failure = r.branch(depth), r.branch(depth)
	if r.oneIn(300) { // exactly at the limit of 128 operations, or one above it
		for range 128 - len(q.Success) + r.random.IntN(2) {
			q.Success = append(q.Success, &pb.RequestOp{
				Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: []byte("a")}},
			})
		}
	}
	return q
}

func (r *generator) branch(depth int) []*pb.RequestOp {
	var ops []*pb.RequestOp
	for range r.random.IntN(4) {
		op := &pb.RequestOp{}
		switch n := r.random.IntN(100); {
		case n < 35 || r.readsOnly && n < 85:
			op.Request = &pb.RequestOp_RequestRange{RequestRange: r.rangeRequest()}
		case n < 70:
			q := r.put()
			if q.IgnoreValue {
				// Use no lease here, because the stores report different errors if neither the key
				// nor the lease exists: etcd reports the lease, and Lockstep the key.
				q.Lease = 0
			}
			op.Request = &pb.RequestOp_RequestPut{RequestPut: q}
		case n < 85:
			// Lockstep refuses every transaction that both deletes and puts a key. etcd misses the
			// conflict in open-ended ranges and between two nested transactions, so those cases are
			// not generated.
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

func (r *generator) compare() *pb.Compare {
	c := &pb.Compare{
		Key: r.key(), Result: pb.Compare_CompareResult(r.random.IntN(4)),
		Target: pb.Compare_CompareTarget(r.random.IntN(5)),
	}
	if r.oneIn(4) {
		c.RangeEnd = r.rangeEnd()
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

// compaction returns a compaction request that is sent only after all watches have caught up.
// Otherwise timing would decide which watches the compaction cancels.
func (r *generator) compaction() request {
	q := &pb.CompactionRequest{Revision: max(r.someRevision(), 2), Physical: r.oneIn(2)}
	return request{message: q, compareEventsFirst: true}
}

// watch returns a request that creates or cancels a watch.
func (r *generator) watch() request {
	if len(r.watches) >= watchesMax || len(r.watches) > 0 && r.oneIn(4) {
		// Compare the pending watch events before the cancel request, which would discard them.
		return request{message: cancelRequest(pick(r, r.watches...)), compareEventsFirst: true}
	}
	q := &pb.WatchCreateRequest{
		Key: r.key(), RangeEnd: r.rangeEnd(), PrevKv: r.oneIn(2), Fragment: r.oneIn(3), ProgressNotify: r.oneIn(8),
	}
	if r.oneIn(2) {
		q.StartRevision = pick(r, r.someRevision(), r.someRevision(), r.compacted)
	}
	// Give the new watch an unused ID or that of an open watch, but never that of a watch canceled
	// by a compaction, because etcd keeps such an ID reserved.
	if r.oneIn(6) {
		r.lastWatchID++
		q.WatchId = pick(r, append(slices.Clone(r.watches), r.lastWatchID)...)
	}
	for r.oneIn(4) {
		q.Filters = append(q.Filters, pb.WatchCreateRequest_FilterType(r.random.IntN(3)))
	}
	return request{message: createRequest(q)}
}

func createRequest(q *pb.WatchCreateRequest) *pb.WatchRequest {
	return &pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: q}}
}

func cancelRequest(id int64) *pb.WatchRequest {
	return &pb.WatchRequest{
		RequestUnion: &pb.WatchRequest_CancelRequest{CancelRequest: &pb.WatchCancelRequest{WatchId: id}},
	}
}

func (r *generator) leaseRequest() proto.Message {
	id := r.leaseID()
	switch r.random.IntN(6) {
	case 0, 1:
		if id == 0 {
			id = 1 // with ID 0 the server would choose a random one
		}
		if r.oneIn(6) { // a short lease is revoked before it can expire
			r.queue = append(r.queue, request{message: &pb.LeaseRevokeRequest{ID: id}})
			return &pb.LeaseGrantRequest{ID: id, TTL: pick(r, int64(-1), 0, 1, 2, 10, 9_000_000_001, math.MaxInt64)}
		}
		return &pb.LeaseGrantRequest{ID: id, TTL: leaseSeconds + r.random.Int64N(10)}
	case 2:
		return &pb.LeaseRevokeRequest{ID: id}
	case 3:
		return &pb.LeaseKeepAliveRequest{ID: id}
	case 4:
		return &pb.LeaseTimeToLiveRequest{ID: id, Keys: r.oneIn(2)}
	}
	return &pb.LeaseLeasesRequest{}
}
