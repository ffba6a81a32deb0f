package grpcapi

import (
	"context"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/internal/kvconvert"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
)

// beginRange validates a request, and waits for the consistency that it asks for.
func (s *Server) beginRange(ctx context.Context, q *kvpb.RangeRequest) (kv.Range, error) {
	s.Metrics.ReceivedBytes[service.OverGRPC].Add(float64(len(q.Key) + len(q.RangeEnd)))
	r := kvconvert.RangeOf(q)
	if detail := s.Admission.InvalidRange(&r); detail != "" {
		return r, s.fail(ctx, service.Invalid(detail))
	}
	bytes, f := s.PageBytes(q.BytesMax)
	if f != nil {
		return r, s.fail(ctx, f)
	}
	r.BytesMax = bytes
	return r, s.linearize(ctx, q.Consistency)
}

// Range reads one page.
func (k kvService) Range(ctx context.Context, q *kvpb.RangeRequest) (*kvpb.RangeResponse, error) {
	r, err := k.s.beginRange(ctx, q)
	if err != nil {
		return nil, err
	}
	if r.Limit == 0 || r.Limit > service.PageKeysMax {
		r.Limit = service.PageKeysMax
	}
	c := callOf(ctx)
	if f := c.reservePage(r); f != nil {
		return nil, k.s.failOrContext(ctx, f)
	}
	result, f := k.s.ReadRange(&r)
	if f != nil {
		return nil, k.s.fail(ctx, f)
	}
	c.hold.ShrinkCover(int64(len(result.Items) * service.KeyBytes)) // large values end a page early
	return k.s.rangeResponse(&result), nil
}

// unreservedKeysMax is how many keys a page may have without a reservation, as in etcd's API.
const unreservedKeysMax = 512

// reservePage counts the keys of a page, and waits for their memory. If the page were built first,
// every call that the gate admits could hold megabytes that no budget counts.
func (c *callState) reservePage(r kv.Range) *service.Failure {
	if c.pinned || len(r.End) == 0 || r.CountOnly || r.Limit <= unreservedKeysMax {
		return nil
	}
	counted, f := c.s.ReadRange(&kv.Range{Key: r.Key, End: r.End, Revision: r.Revision, CountOnly: true})
	if f != nil {
		return f
	}
	keys := min(int(counted.Count), r.Limit, r.BytesMax) // a key has at least one byte
	bytes := int64(keys * service.KeyBytes)
	if keys <= unreservedKeysMax || c.hold.CoverIfSpare(bytes) || c.pin(bytes+int64(r.BytesMax)) {
		return nil
	}
	return service.BudgetFull(c.s.Leaving)
}

// List streams all pages of a range at one revision. A slow client holds at most one page, plus
// what gRPC buffers for its flow-control window.
func (k kvService) List(q *kvpb.RangeRequest, stream grpc.ServerStreamingServer[kvpb.RangeResponse]) error {
	s, ctx := k.s, stream.Context()
	if err := s.authorizeKeys(ctx, q); err != nil {
		return err
	}
	r, err := s.beginRange(ctx, q)
	if err != nil {
		return err
	}
	r.BytesMax = 0 // service.List divides the range into pages
	l, caller := s.NewList(r, &callOf(ctx).hold, callOf(ctx).pin), s.newCaller(ctx)
	for {
		page, last, f := l.Next()
		if f != nil {
			return s.fail(ctx, f)
		}
		if err := stream.Send(s.rangeResponse(&page)); err != nil || last {
			return err
		}
		if caller != nil { // the access list may have changed
			if f := service.AuthorizeRange(caller.Grant(), service.MethodList, q.Key, q.RangeEnd); f != nil {
				return s.fail(ctx, f)
			}
		}
	}
}

// rangeResponse converts a result without copying keys or values.
func (s *Server) rangeResponse(r *kv.RangeResult) *kvpb.RangeResponse {
	bytes := 0
	for i := range r.Items {
		bytes += len(r.Items[i].Value)
	}
	s.Metrics.SentBytes[service.OverGRPC].Add(float64(bytes))
	return kvconvert.RangeResponse(r)
}
