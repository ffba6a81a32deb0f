package grpcapi

import (
	"net"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"
)

// etcdStreamsFactor times Options.StreamsMax streams may be open on a connection to etcd's port.
// etcd has no limit, and some clients, such as jetcd, open a stream for each watch. At the limit
// all their other calls wait.
const etcdStreamsFactor = 16

// NewEtcdServer serves etcd's API, with the limits and the access list of the node's own.
func (s *Server) NewEtcdServer() *grpc.Server {
	g := s.newGRPCServer(etcdStreamsFactor*s.StreamsMax, grpc.StreamInterceptor(s.interceptEtcdStream), grpc.UnknownServiceHandler(func(_ any, stream grpc.ServerStream) error {
		name, _ := grpc.MethodFromServerStream(stream)
		return etcd.Unimplemented(name)
	}))
	etcd.Register(g, etcdNode{s}, s.Cluster, func(d *grpc.ServiceDesc) *grpc.ServiceDesc {
		out := s.withAuth(d)
		out.Methods = slices.DeleteFunc(out.Methods, func(m grpc.MethodDesc) bool {
			return service.MethodOf("/"+d.ServiceName+"/"+m.MethodName) == service.MethodOther
		})
		return out
	})
	g.RegisterService(s.withAuth(&healthpb.Health_ServiceDesc), healthService{s: s})
	return g
}

// ServeEtcd accepts connections once the node has been ready, as etcd does. clientv3 spreads its requests over all nodes that complete a handshake,
// and tries no other one for a write that is refused: during a recovery, a third of the writes would fail.
func (s *Server) ServeEtcd(g *grpc.Server, l net.Listener) error {
	s.readiness.subscribe()
	for ready, changed := s.readiness.check(); !ready && !s.IsDraining(); ready, changed = s.readiness.check() {
		select {
		case <-changed:
		case <-s.Draining:
		}
	}
	s.readiness.unsubscribe()
	return g.Serve(l) // after Stop it only closes the listener
}

// transportOf is the way in which a gRPC call came.
func transportOf(fullMethod string) service.Transport {
	if strings.HasPrefix(fullMethod, service.EtcdPrefix) {
		return service.OverEtcd
	}
	return service.OverGRPC
}

func (s *Server) interceptEtcdStream(impl any, stream grpc.ServerStream, info *grpc.StreamServerInfo, handle grpc.StreamHandler) error {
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

// checkLeader refuses a client that requires a leader if this node knows none.
//
// clientv3 ends its watches at that refusal, and a stopping leader sends its clients to the other
// nodes just as it hands over. So an election gets its time: a read waits for one that has just
// begun, and is refused at once on a node that has been without a leader for longer.
func (s *Server) checkLeader(c *callState) error {
	required := slices.Contains(c.headers[rpctypes.MetadataRequireLeaderKey], rpctypes.MetadataHasLeader)
	if !required || s.Backend.Status().Role.Leader != 0 {
		return nil
	}
	_, err := s.readBarrier(c, c.method)
	return err
}

// translateError is an error as the call's client knows it.
func (c *callState) translateError(err error) error {
	if err == nil || c.transport != service.OverEtcd {
		return err
	}
	if err = etcd.Error(err); err == rpctypes.ErrGRPCInvalidAuthToken && credentialsOf(c).Token == "" {
		return rpctypes.ErrGRPCUserEmpty // by which clients know that they have to log in
	}
	if err == rpctypes.ErrGRPCRequestTooManyRequests && c.method == service.MethodWatches {
		return status.Error(codes.Unavailable, rpctypes.ErrorDesc(err)) // after etcd's own code clientv3 would give up all watches of the stream
	}
	return err
}
