package grpcapi

import (
	"strings"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// translateError converts an error to etcd's form if the call came through etcd's API.
func (c *callState) translateError(err error) error {
	if err == nil || c.transport != service.OverEtcd {
		return err
	}
	// An evicted login is worth another attempt, unlike one that is too long; see rateError.
	if c.method == service.MethodAuthenticate && status.Code(err) == codes.ResourceExhausted &&
		strings.Contains(err.Error(), c.s.Anonymous.Holders) {
		return status.Error(codes.Unavailable, "etcdserver: too many logins at a time")
	}
	if err = etcd.Error(err); err == rpctypes.ErrGRPCInvalidAuthToken && credentialsOf(c).Token == "" {
		return rpctypes.ErrGRPCUserEmpty // this error makes etcd's clients log in
	}
	if err == rpctypes.ErrGRPCTooManyOps {
		c.s.LogTxnTooLarge(c.origin(nil))
	}
	if err == rpctypes.ErrGRPCRequestTooManyRequests && c.method == service.MethodWatches {
		// With etcd's own code, RESOURCE_EXHAUSTED, clientv3 would cancel all watches of the
		// stream.
		return status.Error(codes.Unavailable, rpctypes.ErrorDesc(err))
	}
	return err
}
