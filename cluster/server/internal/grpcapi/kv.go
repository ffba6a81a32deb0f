package grpcapi

import (
	"cmp"
	"context"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/internal/kvconvert"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/metadata"
	protobuf "google.golang.org/protobuf/proto"
)

// kvService implements lockstep.kv.v1.KV. Its methods are documented in the .proto file.
type kvService struct {
	kvpb.UnimplementedKVServer
	s *Server
}

func (k kvService) Get(ctx context.Context, q *kvpb.GetRequest) (*kvpb.GetResponse, error) {
	s := k.s
	s.Metrics.ReceivedBytes[service.OverGRPC].Add(float64(len(q.Key)))
	if f := service.Invalid(s.Admission.InvalidKey(q.Key)); f != nil {
		return nil, s.fail(ctx, f)
	}
	if err := s.linearize(ctx, q.Consistency); err != nil {
		return nil, err
	}
	item, revision, found, f := s.Get(q.Key)
	if f != nil {
		return nil, s.fail(ctx, f)
	}
	s.Metrics.SentBytes[service.OverGRPC].Add(float64(len(item.Value)))
	return &kvpb.GetResponse{Revision: revision, Found: found, Value: item.Value, CreateRevision: item.CreateRevision,
		ModRevision: item.ModRevision, Version: item.Version, Lease: item.Lease}, nil
}

// linearize waits until a read with the given consistency may be made from the state machine.
func (s *Server) linearize(ctx context.Context, c kvpb.Consistency) error {
	switch c {
	case kvpb.Consistency_CONSISTENCY_LINEARIZABLE:
		return s.failOrContext(ctx, s.Linearize(ctx, callOf(ctx).method))
	case kvpb.Consistency_CONSISTENCY_STALE:
		return nil
	}
	return s.fail(ctx, failConsistency)
}

// readBarrier is service.ReadBarrier with a gRPC status for its failure.
func (s *Server) readBarrier(ctx context.Context, m service.Method) (index uint64, err error) {
	index, f := s.ReadBarrier(ctx, m)
	return index, s.failOrContext(ctx, f)
}

func (k kvService) Put(ctx context.Context, q *kvpb.PutRequest) (*kvpb.PutResponse, error) {
	command := kv.Command{Kind: kv.Put, Key: q.Key, Value: q.Value, Condition: kv.Condition(q.Condition),
		ConditionRevision: q.ConditionRevision, Session: q.Session, Sequence: q.Sequence, Acknowledged: q.Acknowledged,
		Lease: q.Lease}
	return k.s.put(ctx, &command, q.Condition)
}

func (s *Server) put(ctx context.Context, c *kv.Command, condition kvpb.Condition) (*kvpb.PutResponse, error) {
	r, err := s.write(ctx, c, condition)
	if err != nil {
		return nil, err
	}
	return &kvpb.PutResponse{Revision: r.Revision, ConditionFailed: r.Status == kv.ConditionFailed, Existed: r.Existed,
		CreateRevision: r.CreateRevision, ModRevision: r.ModRevision, Version: r.Version, Lease: r.Lease}, nil
}

func (k kvService) Delete(ctx context.Context, q *kvpb.DeleteRequest) (*kvpb.DeleteResponse, error) {
	command := kv.Command{Kind: kv.Delete, Key: q.Key, Condition: kv.Condition(q.Condition),
		ConditionRevision: q.ConditionRevision, Session: q.Session, Sequence: q.Sequence, Acknowledged: q.Acknowledged}
	r, err := k.s.write(ctx, &command, q.Condition)
	if err != nil {
		return nil, err
	}
	return &kvpb.DeleteResponse{Revision: r.Revision, ConditionFailed: r.Status == kv.ConditionFailed,
		Existed: r.Existed, ModRevision: r.ModRevision}, nil
}

func (k kvService) OpenSession(ctx context.Context, q *kvpb.OpenSessionRequest) (*kvpb.OpenSessionResponse, error) {
	if len(q.Nonce) != kv.NonceBytes {
		return nil, k.s.fail(ctx, failNonce)
	}
	command := kv.Command{Kind: kv.OpenSession, Nonce: [kv.NonceBytes]byte(q.Nonce)}
	r, err := k.s.write(ctx, &command, 0)
	if err != nil {
		return nil, err
	}
	return &kvpb.OpenSessionResponse{Revision: r.Revision, Session: r.Session, Window: uint64(k.s.SessionWindow)}, nil
}

