package server

import (
	"context"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// ttlService answers lockstep.kv.v1.TTL.
type ttlService struct {
	kvpb.UnimplementedTTLServer
	s *Server
}

// errKeyTTLVersion refuses the call instead of switching the version. `lockstep kv put --ttl` uses
// it, and a command that earlier releases served must not end the way back to them.
var errKeyTTLVersion = status.Error(codes.Unimplemented, "a put with a time to live needs version 4 "+
	"of the data: grant a lease and put the key with it, or switch with "+switchToVersion4)

func (t ttlService) Put(ctx context.Context, q *kvpb.PutWithTTLRequest) (*kvpb.PutResponse, error) {
	s := t.s
	if q.TtlMillis == 0 {
		return nil, s.fail(ctx, methodPut, failInvalid, 0, "ttl_millis is missing")
	}
	switch has, f := s.hasKeyTTL(ctx); {
	case f != nil:
		return nil, s.failOrContext(ctx, methodPut, f, 0)
	case !has:
		return nil, errKeyTTLVersion
	}
	return s.put(ctx, &kv.Command{
		Kind: kv.Put, Key: q.Key, Value: q.Value, KeyTTLMillis: q.TtlMillis,
		Condition: kv.Condition(q.Condition), ConditionRevision: q.ConditionRevision,
		Session: q.Session, Sequence: q.Sequence, Acknowledged: q.Acknowledged,
	}, q.Condition)
}

// hasKeyTTL reports whether the cluster has switched to the version in which a put with a time to
// live is one command. Before it denies that, it catches up with the leader: a node that lags
// would otherwise treat a retry differently from the node that took the first attempt.
func (s *Server) hasKeyTTL(ctx context.Context) (bool, *failure) {
	if s.o.Backend.Machine().Version() >= kv.KeyTTLVersion {
		return true, nil
	}
	check := leaseCheck{s: s}
	if check.linearize(ctx); check.failed != cluster.ReasonNone {
		return false, refusedBy(check.failed)
	}
	return s.o.Backend.Machine().Version() >= kv.KeyTTLVersion, nil
}
