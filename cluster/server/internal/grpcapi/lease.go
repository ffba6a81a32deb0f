package grpcapi

import (
	"context"
	"math"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
)

// leaseService implements lockstep.kv.v1.Lease. Its methods are documented in the .proto file.
type leaseService struct {
	kvpb.UnimplementedLeaseServer
	s *Server
}

func (l leaseService) Grant(ctx context.Context, q *kvpb.GrantLeaseRequest) (*kvpb.GrantLeaseResponse, error) {
	return write[*kvpb.GrantLeaseResponse](ctx, l.s, q)
}

func (l leaseService) Revoke(ctx context.Context, q *kvpb.RevokeLeaseRequest) (*kvpb.RevokeLeaseResponse, error) {
	return write[*kvpb.RevokeLeaseResponse](ctx, l.s, q)
}

func (l leaseService) Get(ctx context.Context, q *kvpb.GetLeaseRequest) (*kvpb.GetLeaseResponse, error) {
	s := l.s
	if err := s.linearize(ctx, q.Consistency); err != nil {
		return nil, err
	}
	one, f := s.ReadLease(callOf(ctx).grant, q.Lease, q.KeysAfter, int(min(q.KeysLimit, math.MaxInt)))
	if f != nil {
		return nil, s.fail(ctx, f)
	}
	return one.Response(), nil
}

func (l leaseService) List(ctx context.Context, q *kvpb.ListLeasesRequest) (*kvpb.ListLeasesResponse, error) {
	s := l.s
	if err := s.linearize(ctx, q.Consistency); err != nil {
		return nil, err
	}
	r, f := s.ListLeases(callOf(ctx).grant, q)
	return r, s.fail(ctx, f)
}

// KeepAlive serves a stream of keep-alives as a pipeline with one operation in each message.
func (l leaseService) KeepAlive(stream grpc.BidiStreamingServer[kvpb.KeepAliveRequest, kvpb.KeepAliveResponse]) error {
	return l.s.servePipeline(keepAliveStream{stream})
}

// keepAliveStream adapts a stream of keep-alives to the message types of a pipeline.
type keepAliveStream struct {
	grpc.BidiStreamingServer[kvpb.KeepAliveRequest, kvpb.KeepAliveResponse]
}

func (k keepAliveStream) RecvMsg(message any) error {
	q, err := k.Recv()
	if err != nil {
		return err
	}
	m := message.(*pipelineRequest)
	if err := m.reserve(1, 0); err != nil {
		return err
	}
	m.reset()
	*m.add() = operationRequest{id: q.Id, kind: kvpb.OperationKind_OPERATION_KIND_KEEP_ALIVE, lease: q.Lease}
	return nil
}

func (k keepAliveStream) SendMsg(message any) error {
	for _, one := range message.(*pipelineResponse).results {
		r := &kvpb.KeepAliveResponse{Id: one.id, Lease: one.lease, TtlMillis: one.ttlMillis}
		if f := one.failure; f != nil {
			r.Code, r.Reason, r.Message, r.Leader = f.code, f.reason, f.message, f.leader
		}
		if err := k.Send(r); err != nil {
			return err
		}
	}
	return nil
}
