package grpcapi

import (
	"net"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"google.golang.org/grpc"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
)

// etcdStreamsFactor times Options.StreamsMax streams may be open on a connection to etcd's port.
// etcd has no limit, and some clients, such as jetcd, open a stream for each watch. At the limit
// all their other calls wait.
const etcdStreamsFactor = 16

// NewEtcdServer returns the server of etcd's API. It shares the limits and the access list with
// Lockstep's own API.
func (s *Server) NewEtcdServer() *grpc.Server {
	g := s.newGRPCServer(etcdStreamsFactor*s.StreamsMax, grpc.StreamInterceptor(s.interceptEtcdStream),
		grpc.UnknownServiceHandler(func(_ any, stream grpc.ServerStream) error {
			name, _ := grpc.MethodFromServerStream(stream)
			return etcd.Unimplemented(name)
		}))
	etcd.Register(gatewayRegistrar{s, g}, etcdNode{s}, s.Cluster, func(d *grpc.ServiceDesc) *grpc.ServiceDesc {
		served := *d
		served.Methods = slices.DeleteFunc(slices.Clone(d.Methods), func(m grpc.MethodDesc) bool {
			return service.MethodOf("/"+d.ServiceName+"/"+m.MethodName) == service.MethodOther
		})
		return &served
	})
	g.RegisterService(s.withAuth(&healthpb.Health_ServiceDesc), healthService{s: s})
	s.AddEtcdMetrics(g)
	return g
}

// firstReadinessInterval is how often a node that starts checks whether it is ready. It is short,
// because clients wait for that to resume their watches.
const firstReadinessInterval = 20 * time.Millisecond

// ServeEtcd serves g on l, but accepts connections only after the node has first become ready, as
// etcd does. clientv3 balances its requests over all nodes that complete a handshake, and does not
// retry a refused write on another node. So while one node of three recovers, a third of the writes
// would fail.
func (s *Server) ServeEtcd(g *grpc.Server, l net.Listener) error {
	s.readiness.subscribe() // so that a new stream finds out how long an outage has lasted
	defer s.readiness.unsubscribe()
	for !s.wasReady() && !s.IsDraining() {
		time.Sleep(firstReadinessInterval)
	}
	return g.Serve(l) // after Stop, Serve only closes the listener
}

// wasReady reports whether the node has been ready since its start.
func (s *Server) wasReady() bool {
	select {
	case <-s.WasReady:
		return true
	default:
		return s.UnreadyReason() == "" // which closes WasReady
	}
}
