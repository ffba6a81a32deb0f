package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server/statuspage"
	"github.com/lockstepdb/lockstep/kv"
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

// Server serves clients of one node. Start it once; after Stop it is of no more use.
type Server struct {
	o               Options
	metrics         *metrics
	log             *requestLog
	uploads         *uploads
	openCalls       *uploads // the same for gRPC's health checks and reflection, which anybody may call, so that they and the store's own calls have room of their own
	decoded         *room    // what messages grow by when they are decompressed or decoded
	readiness       readiness
	rates           *rates // nil: no bound
	document        *openapi
	history         *statuspage.History
	began           time.Time
	entrance        *replica.Entrance
	listed          *replica.Budget // keys, see listedKeysMax
	etcdKeys        *room           // the same for the ranges of etcd's API
	etcdBytes       *room           // see etcdResponseBytesMax
	etcdEvents      *room           // see etcdEventBytesMax
	etcdSmallEvents *room           // see etcdSmallEventBytesMax
	watches         watches
	id              uint64 // this node

	http  *http.Server
	admin *http.Server
	grpc  *grpc.Server // made by Start, since it has goroutines from the beginning
	etcd  *grpc.Server // the same for etcd's clients; nil: there is none

	grpcListener *listener // set by Start
	etcdListener *listener // the same; nil: there is none

	draining chan struct{} // closed by Stop
	stopOnce sync.Once
	serving  sync.WaitGroup // the goroutines that accept
	failed   chan error     // of those; one element each
}

// Listeners are what a Server serves on. It closes them.
type Listeners struct {
	HTTP, GRPC net.Listener
	Admin      net.Listener // nil: not served
	Etcd       net.Listener // for etcd's clients; nil: not served
}

// New returns a server that is not started yet. An error names the option that is out of bounds, or a metric that is
// registered already.
func New(o Options) (*Server, error) {
	o = o.WithDefaults()
	if err := o.validate(); err != nil {
		return nil, err
	}
	o.CORSOrigins = slices.Clone(o.CORSOrigins)
	for i, text := range o.CORSOrigins {
		origin, err := ParseOrigin(text)
		if err != nil {
			return nil, fmt.Errorf("server: CORSOrigins has %q: %w", text, err)
		}
		o.CORSOrigins[i] = origin
	}
	m, err := newMetrics(o.Registerer)
	if err != nil {
		return nil, fmt.Errorf("server: %w", err)
	}
	document, err := parseOpenAPI(openapiSource)
	if err != nil {
		return nil, fmt.Errorf("server: openapi.yaml: %w", err)
	}
	s := &Server{o: o, metrics: m, document: document, id: o.Backend.Status().ID, draining: make(chan struct{}), failed: make(chan error, 4)}
	s.readiness.ready = func() bool { return s.unready() == "" }
	largest := messageCost(int64(o.requestBytesMax()) + messageBytesSlack)
	s.uploads, s.openCalls = newUploads(o.ReceivingBytesMax, largest), newUploads(o.ReceivingBytesMax, largest)
	s.decoded = newRoom(int(o.ReceivingBytesMax / 2))
	s.rates = newRates(o.RateMax, o.RateBurst)
	s.entrance = replica.NewEntrance(kv.Options{KeyBytesMax: o.KeyBytesMax, ValueBytesMax: o.ValueBytesMax}, o.InflightBytesMax, o.FollowerReads)
	s.entrance.AllowLongKeys(s.holdsLongKeys)
	s.listed = replica.NewBudget(listedKeysMax)
	s.log = newRequestLog(o.Logger, s.id, time.Now())
	s.watches.begin(s)
	if o.Registerer != nil {
		if err := o.Registerer.Register(&s.watches); err != nil {
			return nil, fmt.Errorf("server: %w", err)
		}
	}
	s.history, s.began = statuspage.NewHistory(), time.Now()
	s.http = s.newHTTP()
	s.admin = &http.Server{Handler: s.AdminHandler(), ConnContext: withConnection, ReadHeaderTimeout: o.ReadHeaderTimeout, IdleTimeout: o.IdleTimeout,
		MaxHeaderBytes: o.HeaderBytesMax, ErrorLog: slog.NewLogLogger(o.Logger.Handler(), slog.LevelDebug)}
	return s, nil
}

