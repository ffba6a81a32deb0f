package grpcapi

import (
	"context"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/metadata"
	protobuf "google.golang.org/protobuf/proto"
)

// kvService answers lockstep.kv.v1.KV.
type kvService struct {
	kvpb.UnimplementedKVServer
	s *Server
}

func (k kvService) Get(ctx context.Context, q *kvpb.GetRequest) (*kvpb.GetResponse, error) {
	s := k.s
	s.Metrics.ReceivedBytes[service.OverGRPC].Add(float64(len(q.Key)))
	if detail := s.validateGet(q.Key, q.Consistency); detail != "" {
		return nil, s.fail(ctx, service.MethodGet, service.FailInvalid, 0, detail)
	}
	if q.Consistency == kvpb.Consistency_CONSISTENCY_LINEARIZABLE {
		if err := s.linearize(ctx, service.MethodGet); err != nil {
			return nil, err
		}
	}
	item, revision, found, ok := s.Get(q.Key)
	if !ok {
		return nil, s.fail(ctx, service.MethodGet, service.FailNoLeader, 0, service.InstallingDetail)
	}
	s.Metrics.SentBytes[service.OverGRPC].Add(float64(len(item.Value)))
	return &kvpb.GetResponse{Revision: revision, Found: found, Value: item.Value, CreateRevision: item.CreateRevision,
		ModRevision: item.ModRevision, Version: item.Version, Lease: item.Lease}, nil
}

// linearize waits until a read may be made.
func (s *Server) linearize(ctx context.Context, k service.Method) error {
	if s.RefusesReads() {
		return s.fail(ctx, k, service.FailNotLeader, 0, "")
	}
	_, err := s.readIndex(ctx, k)
	return err
}

// readIndex waits until everything that was acknowledged before is applied here, up to the index that it returns.
func (s *Server) readIndex(ctx context.Context, k service.Method) (uint64, error) {
	c := s.NewCall(service.Read)
	c.Get = k == service.MethodGet
	reply, released := c.Submit(ctx, s.EffectiveTimeout(ctx))
	if !released {
		c.Release()
	}
	if f := service.ReadFailure(&reply); f != nil {
		return 0, s.failOrContext(ctx, k, f, reply.Leader)
	}
	return reply.Index, nil
}

func (k kvService) Put(ctx context.Context, q *kvpb.PutRequest) (*kvpb.PutResponse, error) {
	command := kv.Command{Kind: kv.Put, Key: q.Key, Value: q.Value, Condition: kv.Condition(q.Condition),
		ConditionRevision: q.ConditionRevision, Session: q.Session, Sequence: q.Sequence, Acknowledged: q.Acknowledged, Lease: q.Lease}
	return k.s.put(ctx, &command, q.Condition)
}

func (s *Server) put(ctx context.Context, c *kv.Command, condition kvpb.Condition) (*kvpb.PutResponse, error) {
	r, err := s.write(ctx, service.MethodPut, c, uint32(condition))
	if err != nil {
		return nil, err
	}
	return &kvpb.PutResponse{Revision: r.Revision, ConditionFailed: r.Status == kv.ConditionFailed, Existed: r.Existed,
		CreateRevision: r.CreateRevision, ModRevision: r.ModRevision, Version: r.Version, Lease: r.Lease}, nil
}

func (k kvService) Delete(ctx context.Context, q *kvpb.DeleteRequest) (*kvpb.DeleteResponse, error) {
	command := kv.Command{Kind: kv.Delete, Key: q.Key, Condition: kv.Condition(q.Condition),
		ConditionRevision: q.ConditionRevision, Session: q.Session, Sequence: q.Sequence, Acknowledged: q.Acknowledged}
	r, err := k.s.write(ctx, service.MethodDelete, &command, uint32(q.Condition))
	if err != nil {
		return nil, err
	}
	return &kvpb.DeleteResponse{Revision: r.Revision, ConditionFailed: r.Status == kv.ConditionFailed, Existed: r.Existed,
		ModRevision: r.ModRevision}, nil
}

func (k kvService) OpenSession(ctx context.Context, q *kvpb.OpenSessionRequest) (*kvpb.OpenSessionResponse, error) {
	if len(q.Nonce) != kv.NonceBytes {
		return nil, k.s.fail(ctx, service.MethodOpenSession, service.FailInvalid, 0, errNonceBytes)
	}
	command := kv.Command{Kind: kv.OpenSession, Nonce: [kv.NonceBytes]byte(q.Nonce)}
	r, err := k.s.write(ctx, service.MethodOpenSession, &command, 0)
	if err != nil {
		return nil, err
	}
	return &kvpb.OpenSessionResponse{Revision: r.Revision, Session: r.Session, Window: uint64(k.s.SessionWindow)}, nil
}

func (k kvService) CloseSession(ctx context.Context, q *kvpb.CloseSessionRequest) (*kvpb.CloseSessionResponse, error) {
	command := kv.Command{Kind: kv.CloseSession, Session: q.Session}
	r, err := k.s.write(ctx, service.MethodCloseSession, &command, 0)
	if err != nil {
		return nil, err
	}
	return &kvpb.CloseSessionResponse{Revision: r.Revision}, nil
}

