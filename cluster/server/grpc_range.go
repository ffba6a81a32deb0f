package server

import (
	"context"
	"math"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
)

// rangeOf turns a request into the store's form. A page has at most as many keys as the server takes.
func rangeOf(q *kvpb.RangeRequest) kv.Range {
	return kv.Range{Key: q.Key, End: q.RangeEnd, Revision: q.Revision, Limit: int(min(q.Limit, math.MaxInt)), Reverse: q.Reverse,
		KeysOnly: q.KeysOnly, CountOnly: q.CountOnly}
}

// beginRange checks a request, and waits until the range may be read.
func (s *Server) beginRange(ctx context.Context, k method, q *kvpb.RangeRequest) (kv.Range, error) {
	s.metrics.received[overGRPC].Add(float64(len(q.Key) + len(q.RangeEnd)))
	r := rangeOf(q)
	if q.Consistency != kvpb.Consistency_CONSISTENCY_LINEARIZABLE && q.Consistency != kvpb.Consistency_CONSISTENCY_STALE {
		return r, s.fail(ctx, k, failInvalid, 0, errConsistency)
	}
	if detail := s.entrance.InvalidRange(&r); detail != "" {
		return r, s.fail(ctx, k, failInvalid, 0, detail)
	}
	bytes, f := s.pageBytes(q.BytesMax)
	if f != nil {
		return r, s.fail(ctx, k, f, 0, "")
	}
	r.BytesMax = bytes
	if q.Consistency == kvpb.Consistency_CONSISTENCY_LINEARIZABLE {
		return r, s.linearize(ctx, k)
	}
	return r, nil
}

// Range reads one page.
func (k kvService) Range(ctx context.Context, q *kvpb.RangeRequest) (*kvpb.RangeResponse, error) {
	r, err := k.s.beginRange(ctx, methodRange, q)
	if err != nil {
		return nil, err
	}
	if r.Limit == 0 || r.Limit > pageKeysMax {
		r.Limit = pageKeysMax
	}
	result, f := k.s.readRange(&r)
	if f != nil {
		return nil, k.s.fail(ctx, methodRange, f, 0, "")
	}
	return k.s.rangeResponse(&result), nil
}

// List streams the pages of a range. Who takes them slowly holds no more than one of them, and what gRPC keeps for its window.
func (k kvService) List(q *kvpb.RangeRequest, stream grpc.ServerStreamingServer[kvpb.RangeResponse]) error {
	s, ctx := k.s, stream.Context()
	if err := s.permitKey(ctx, q); err != nil {
		return err
	}
	r, err := s.beginRange(ctx, methodList, q)
	if err != nil {
		return err
	}
	r.BytesMax = 0 // pages are cut here
	l, caller, late := s.newList(r), s.caller(ctx), s.cutting(ctx)
	defer l.close()
	for {
		page, last, f := l.next()
		if f != nil {
			return s.fail(ctx, methodList, f, 0, "")
		}
		if err := stream.SendMsg(&largeAnswer{s.rangeResponse(&page), s.o.BodyTimeout, late, ctx}); err != nil || last {
			return err
		}
		if caller != nil { // the access list may have changed
			if why := judgeRange(caller.Grant(), methodList, q.Key, q.RangeEnd); why != cluster.ReasonNone {
				return s.fail(ctx, methodList, refusedBy(why), 0, "")
			}
		}
	}
}

// rangeResponse refers to the keys and values of the result.
func (s *Server) rangeResponse(r *kv.RangeResult) *kvpb.RangeResponse {
	bytes := 0
	for i := range r.Items {
		bytes += len(r.Items[i].Value)
	}
	s.metrics.sent[overGRPC].Add(float64(bytes))
	return &kvpb.RangeResponse{Revision: r.Revision, Items: keyValues(r.Items), Count: r.Count, More: r.More}
}

// keyValues refer to the same bytes. Together they take two allocations.
func keyValues(items []kv.KeyValue) []*kvpb.KeyValue {
	if len(items) == 0 {
		return nil
	}
	all, out := make([]kvpb.KeyValue, len(items)), make([]*kvpb.KeyValue, len(items))
	for i := range items {
		fillKeyValue(&all[i], &items[i])
		out[i] = &all[i]
	}
	return out
}

func fillKeyValue(to *kvpb.KeyValue, from *kv.KeyValue) {
	to.Key, to.Value, to.CreateRevision, to.ModRevision, to.Version = from.Key, from.Value, from.CreateRevision, from.ModRevision, from.Version
	to.Lease = from.Lease
}