func (k kvService) CloseSession(ctx context.Context, q *kvpb.CloseSessionRequest) (*kvpb.CloseSessionResponse, error) {
	command := kv.Command{Kind: kv.CloseSession, Session: q.Session}
	r, err := k.s.write(ctx, &command, 0)
	if err != nil {
		return nil, err
	}
	return &kvpb.CloseSessionResponse{Revision: r.Revision}, nil
}

// write validates and executes a command other than a transaction. condition is the number on the
// wire, which may not fit a kv.Condition.
func (s *Server) write(ctx context.Context, command *kv.Command, condition kvpb.Condition) (kv.Result, error) {
	bytes := len(command.Key) + len(command.Value)
	s.Metrics.ReceivedBytes[service.OverGRPC].Add(float64(bytes))
	detail := cmp.Or(setRequestKey(ctx, command), s.Admission.InvalidCommand(command, uint32(condition)))
	if detail != "" {
		return kv.Result{}, s.fail(ctx, service.Invalid(detail))
	}
	reply, err := s.execute(ctx, command, bytes)
	return reply.Result, err
}

// setRequestKey copies the request key of a call's metadata into a command, or says why it is
// invalid.
func setRequestKey(ctx context.Context, command *kv.Command) (detail string) {
	return service.SetRequestKey(metadata.ValueFromIncomingContext(ctx, service.HeaderRequestKey), command)
}

// execute is service.ExecuteCommand for a call of either gRPC API. bytes is what the command counts
// against Options.InflightBytesMax.
func (s *Server) execute(ctx context.Context, command *kv.Command, bytes int) (cluster.Reply, error) {
	// The caller's permissions are needed only for leases. They are looked up anew, since a stream
	// of keep-alives overwrites callState.grant while its earlier messages are being checked.
	var g *access.Grant
	if s.Access != nil && service.UsesLease(command, func(uint64) bool { return true }) {
		g = s.Access.Of(credentialsOf(ctx))
	}
	reply, f := s.ExecuteCommand(ctx, callOf(ctx).origin(g), command, bytes)
	if f != nil {
		return cluster.Reply{}, s.failOrContext(ctx, f)
	}
	return reply, nil
}

// Failures of malformed messages.
var (
	failNonce       = service.Invalid("a nonce has 16 bytes")
	failConsistency = service.Invalid("unknown consistency")
)

// Limits changes the replicated limits that the request sets, and returns all of them.
func (k kvService) Limits(ctx context.Context, q *kvpb.LimitsRequest) (*kvpb.LimitsResponse, error) {
	r, f := k.s.ChangeLimits(ctx, callOf(ctx).origin(nil), q.Change)
	return r, k.s.failOrContext(ctx, f)
}

// Txn applies a transaction.
func (k kvService) Txn(ctx context.Context, q *kvpb.TxnRequest) (*kvpb.TxnResponse, error) {
	s := k.s
	command := kv.Command{
		Kind: kv.Transaction, Txn: kvconvert.TxnOf(q.Transaction), Session: q.Session, Sequence: q.Sequence,
		Acknowledged: q.Acknowledged,
	}
	if f := service.Invalid(setRequestKey(ctx, &command)); f != nil {
		return nil, s.fail(ctx, f)
	}
	if f := s.ValidateTxn(&command); f != nil {
		return nil, s.fail(ctx, f)
	}
	s.IgnoreReadersSession(callOf(ctx).grant, &command)
	bytes := protobuf.Size(q)
	s.Metrics.ReceivedBytes[service.OverGRPC].Add(float64(bytes))
	reply, err := s.execute(ctx, &command, bytes)
	if err != nil {
		return nil, err
	}
	return s.TxnResponse(&reply), nil
}

// Compact raises the oldest readable revision.
func (k kvService) Compact(ctx context.Context, q *kvpb.CompactRequest) (*kvpb.CompactResponse, error) {
	r, f := k.s.Compact(ctx, callOf(ctx).origin(nil), q.Revision)
	return r, k.s.failOrContext(ctx, f)
}