// write proposes a command and waits for its result.
func (s *Server) write(ctx context.Context, k service.Method, command *kv.Command, condition uint32) (kv.Result, error) {
	bytes := int64(len(command.Key) + len(command.Value))
	s.Metrics.ReceivedBytes[service.OverGRPC].Add(float64(bytes))
	if err := s.readRequestKey(ctx, k, command); err != nil {
		return kv.Result{}, err
	}
	if detail := s.Admission.InvalidCommand(command, condition); detail != "" {
		return kv.Result{}, s.fail(ctx, k, service.FailInvalid, 0, detail)
	}
	reply, err := s.propose(ctx, k, command, bytes)
	return reply.Result, err
}

// propose submits a valid command that holds so many bytes, and waits for its result.
func (s *Server) propose(ctx context.Context, k service.Method, command *kv.Command, bytes int64, accepted ...kv.Status) (cluster.Reply, error) {
	if !s.Admission.Bytes().Reserve(bytes) {
		return cluster.Reply{}, s.fail(ctx, k, s.InflightFull(), 0, "")
	}
	c := s.NewCall(service.Write)
	c.ReservedBytes = bytes
	if err := s.authorizeLeases(ctx, k, command); err != nil {
		c.Release()
		return cluster.Reply{}, err
	}
	c.Command = *command
	c.NoForward = s.Writes == service.WritesRedirect && !isEtcdCall(ctx) // its clients follow no redirect
	reply, released := c.Submit(ctx, s.EffectiveTimeout(ctx))
	if !released {
		c.Release()
	}
	if f := service.FailureOf(&reply, accepted...); f != nil {
		return cluster.Reply{}, s.failOrContext(ctx, k, s.WithRevisions(f, &reply), reply.Leader)
	}
	return reply, nil
}

// What is said about operations that do not fit.
const (
	errNonceBytes  = "a nonce has 16 bytes"
	errConsistency = "unknown consistency"
	errKind        = "unknown kind of operation"
)

// validateGet says what is wrong with a read; empty: nothing.
func (s *Server) validateGet(key []byte, c kvpb.Consistency) string {
	if c != kvpb.Consistency_CONSISTENCY_LINEARIZABLE && c != kvpb.Consistency_CONSISTENCY_STALE {
		return errConsistency
	}
	return s.Admission.InvalidKey(key)
}

// Limits returns the limits in the state, and changes them.
func (k kvService) Limits(ctx context.Context, q *kvpb.LimitsRequest) (*kvpb.LimitsResponse, error) {
	s := k.s
	if err := s.linearize(ctx, service.MethodLimits); err != nil { // a change keeps what others have changed before
		return nil, err
	}
	command, limits, err := s.ChangeLimits(q.Change)
	switch {
	case err != nil:
		return nil, s.fail(ctx, service.MethodLimits, service.FailInvalid, 0, err.Error())
	case command == nil:
		return &kvpb.LimitsResponse{Revision: s.Backend.Machine().Revision(), Limits: service.LimitsOf(limits)}, nil
	}
	reply, err := s.propose(ctx, service.MethodLimits, command, 0)
	if err != nil {
		return nil, err
	}
	return &kvpb.LimitsResponse{Revision: reply.Result.Revision, Limits: service.LimitsOf(limits)}, nil
}

// readRequestKey takes the request key out of a gRPC call's metadata.
func (s *Server) readRequestKey(ctx context.Context, k service.Method, command *kv.Command) error {
	if detail := service.SetRequestKey(metadata.ValueFromIncomingContext(ctx, service.HeaderRequestKey), command); detail != "" {
		return s.fail(ctx, k, service.FailInvalid, 0, detail)
	}
	return nil
}

// Txn applies a transaction.
func (k kvService) Txn(ctx context.Context, q *kvpb.TxnRequest) (*kvpb.TxnResponse, error) {
	s := k.s
	command := kv.Command{Kind: kv.Transaction, Txn: service.TxnOf(q.Transaction), Session: q.Session, Sequence: q.Sequence, Acknowledged: q.Acknowledged}
	if err := s.readRequestKey(ctx, service.MethodTxn, &command); err != nil {
		return nil, err
	}
	if f := s.ValidateTxn(&command); f != nil {
		return nil, s.fail(ctx, service.MethodTxn, f, 0, "")
	}
	s.IgnoreReadersSession(incomingOf(ctx).grant, &command)
	bytes := int64(protobuf.Size(q))
	s.Metrics.ReceivedBytes[service.OverGRPC].Add(float64(bytes))
	reply, err := s.propose(ctx, service.MethodTxn, &command, bytes)
	if err != nil {
		return nil, err
	}
	return s.TxnResponse(&reply), nil
}

// Compact raises the oldest readable revision.
func (k kvService) Compact(ctx context.Context, q *kvpb.CompactRequest) (*kvpb.CompactResponse, error) {
	s := k.s
	command := kv.Command{Kind: kv.Compact, Revision: q.Revision}
	var accepted []kv.Status
	if q.Revision == 0 {
		accepted = service.AcceptCompacted
		if err := s.linearize(ctx, service.MethodCompact); err != nil {
			return nil, err
		}
		if command.Revision = s.Backend.Machine().Revision(); command.Revision == 0 {
			return &kvpb.CompactResponse{}, nil // nothing was written yet
		}
	}
	reply, err := s.propose(ctx, service.MethodCompact, &command, 0, accepted...)
	if err != nil {
		return nil, err
	}
	return &kvpb.CompactResponse{Revision: reply.Result.Revision, OldestRevision: s.OldestRevisionAfter(&reply, command.Revision)}, nil
}
