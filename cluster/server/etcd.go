package server

import (
	"context"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"
)

// etcdPrefix begins the full name of each method of etcd's API.
const etcdPrefix = "/etcdserverpb."

// newEtcd serves etcd's API, with the limits and the access list of the node's own.
func (s *Server) newEtcd() *grpc.Server {
	s.etcdKeys, s.etcdBytes, s.etcdEvents = newRoom(listedKeysMax), newRoom(etcdResponseBytesMax), newRoom(etcdEventBytesMax)
	s.etcdSmallEvents = newRoom(etcdEventBytesMax)
	g := s.newGRPCServer(grpc.StreamInterceptor(s.etcdStreaming), grpc.UnknownServiceHandler(func(_ any, stream grpc.ServerStream) error {
		name, _ := grpc.MethodFromServerStream(stream)
		return etcd.Unimplemented(name)
	}))
	etcd.Register(g, etcdNode{s}, s.o.Cluster, func(d *grpc.ServiceDesc) *grpc.ServiceDesc {
		out := s.judged(d)
		out.Methods = slices.DeleteFunc(out.Methods, func(m grpc.MethodDesc) bool { return methodOf("/"+d.ServiceName+"/"+m.MethodName) == methodOther })
		return out
	})
	g.RegisterService(s.judged(&healthpb.Health_ServiceDesc), healthService{s: s})
	return g
}

// serveEtcd accepts connections once the node has been ready, as etcd does. clientv3 spreads its requests over all nodes that complete a handshake,
// and tries no other one for a write that is refused: during a recovery, a third of the writes would fail.
func (s *Server) serveEtcd() error {
	s.readiness.join()
	for ready, changed := s.readiness.look(); !ready && !s.isDraining(); ready, changed = s.readiness.look() {
		select {
		case <-changed:
		case <-s.draining:
		}
	}
	s.readiness.leave()
	return s.etcd.Serve(s.etcdListener) // after Stop it only closes the listener
}

// transportOf is the way in which a gRPC call came.
func transportOf(fullMethod string) transport {
	if strings.HasPrefix(fullMethod, etcdPrefix) {
		return overEtcd
	}
	return overGRPC
}

func throughEtcd(ctx context.Context) bool {
	c := incomingOf(ctx)
	return c != nil && c.transport == overEtcd
}

// etcdUnary handles a unary call that was permitted.
func (s *Server) etcdUnary(ctx context.Context, q any, handle grpc.UnaryHandler) (any, error) {
	if err := s.checkLeader(incomingOf(ctx)); err != nil {
		return nil, err
	}
	response, err := handle(ctx, q)
	if err != nil {
		return nil, err
	}
	return s.etcdResponse(ctx, response)
}

func (s *Server) etcdStreaming(service any, stream grpc.ServerStream, info *grpc.StreamServerInfo, handle grpc.StreamHandler) error {
	c := incomingOf(stream.Context())
	if c == nil { // a method that does not exist
		return handle(service, stream)
	}
	return s.streaming(service, stream, info, func(service any, stream grpc.ServerStream) error {
		if err := s.checkLeader(c); err != nil {
			return err
		}
		return handle(service, &etcdStream{stream, s})
	})
}

// checkLeader refuses a client that requires a leader if this node knows none.
//
// clientv3 ends its watches at that refusal, and a stopping leader sends its clients to the other
// nodes just as it hands over. So an election gets its time: a read waits for one that has just
// begun, and is refused at once on a node that has been without a leader for longer.
func (s *Server) checkLeader(c *incoming) error {
	required := slices.Contains(c.headers[rpctypes.MetadataRequireLeaderKey], rpctypes.MetadataHasLeader)
	if !required || s.o.Backend.Status().Role.Leader != 0 {
		return nil
	}
	_, err := s.readIndex(c, c.method)
	return err
}

// translated is an error as the call's client knows it.
func (c *incoming) translated(err error) error {
	if err == nil || c.transport != overEtcd {
		return err
	}
	if err = etcd.Error(err); err == rpctypes.ErrGRPCInvalidAuthToken && grpcCaller(c).Token == "" {
		return rpctypes.ErrGRPCUserEmpty // by which clients know that they have to log in
	}
	if err == rpctypes.ErrGRPCRequestTooManyRequests && c.method == methodWatches {
		return status.Error(codes.Unavailable, rpctypes.ErrorDesc(err)) // after etcd's own code clientv3 would give up all watches of the stream
	}
	return err
}

// etcdMethods are the methods of etcd's API as this package knows them.
var etcdMethods = map[string]method{
	"KV/Range": methodRange, "KV/RangeStream": methodList, "KV/Put": methodPut, "KV/DeleteRange": methodDelete, "KV/Txn": methodTxn, "KV/Compact": methodCompact,
	"Watch/Watch":      methodWatches,
	"Lease/LeaseGrant": methodGrantLease, "Lease/LeaseRevoke": methodRevokeLease, "Lease/LeaseKeepAlive": methodKeepAlive, "Lease/LeaseTimeToLive": methodGetLease,
	"Lease/LeaseLeases":  methodListLeases,
	"Cluster/MemberList": methodMembers, "Cluster/MemberAdd": methodChangeMember, "Cluster/MemberRemove": methodChangeMember, "Cluster/MemberPromote": methodChangeMember,
	"Cluster/MemberUpdate": methodChangeMember,
	"Maintenance/Status":   methodStatus, "Maintenance/Alarm": methodStatus, "Maintenance/Defragment": methodStatus, "Maintenance/Hash": methodBackup, "Maintenance/HashKV": methodBackup,
	"Maintenance/Snapshot": methodBackup, "Maintenance/MoveLeader": methodTransferLeader,
	"Auth/Authenticate": methodAuthenticate, "Auth/AuthStatus": methodAuthenticate,
}
