package grpcapi

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// transportOf returns the API that a gRPC method belongs to.
func transportOf(fullMethod string) service.Transport { return service.TransportOf(fullMethod) }

// interceptEtcdStream is interceptStream with etcd's require-leader check.
func (s *Server) interceptEtcdStream(
	impl any, stream grpc.ServerStream, info *grpc.StreamServerInfo, handle grpc.StreamHandler,
) error {
	c := callOf(stream.Context())
	if c == nil { // a method that does not exist
		return handle(impl, stream)
	}
	return s.interceptStream(impl, stream, info, func(impl any, stream grpc.ServerStream) error {
		if err := s.checkLeader(c); err != nil {
			return err
		}
		return handle(impl, stream)
	})
}

// checkLeader refuses a call with etcd's require-leader flag if this node knows no leader.
//
// clientv3 cancels its watches on that refusal, and a stopping leader sends its clients to the
// other nodes just while it transfers leadership. So checkLeader uses a read barrier: that waits
// for an election that has just begun, and fails at once on a node that has been without a leader
// for longer.
func (s *Server) checkLeader(c *callState) error {
	required := slices.Contains(c.headers[rpctypes.MetadataRequireLeaderKey], rpctypes.MetadataHasLeader)
	if !required || s.Backend.Status().Role.Leader != 0 {
		return nil
	}
	_, err := s.readBarrier(c, c.method)
	return err
}

// translateError converts an error to etcd's form if the call came through etcd's API.
func (c *callState) translateError(err error) error {
	if err == nil || c.transport != service.OverEtcd {
		return err
	}
	if err = etcd.Error(err); err == rpctypes.ErrGRPCInvalidAuthToken && credentialsOf(c).Token == "" {
		return rpctypes.ErrGRPCUserEmpty // this error makes etcd's clients log in
	}
	if err == rpctypes.ErrGRPCRequestTooManyRequests && c.method == service.MethodWatches {
		// With etcd's own code, RESOURCE_EXHAUSTED, clientv3 would cancel all watches of the
		// stream.
		return status.Error(codes.Unavailable, rpctypes.ErrorDesc(err))
	}
	return err
}
