package grpcapi

import (
	"context"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// ttlService implements lockstep.kv.v1.TTL. Its method is documented in the .proto file.
type ttlService struct {
	kvpb.UnimplementedTTLServer
	s *Server
}

// errKeyTTLVersion refuses the call instead of upgrading the data version. `lockstep kv put --ttl`
// uses this call. Earlier releases served that command, so it must not make a downgrade to them
// impossible.
var errKeyTTLVersion = status.Error(codes.Unimplemented, "a put with a time to live needs version 4 "+
	"of the data: grant a lease and put the key with it, or switch with "+service.SwitchToVersion4)

func (t ttlService) Put(ctx context.Context, q *kvpb.PutWithTTLRequest) (*kvpb.PutResponse, error) {
	s := t.s
	if q.TtlMillis == 0 {
		return nil, s.fail(ctx, service.Invalid("ttl_millis is missing"))
	}
	switch has, f := s.HasKeyTTL(ctx); {
	case f != nil:
		return nil, s.failOrContext(ctx, f)
	case !has:
		return nil, errKeyTTLVersion
	}
	return write[*kvpb.PutResponse](ctx, s, q)
}
