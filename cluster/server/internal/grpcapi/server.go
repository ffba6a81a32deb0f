package grpcapi

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/encoding/proto"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/reflection"
)

// Server serves Lockstep's gRPC API and etcd's, each on its own listener.
type Server struct {
	*service.Service
	// openCalls is like Service.Uploads, for health checks and reflection. Those need no token, so
	// they must not share a budget with the store's calls.
	openCalls *admission.Uploads
	Decoded   *admission.Room // what messages grow by when they are decompressed or decoded
	readiness readinessMonitor

	etcdKeys        *admission.Room // like Service.ListedKeys, for the ranges of etcd's API
	etcdBytes       *admission.Room // see etcdResponseBytesMax
	etcdEvents      *admission.Room // see etcdEventBytesMax
	etcdSmallEvents *admission.Room // see etcdSmallEventBytesMax

	grpcListener *admission.Listener
	etcdListener *admission.Listener // nil if etcd's API is not served
}

// New returns the gRPC APIs of a service.
func New(core *service.Service) *Server {
	s := &Server{Service: core, openCalls: core.NewUploads(), Decoded: admission.NewRoom(int(core.ReceivingBytesMax / 2))}
	s.readiness.isReady = func() bool { return s.UnreadyReason() == "" }
	return s
}

// Sizes of gRPC connections. Windows of a fixed size spare the pings by which gRPC would measure one.
const (
	grpcBufferBytes           = 64 << 10
	grpcStreamWindowBytes     = admission.BeginningBytesMax // gRPC widens it for a longer message, and frames keeps that back until there is room
	grpcConnectionWindowBytes = 4 << 20
)

// grpcWorkers goroutines handle calls and keep their stacks; a call that finds none free gets a new one, whose stack has to grow twice.
const grpcWorkers = 256

// keepalivePingMin is how often a client may ping; one that pings more often is disconnected.
const keepalivePingMin = 5 * time.Second

// grpcCredentials are those of Options.TLS.
func (s *Server) grpcCredentials() credentials.TransportCredentials {
	if s.TLS == nil {
		return insecure.NewCredentials()
	}
	return credentials.NewTLS(s.TLS)
}

// NewNativeServer returns the server of Lockstep's own API, which the caller serves on l.
func (s *Server) NewNativeServer(l *admission.Listener) *grpc.Server {
	s.grpcListener = l
	g := s.newGRPCServer(grpc.StreamInterceptor(s.interceptStream))
	g.RegisterService(s.withAuth(&kvpb.KV_ServiceDesc), kvService{s: s})
	g.RegisterService(s.withAuth(&kvpb.Lease_ServiceDesc), leaseService{s: s})
	g.RegisterService(s.withAuth(&kvpb.TTL_ServiceDesc), ttlService{s: s})
	g.RegisterService(s.withAuth(&kvpb.Cluster_ServiceDesc), clusterService{s: s})
	g.RegisterService(s.withAuth(&healthpb.Health_ServiceDesc), healthService{s: s})
	reflection.Register(g)
	return g
}

// newGRPCServer returns a server without services.
func (s *Server) newGRPCServer(own ...grpc.ServerOption) *grpc.Server {
	return grpc.NewServer(append(own,
		grpc.Creds(accounted{s.grpcCredentials(), s}),
		grpc.InTapHandle(s.opened),
		grpc.UnaryInterceptor(s.unaryInterceptor()),
		grpc.ForceServerCodecV2(codec{encoding.GetCodecV2(proto.Name)}),
		//lint:ignore SA1019 its replacement would change gzip for the whole process
		grpc.RPCDecompressor(keepCompressed{}),
		grpc.MaxRecvMsgSize(s.MessageBytesMax),
		grpc.MaxConcurrentStreams(uint32(s.StreamsMax)),
		grpc.MaxHeaderListSize(uint32(s.HeaderBytesMax)),
		grpc.ConnectionTimeout(s.ReadHeaderTimeout),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: keepalivePingMin, PermitWithoutStream: true}),
		grpc.KeepaliveParams(keepalive.ServerParameters{MaxConnectionIdle: s.IdleTimeout, Time: s.SilenceMax / 4 * 3, Timeout: s.SilenceMax / 4}),
		grpc.WriteBufferSize(grpcBufferBytes),
		grpc.ReadBufferSize(0), // frames has one
		grpc.StaticStreamWindowSize(grpcStreamWindowBytes),
		grpc.StaticConnWindowSize(grpcConnectionWindowBytes),
		grpc.WaitForHandlers(true),
		grpc.NumStreamWorkers(grpcWorkers),
	)...)
}
