package etcd

import (
	"context"
	"slices"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/kv"
)

const (
	// streamKeys is how many keys a message of RangeStream has at most, and streamBytes the most that they take.
	streamKeys  = 4 << 10
	streamBytes = 512 << 10
	// unreservedKeysMax is how many keys a request may look up without a reservation: as many as a page of the node's own API has.
	unreservedKeysMax = 16 << 10
	// catchUpTimeout is how long a serializable read waits for a write that this node has acknowledged.
	catchUpTimeout = time.Second
)

// kvServiceDesc is etcd's, except that Range returns a Page.
func kvServiceDesc() *grpc.ServiceDesc {
	d := pb.KV_ServiceDesc
	d.Methods = slices.Clone(d.Methods)
	info := &grpc.UnaryServerInfo{FullMethod: pb.KV_Range_FullMethodName}
	at := slices.IndexFunc(d.Methods, func(m grpc.MethodDesc) bool { return m.MethodName == "Range" })
	d.Methods[at].Handler = func(service any, ctx context.Context, receive func(any) error, intercept grpc.UnaryServerInterceptor) (any, error) {
		q := new(pb.RangeRequest)
		if err := receive(q); err != nil {
			return nil, err
		}
		handle := func(ctx context.Context, _ any) (any, error) { return service.(kvService).page(ctx, q) }
		if intercept == nil {
			return handle(ctx, q)
		}
		return intercept(ctx, q, info, handle)
	}
	return &d
}

// beginRead waits until the store may be read.
func (s *service) beginRead(ctx context.Context, serializable bool) error {
	if serializable {
		s.catchUp(ctx)
		return nil
	}
	return s.node.Linearize(ctx)
}

// catchUp waits until this node has applied the writes that it has acknowledged. A member of etcd responds after it has applied a write, and its clients
// rely on that. Here a follower passes the leader's response on, a moment earlier.
func (s *service) catchUp(ctx context.Context) {
	acknowledged := s.acknowledged.Load()
	if s.node.Machine().Revision() >= acknowledged {
		return
	}
	bounded, cancel := context.WithTimeout(ctx, catchUpTimeout)
	defer cancel()
	if s.node.Linearize(bounded) != nil && ctx.Err() == nil {
		s.acknowledged.CompareAndSwap(acknowledged, 0) // it was cut off in that moment, and serializable reads work without a quorum
	}
}

// read reads a range, once there is memory for its keys.
func (s *service) read(ctx context.Context, r *kv.Range) (kv.RangeResult, error) {
	keys, err := s.keysAbove(r, unreservedKeysMax)
	if keys > 0 {
		err = s.node.ReserveKeys(ctx, keys)
	}
	if err != nil {
		return kv.RangeResult{}, err
	}
	return s.node.Range(r)
}

// keysAbove returns how many keys a range would return if that is above a bound, otherwise 0. A single key never is.
func (s *service) keysAbove(r *kv.Range, bound int) (int, error) {
	if len(r.End) == 0 || r.CountOnly || r.Limit > 0 && r.Limit <= bound {
		return 0, nil
	}
	counted, err := s.node.Range(&kv.Range{Key: r.Key, End: r.End, Revision: r.Revision, CountOnly: true})
	keys := int(counted.Count)
	if r.Limit > 0 {
		keys = min(keys, r.Limit)
	}
	if err != nil || keys <= bound {
		return 0, err
	}
	return keys, nil
}

// page answers Range.
func (s kvService) page(ctx context.Context, q *pb.RangeRequest) (*Page, error) {
	if err := checkRange(q); err != nil {
		return nil, err
	}
	result, err := s.lookUp(ctx, q)
	if err != nil {
		return nil, err
	}
	p := pageOf(q, &result)
	p.header = s.readHeader(q, &result)
	return p, nil
}

// lookUp reads what a Range selects.
func (s *service) lookUp(ctx context.Context, q *pb.RangeRequest) (kv.RangeResult, error) {
	r := rangeOf(q)
	if len(r.End) == 0 && q.Revision <= 0 && !r.CountOnly && !r.KeysOnly {
		if result, ok, err := s.get(ctx, r.Key, q.Serializable); ok || err != nil {
			return result, err
		}
	}
	if err := s.beginRead(ctx, q.Serializable); err != nil {
		return kv.RangeResult{}, err
	}
	if err := s.checkRevision(q.Revision); err != nil {
		return kv.RangeResult{}, err
	}
	return s.read(ctx, &r)
}