func (s *Server) newHTTP() *http.Server {
	protocols := new(http.Protocols)
	protocols.SetHTTP1(true)
	// A path may name the longest key that etcd's API writes. With every byte escaped it would take
	// three times as much on each connection, so such a key goes into the body of a transaction.
	headerBytes := s.o.HeaderBytesMax
	if len(s.o.EtcdAddresses) > 0 {
		headerBytes = max(headerBytes, kv.KeyBytesLimit+headerBytesSlack)
	}
	return &http.Server{
		Handler:           s.HTTPHandler(),
		Protocols:         protocols,
		ConnContext:       withConnection,
		ReadHeaderTimeout: s.o.ReadHeaderTimeout,                                // bodies have a deadline of their own, see exchange.body
		WriteTimeout:      s.o.RequestTimeout + answerGrace + 2*s.o.BodyTimeout, // so have answers, see exchange.header
		IdleTimeout:       s.o.IdleTimeout,
		MaxHeaderBytes:    headerBytes,
		ErrorLog:          slog.NewLogLogger(s.o.Logger.Handler(), slog.LevelDebug),
	}
}

// Sizes of gRPC connections. Windows of a fixed size spare the pings by which gRPC would measure one.
const (
	grpcBufferBytes           = 64 << 10
	grpcStreamWindowBytes     = beginningBytesMax // gRPC widens it for a longer message, and frames keeps that back until there is room
	grpcConnectionWindowBytes = 4 << 20
)

// grpcWorkers goroutines handle calls and keep their stacks; a call that finds none free gets a new one, whose stack has to grow twice.
const grpcWorkers = 256

// keepalivePingMin is how often a client may ping; one that pings more often is disconnected.
const keepalivePingMin = 5 * time.Second

// grpcCredentials are those of Options.TLS.
func (s *Server) grpcCredentials() credentials.TransportCredentials {
	if s.o.TLS == nil {
		return insecure.NewCredentials()
	}
	return credentials.NewTLS(s.o.TLS)
}

func (s *Server) newGRPC() *grpc.Server {
	g := s.newGRPCServer(grpc.StreamInterceptor(s.streaming))
	g.RegisterService(s.judged(&kvpb.KV_ServiceDesc), kvService{s: s})
	g.RegisterService(s.judged(&kvpb.Lease_ServiceDesc), leaseService{s: s})
	g.RegisterService(s.judged(&kvpb.TTL_ServiceDesc), ttlService{s: s})
	g.RegisterService(s.judged(&kvpb.Cluster_ServiceDesc), clusterService{s: s})
	g.RegisterService(s.judged(&healthpb.Health_ServiceDesc), healthService{s: s})
	reflection.Register(g)
	return g
}

// newGRPCServer returns a server without services.
func (s *Server) newGRPCServer(own ...grpc.ServerOption) *grpc.Server {
	return grpc.NewServer(append(own,
		grpc.Creds(accounted{s.grpcCredentials(), s}),
		grpc.InTapHandle(s.opened),
		grpc.UnaryInterceptor(s.tracedUnary()),
		grpc.ForceServerCodecV2(codec{encoding.GetCodecV2(proto.Name)}),
		//lint:ignore SA1019 its replacement would change gzip for the whole process
		grpc.RPCDecompressor(keepCompressed{}),
		grpc.MaxRecvMsgSize(s.o.MessageBytesMax),
		grpc.MaxConcurrentStreams(uint32(s.o.StreamsMax)),
		grpc.MaxHeaderListSize(uint32(s.o.HeaderBytesMax)),
		grpc.ConnectionTimeout(s.o.ReadHeaderTimeout),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: keepalivePingMin, PermitWithoutStream: true}),
		grpc.KeepaliveParams(keepalive.ServerParameters{MaxConnectionIdle: s.o.IdleTimeout, Time: s.o.SilenceMax / 4 * 3, Timeout: s.o.SilenceMax / 4}),
		grpc.WriteBufferSize(grpcBufferBytes),
		grpc.ReadBufferSize(0), // frames has one
		grpc.StaticStreamWindowSize(grpcStreamWindowBytes),
		grpc.StaticConnWindowSize(grpcConnectionWindowBytes),
		grpc.WaitForHandlers(true),
		grpc.NumStreamWorkers(grpcWorkers),
	)...)
}

// HTTPHandler answers what the public HTTP address does. It reads http.Request.RequestURI, so that it must not stand
// behind a mux, which would clean paths.
func (s *Server) HTTPHandler() http.Handler { return s.tracedHTTP(s.serveHTTP) }

