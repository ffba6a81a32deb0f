package etcd

import (
	"context"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/protobuf/proto"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
)

type kvService struct {
	pb.UnimplementedKVServer
	*service
}

// Put writes a key.
func (s kvService) Put(ctx context.Context, q *pb.PutRequest) (*pb.PutResponse, error) {
	if err := checkPut(q); err != nil {
		return nil, err
	}
	if q.Lease < 0 {
		return nil, rpctypes.ErrGRPCLeaseNotFound
	}
	if q.PrevKv {
		o, r, err := s.one(ctx, putOf(q), proto.Size(q))
		if err != nil {
			return nil, s.refused(ctx, q, err)
		}
		out := o.put(r)
		out.Header = s.header(o.after)
		return out, nil
	}
	reply, err := s.propose(ctx, &kv.Command{Kind: kv.Put, Key: q.Key, Value: q.Value, Lease: uint64(q.Lease), KeepValue: q.IgnoreValue, KeepLease: q.IgnoreLease},
		len(q.Key)+len(q.Value))
	if err != nil {
		return nil, s.refused(ctx, q, err)
	}
	if reply.Result.Status == kv.ConditionFailed { // the key whose value or lease was to stay does not exist
		return nil, s.refused(ctx, q, rpctypes.ErrGRPCKeyNotFound)
	}
	return &pb.PutResponse{Header: s.header(reply.Result.Revision)}, nil
}

// refused is why a put was. If neither the key nor the lease exists, etcd reports the lease, and the store the key.
func (s *service) refused(ctx context.Context, q *pb.PutRequest, err error) error {
	if q.Lease != 0 && Error(err) == rpctypes.ErrGRPCKeyNotFound && s.node.Linearize(ctx) == nil {
		if _, found := s.node.Machine().Lease(uint64(q.Lease)); !found {
			return rpctypes.ErrGRPCLeaseNotFound
		}
	}
	return err
}

// DeleteRange deletes a key, or all keys of a range.
func (s kvService) DeleteRange(ctx context.Context, q *pb.DeleteRangeRequest) (*pb.DeleteRangeResponse, error) {
	if err := checkDelete(q); err != nil {
		return nil, err
	}
	if q.PrevKv || len(q.RangeEnd) > 0 {
		o, r, err := s.one(ctx, deleteOf(q), proto.Size(q))
		if err != nil {
			return nil, err
		}
		out := o.delete(r)
		out.Header = s.header(o.after)
		return out, nil
	}
	reply, err := s.propose(ctx, &kv.Command{Kind: kv.Delete, Key: q.Key}, len(q.Key))
	if err != nil {
		return nil, err
	}
	out := &pb.DeleteRangeResponse{Header: s.header(reply.Result.Revision)}
	if reply.Result.Existed {
		out.Deleted = 1
	}
	return out, nil
}

// one applies one operation as a transaction, for what a plain command doesn't return.
func (s kvService) one(ctx context.Context, op kv.Op, bytes int) (*responseBuilder, *kv.OpResponse, error) {
	o, t, err := s.apply(ctx, &kv.Txn{Then: []kv.Op{op}}, bytes)
	if err != nil {
		return nil, nil, err
	}
	return o, &t.Ops[0], nil
}

func (s kvService) apply(ctx context.Context, t *kv.Txn, bytes int) (*responseBuilder, *kv.TxnResponse, error) {
	reply, err := s.propose(ctx, &kv.Command{Kind: kv.Transaction, Txn: t}, bytes)
	switch {
	case err != nil:
		return nil, nil, err
	case reply.Result.Status == kv.ConditionFailed:
		return nil, nil, rpctypes.ErrGRPCKeyNotFound
	}
	o := &responseBuilder{after: reply.Result.Revision, changes: reply.Result.Changed > 0}
	if reply.Txn != nil && !reply.Txn.ReadsUnavailable {
		return o, reply.Txn, nil
	}
	e := evaluation{service: s.service, ctx: ctx, before: o.after - min(reply.Result.Changed, 1), after: o.after}
	if s.node.Linearize(ctx) == nil {
		if response, err := e.txn(t); err == nil {
			return o, response, nil
		}
	}
	return nil, nil, errUnanswered // it has taken effect, and any other error would look like a refusal
}

// evaluate answers a transaction that writes nothing.
func (s kvService) evaluate(ctx context.Context, t *kv.Txn, serializable bool, bytes int) (*responseBuilder, *kv.TxnResponse, error) {
	if err := s.beginRead(ctx, serializable); err != nil {
		return nil, nil, err
	}
	m := s.node.Machine()
	revision, bounds := m.Revision(), m.Bounds()
	if m.Released() {
		return nil, nil, rpctypes.ErrGRPCNoLeader
	}
	if err := t.Validate(&bounds, kv.TxnOperationsLimit); err != nil {
		return nil, nil, Invalid(err)
	}
	e := evaluation{service: s.service, ctx: ctx, before: revision, after: revision}
	response, err := e.txn(t)
	if reasonOf(err) == outcome.ReasonCompacted && s.node.Machine().Compacted() > revision { // meanwhile; without a history each write does that
		return s.apply(ctx, t, bytes)
	}
	return &responseBuilder{after: revision}, response, err
}

// Txn applies one of two lists of operations.
func (s kvService) Txn(ctx context.Context, q *pb.TxnRequest) (*pb.TxnResponse, error) {
	err := checkTxn(q, operationsMax)
	if err != nil {
		return nil, err
	}
	var o *responseBuilder
	var response *kv.TxnResponse
	t := txnOf(q, s.node.Machine().Compacted())
	if reads, serializable := readsOnly(q); reads {
		o, response, err = s.evaluate(ctx, t, serializable, proto.Size(q))
	} else {
		o, response, err = s.apply(ctx, t, proto.Size(q))
	}
	if err != nil {
		return nil, err
	}
	out := o.txn(q, response)
	out.Header = s.header(o.after)
	return out, nil
}

// Compact makes older revisions unreadable. There is nothing physical to wait for.
//
// Only a revision that a client has compacted before is refused. That the history's limits have
// removed it is no error of a client like kube-apiserver, which compacts on a schedule.
func (s kvService) Compact(ctx context.Context, q *pb.CompactionRequest) (*pb.CompactionResponse, error) {
	if err := s.node.Linearize(ctx); err != nil {
		return nil, err
	}
	switch floor := s.node.Machine().CompactedByRequest(); {
	case q.Revision < 0, floor > 0 && q.Revision <= revisionOut(floor): // the store would take a repeated compaction
		return nil, rpctypes.ErrGRPCCompacted
	case q.Revision <= 1:
		return &pb.CompactionResponse{Header: s.now()}, nil
	}
	reply, err := s.propose(ctx, &kv.Command{Kind: kv.Compact, Revision: uint64(q.Revision) - 1}, 0)
	if reasonOf(err) == outcome.ReasonCompacted {
		return &pb.CompactionResponse{Header: s.now()}, nil
	}
	if err != nil {
		return nil, err
	}
	_ = s.node.Linearize(ctx) // so that this node has applied it, for which catchUp has no revision to go by; it is done in any case
	return &pb.CompactionResponse{Header: s.header(reply.Result.Revision)}, nil
}