// get reads the range of one key, which needs no view of the index. ok is false while the node has no state, or has to catchUp.
func (s *service) get(ctx context.Context, key []byte, serializable bool) (result kv.RangeResult, ok bool, err error) {
	if !serializable {
		if err := s.node.LinearizeGet(ctx); err != nil {
			return result, false, err
		}
	}
	acknowledged, m := s.acknowledged.Load(), s.node.Machine()
	item, revision, found := m.Get(key)
	if m.Released() || serializable && revision < acknowledged {
		return result, false, nil
	}
	s.acknowledge(revision)
	if result.Revision = revision; found {
		result.Items, result.Count = []kv.KeyValue{{Key: key, Item: item}}, 1
	}
	return result, true, nil
}

// readHeader has the store's revision, whichever was read.
func (s *service) readHeader(q *pb.RangeRequest, r *kv.RangeResult) *pb.ResponseHeader {
	if q.Revision > 0 {
		return s.header(max(r.Revision, s.node.Machine().Revision()))
	}
	return s.header(r.Revision)
}

// checkRevision refuses the revision of the empty store once it is forgotten: the store itself can't be asked for it.
func (s *service) checkRevision(asked int64) error {
	if asked == 1 && s.node.Machine().Compacted() > 0 {
		return rpctypes.ErrGRPCCompacted
	}
	return nil
}

// RangeStream reads keys at one revision, in several messages. The last one has the header and the count.
func (s kvService) RangeStream(q *pb.RangeRequest, stream grpc.ServerStreamingServer[pb.RangeStreamResponse]) error {
	ctx := stream.Context()
	switch err := checkRange(q); {
	case err != nil:
		return err
	case q.SortOrder != pb.RangeRequest_NONE && (q.SortTarget != pb.RangeRequest_KEY || q.SortOrder != pb.RangeRequest_ASCEND):
		return status.Error(codes.Unimplemented, "RangeStream does not support custom sort orders")
	case filters(q):
		return status.Error(codes.Unimplemented, "RangeStream does not support revision filters")
	}
	if err := s.node.Permit(ctx, q); err != nil {
		return err
	}
	if err := s.beginRead(ctx, q.Serializable); err != nil {
		return err
	}
	if err := s.checkRevision(q.Revision); err != nil {
		return err
	}
	q.SortTarget = pb.RangeRequest_KEY
	rest := rangeOf(q)
	limits := s.node.Machine().Limits()
	hasHistory := limits.HistoryBytes > 0 && limits.HistoryMillis > 0 // without one all keys are looked up at once
	last := Page{streamed: true}
	for {
		part := rest
		if hasHistory && (part.Limit == 0 || part.Limit > streamKeys) {
			part.Limit = streamKeys
		}
		result, err := s.read(ctx, &part)
		if err != nil {
			return err
		}
		if last.header == nil {
			last.header, last.count, rest.Revision = s.readHeader(q, &result), result.Count, result.Revision
		}
		complete := !result.More || len(result.Items) == rest.Limit
		for items := pageOf(q, &result).items; complete || len(items) > 0; {
			n := messageLength(items)
			if complete && n == len(items) {
				last.items, last.more = items, result.More
				return stream.SendMsg(&last)
			}
			if err := stream.SendMsg(&Page{items: items[:n], streamed: true}); err != nil {
				return err
			}
			if err := s.node.Permit(ctx, q); err != nil { // the access list may have changed
				return err
			}
			items = items[n:]
		}
		rest.Key, rest.Limit = after(result.Items), max(0, rest.Limit-len(result.Items))
	}
}

// messageLength is how many of the keys go into the next message of RangeStream.
func messageLength(items []kv.KeyValue) int {
	bytes := 0
	for i := range items {
		if bytes += len(items[i].Key) + len(items[i].Value); i == streamKeys || bytes > streamBytes && i > 0 {
			return i
		}
	}
	return len(items)
}

// scan visits a range at a revision, some keys at a time, until visit returns false. Revision 0 is the empty store's here.
func (s *service) scan(ctx context.Context, r kv.Range, visit func(*kv.KeyValue) bool) error {
	r.Limit = streamKeys
	for r.Revision > 0 {
		if err := ctx.Err(); err != nil {
			return status.FromContextError(err).Err()
		}
		part, err := s.node.Range(&r)
		if err != nil {
			return err
		}
		for i := range part.Items {
			if !visit(&part.Items[i]) {
				return nil
			}
		}
		if !part.More {
			break
		}
		r.Key = after(part.Items)
	}
	return nil
}