// Start serves on the listeners and returns at once. A listener that fails later is told by Failed.
func (s *Server) Start(l Listeners) error {
	if l.HTTP == nil || l.GRPC == nil {
		return errors.New("server: listeners for HTTP and gRPC are required")
	}
	if s.isDraining() {
		return errors.New("server: stopped")
	}
	s.grpc, s.grpcListener = s.newGRPC(), s.limited("grpc", l.GRPC, s.o.ConnectionsMax)
	s.grpcListener.writeTimeout = s.o.BodyTimeout
	s.serve("http", func() error { return s.http.Serve(s.secured(s.limited("http", l.HTTP, s.o.ConnectionsMax))) })
	s.serve("grpc", func() error { return s.grpc.Serve(s.grpcListener) })
	if l.Etcd != nil {
		s.etcd, s.etcdListener = s.newEtcd(), s.limited("etcd", l.Etcd, s.o.ConnectionsMax)
		s.etcdListener.writeTimeout = s.o.BodyTimeout
		s.serve("etcd", s.serveEtcd)
	}
	if l.Admin != nil {
		admin := s.limited("admin", l.Admin, s.o.AdminConnectionsMax)
		admin.writeTimeout = s.o.BodyTimeout
		s.serve("admin", func() error { return s.admin.Serve(admin) })
		s.serving.Go(s.watch)
	}
	return nil
}

func (s *Server) limited(name string, l net.Listener, max int) *listener {
	return &listener{Listener: l, max: int64(max), replaces: true, open: s.metrics.connections.WithLabelValues(name), refused: s.metrics.turnedAway.WithLabelValues(name)}
}

// secured wraps the outermost listener: net/http makes the handshake on the connection's own goroutine, and tells a client that speaks
// plain text so, only if it sees the connection of TLS itself.
func (s *Server) secured(l net.Listener) net.Listener {
	if s.o.TLS == nil {
		return l
	}
	return tls.NewListener(l, s.o.TLS)
}

func (s *Server) serve(name string, accept func() error) {
	s.serving.Add(1)
	go func() {
		defer s.serving.Done()
		err := accept()
		if err == nil || errors.Is(err, http.ErrServerClosed) || errors.Is(err, grpc.ErrServerStopped) || s.isDraining() {
			return
		}
		s.failed <- fmt.Errorf("server: %s: %w", name, err)
	}()
}

// Failed tells when a listener broke while the server was not stopping.
func (s *Server) Failed() <-chan error { return s.failed }

// Stop ends gracefully: health and readiness turn negative, nothing new is accepted, what is in flight gets its answer,
// pipeline streams end behind their last result. When ctx ends first, connections are cut and ctx's error is returned;
// operations without an answer are then unknown to their callers. The admin address is closed last.
func (s *Server) Stop(ctx context.Context) error {
	s.stopOnce.Do(func() {
		close(s.draining)
		s.watches.stop()
	})
	var stopping sync.WaitGroup
	stopping.Go(func() { stopGRPC(ctx, s.grpc) })
	stopping.Go(func() { stopGRPC(ctx, s.etcd) })
	err := stopHTTP(ctx, s.http)
	stopping.Wait()
	if adminErr := stopHTTP(ctx, s.admin); err == nil {
		err = adminErr
	}
	s.serving.Wait()
	if err == nil {
		err = ctx.Err()
	}
	return err
}

func stopHTTP(ctx context.Context, h *http.Server) error {
	err := h.Shutdown(ctx)
	if err != nil {
		h.Close()
	}
	return err
}

func stopGRPC(ctx context.Context, g *grpc.Server) {
	if g == nil {
		return
	}
	drained := make(chan struct{})
	go func() {
		g.GracefulStop()
		close(drained)
	}()
	select {
	case <-drained:
	case <-ctx.Done():
		g.Stop()
		<-drained
	}
}

// isDraining says that Stop was called.
func (s *Server) isDraining() bool {
	select {
	case <-s.draining:
		return true
	default:
		return false
	}
}

// stopping says that this server or its node stops.
func (s *Server) stopping() bool {
	select {
	case <-s.o.Backend.Stopping():
		return true
	default:
		return s.isDraining()
	}
}

// node is this node's id.
func (s *Server) node() uint64 { return s.id }
