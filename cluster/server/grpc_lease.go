package server

import (
	"context"
	"math"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
)

// leaseService answers lockstep.kv.v1.Lease.
type leaseService struct {
	kvpb.UnimplementedLeaseServer
	s *Server
}

func leaseMethodOf(name string) method {
	switch name {
	case "Grant":
		return methodGrantLease
	case "KeepAlive":
		return methodKeepAlive
	case "Revoke":
		return methodRevokeLease
	case "Get":
		return methodGetLease
	case "List":
		return methodListLeases
	}
	return methodOther
}

func (l leaseService) Grant(ctx context.Context, q *kvpb.GrantLeaseRequest) (*kvpb.GrantLeaseResponse, error) {
	r, err := l.s.write(ctx, methodGrantLease, &kv.Command{Kind: kv.GrantLease, Lease: q.Lease, TTLMillis: q.TtlMillis}, 0)
	if err != nil {
		return nil, err
	}
	return &kvpb.GrantLeaseResponse{Revision: r.Revision, Lease: r.Lease, TtlMillis: r.TTLMillis}, nil
}

func (l leaseService) Revoke(ctx context.Context, q *kvpb.RevokeLeaseRequest) (*kvpb.RevokeLeaseResponse, error) {
	r, err := l.s.write(ctx, methodRevokeLease, &kv.Command{Kind: kv.RevokeLease, Lease: q.Lease}, 0)
	if err != nil {
		return nil, err
	}
	return &kvpb.RevokeLeaseResponse{Revision: r.Revision, Deleted: r.Changed}, nil
}

// beginLeaseRead waits until leases may be read.
func (s *Server) beginLeaseRead(ctx context.Context, k method, c kvpb.Consistency) error {
	switch c {
	case kvpb.Consistency_CONSISTENCY_LINEARIZABLE:
		return s.linearize(ctx, k)
	case kvpb.Consistency_CONSISTENCY_STALE:
		return nil
	}
	return s.fail(ctx, k, failInvalid, 0, errConsistency)
}

func (l leaseService) Get(ctx context.Context, q *kvpb.GetLeaseRequest) (*kvpb.GetLeaseResponse, error) {
	s := l.s
	if err := s.beginLeaseRead(ctx, methodGetLease, q.Consistency); err != nil {
		return nil, err
	}
	one, f := s.readLease(incomingOf(ctx).grant, q.Lease, q.KeysAfter, int(min(q.KeysLimit, math.MaxInt)))
	if f != nil {
		return nil, s.fail(ctx, methodGetLease, f, 0, "")
	}
	return &kvpb.GetLeaseResponse{Revision: one.revision, Lease: one.ID, TtlMillis: one.TTLMillis, RemainingMillis: one.RemainingMillis,
		KeyCount: uint64(one.Keys), Keys: one.keys}, nil
}

func (l leaseService) List(ctx context.Context, q *kvpb.ListLeasesRequest) (*kvpb.ListLeasesResponse, error) {
	s := l.s
	if err := s.beginLeaseRead(ctx, methodListLeases, q.Consistency); err != nil {
		return nil, err
	}
	r := s.listLeases(q.After, q.Limit)
	if s.o.Backend.Machine().Released() {
		return nil, s.fail(ctx, methodListLeases, failNoLeader, 0, installingDetail)
	}
	return r, nil
}

// listLeases reads a page of what is applied here.
func (s *Server) listLeases(after, limit uint64) *kvpb.ListLeasesResponse {
	m := s.o.Backend.Machine()
	if limit == 0 || limit > leasesMax {
		limit = leasesMax
	}
	r := &kvpb.ListLeasesResponse{Revision: m.Revision(), Count: uint64(m.LeaseCount()), Leases: m.LeaseIDs(after, int(limit)+1)}
	if r.More = len(r.Leases) > int(limit); r.More {
		r.Leases = r.Leases[:limit]
	}
	return r
}

// KeepAlive is a pipeline with one operation in a message.
func (l leaseService) KeepAlive(stream grpc.BidiStreamingServer[kvpb.KeepAliveRequest, kvpb.KeepAliveResponse]) error {
	return l.s.pipeline(keepAlives{stream})
}

// keepAlives has the form of a pipeline.
type keepAlives struct {
	grpc.BidiStreamingServer[kvpb.KeepAliveRequest, kvpb.KeepAliveResponse]
}

func (k keepAlives) Recv() (*kvpb.PipelineRequest, error) {
	q, err := k.BidiStreamingServer.Recv()
	if err != nil {
		return nil, err
	}
	op := operationRequestPool.Get().(*kvpb.Operation)
	op.Id, op.Kind, op.Lease = q.Id, kvpb.OperationKind_OPERATION_KIND_KEEP_ALIVE, q.Lease
	return &kvpb.PipelineRequest{Operations: []*kvpb.Operation{op}}, nil
}

func (k keepAlives) Send(r *kvpb.PipelineResponse) error {
	for _, one := range r.Results {
		err := k.BidiStreamingServer.Send(&kvpb.KeepAliveResponse{Id: one.Id, Lease: one.Lease, Code: one.Code, Reason: one.Reason, Message: one.Message,
			Leader: one.Leader, TtlMillis: one.TtlMillis})
		if err != nil {
			return err
		}
	}
	return nil
}

// SendMsg gets the larger messages of a pipeline. As many small ones they need no watch.
func (k keepAlives) SendMsg(message any) error {
	return k.Send(message.(*largeAnswer).message.(*kvpb.PipelineResponse))
}
