package grpcapi

import (
	"context"
	"crypto/tls"
	"net"
	"path"
	"time"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"google.golang.org/grpc"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	protobuf "google.golang.org/protobuf/proto"
)

// GatewayCall is a call of etcd's API that arrives as JSON. It has the same handlers, access checks
// and metrics as a call by gRPC. Only its messages take another way.
type GatewayCall struct {
	FullMethod string
	Headers    metadata.MD
	Peer       net.Addr
	Connection *admission.Connection
	TLS        *tls.ConnectionState // nil without TLS
	Leaving    *admission.Claim     // on which handlers reserve memory for the response
	Messages   GatewayMessages
}

// GatewayMessages receives and sends the messages of a GatewayCall. A stream's handler may leave
// goroutines that call Receive and Send after Invoke has returned.
type GatewayMessages interface {
	// Open reads the request. It is called once the caller is authorized.
	Open(MessageLimits) *service.Failure
	// Receive decodes the next message, or returns io.EOF.
	Receive(protobuf.Message) error
	// ReleaseRequest frees the memory that is reserved for the request.
	ReleaseRequest()
	// Send sends a protobuf message, an *etcd.Page or a *parts.Response. size is its size as
	// protobuf.
	Send(ctx context.Context, message any, size int) error
}

// MessageLimits are the limits of a method's requests.
type MessageLimits struct {
	Budget          *admission.Budget
	BytesMax        int              // of a message, as protobuf
	DecodedBytesMax int              // of the memory that decoding adds; see DecodedBytes
	TooManyFields   *service.Failure // for a message above DecodedBytesMax
}

// DecodedBytes estimates the memory of a decoded message, apart from its keys and values.
func DecodedBytes(submessages, fields int) int {
	return submessages*submessageBytes + fields*fieldBytes
}

// StatusOf counts and logs a failure of a GatewayCall, and returns its gRPC status. ctx is that of
// the call's handler.
func (s *Server) StatusOf(ctx context.Context, f *service.Failure) error {
	return s.failOrContext(ctx, f)
}

// Invoke runs a call to its end, and returns its error as etcd's gRPC API would.
func (s *Server) Invoke(ctx context.Context, g GatewayCall) error {
	k := service.MethodOf(g.FullMethod)
	if k == service.MethodOther {
		return etcd.Unimplemented(g.FullMethod)
	}
	from := &peer.Peer{Addr: g.Peer, AuthInfo: frameAuthInfo{AuthInfo: authInfoOf(g.TLS)}}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	c := &callState{
		Context: peer.NewContext(metadata.NewIncomingContext(ctx, g.Headers), from),
		s:       s, method: k, transport: service.OverEtcd, began: time.Now(), headers: g.Headers,
		gateway: &g, methodName: path.Base(g.FullMethod), etcdMetrics: s.Metrics.Etcd.Method(k, g.FullMethod),
	}
	if err := s.awaitFirstReadiness(c); err != nil {
		return err
	}
	s.InitHold(&c.hold, k, g.Connection)
	defer c.hold.Close()
	c.etcdMetrics.CountStarted()
	err := s.authorizeCall(c, c)
	if err == nil {
		err = s.fail(c, g.Messages.Open(c.messageLimits()))
	}
	if err == nil {
		err = s.etcdHandlers[g.FullMethod](gatewayStream{call: c})
	}
	return c.conclude(c.began, err)
}

// messageLimits returns the limits that callState.decode applies to the messages of gRPC.
func (c *callState) messageLimits() MessageLimits {
	l := MessageLimits{c.s.Arriving, c.s.MessageBytesMax, decodedBytesMax, service.Invalid(tooManyFields)}
	switch {
	case c.method.IsPublic():
		l.Budget, l.BytesMax = c.s.Anonymous, publicMessageBytesMax
	case c.hasShortMessages():
		l.BytesMax = c.s.streamMessageBytesMax()
	case c.method == service.MethodTxn:
		l.DecodedBytesMax, l.TooManyFields = txnDecodedBytesMax, c.s.TxnTooLarge()
	}
	return l
}

// gatewayRegistrar registers etcd's services with gRPC, and keeps their handlers for Invoke.
type gatewayRegistrar struct {
	s    *Server
	grpc *grpc.Server
}

// RegisterService implements grpc.ServiceRegistrar.
func (r gatewayRegistrar) RegisterService(d *grpc.ServiceDesc, impl any) {
	s := r.s
	r.grpc.RegisterService(s.withAuth(d), impl)
	for _, m := range d.Methods {
		s.etcdHandlers["/"+d.ServiceName+"/"+m.MethodName] = func(stream gatewayStream) error {
			return s.handleWithRecovery(impl, stream, func(impl any, _ grpc.ServerStream) error {
				s.Metrics.Inflight[service.OverEtcd].Inc()
				defer s.Metrics.Inflight[service.OverEtcd].Dec()
				r, err := m.Handler(impl, stream.call, stream.RecvMsg, s.handleUnary)
				if err != nil {
					return err
				}
				return stream.SendMsg(r)
			})
		}
	}
	for _, m := range d.Streams {
		s.etcdHandlers["/"+d.ServiceName+"/"+m.StreamName] = func(stream gatewayStream) error {
			return s.interceptEtcdStream(impl, stream, nil, m.Handler)
		}
	}
}

// gatewayStream is a GatewayCall as the handlers of gRPC's streams need it. They send no metadata.
type gatewayStream struct {
	grpc.ServerStream // nil
	call              *callState
}

func (g gatewayStream) Context() context.Context { return g.call }

func (g gatewayStream) RecvMsg(message any) error {
	m := message.(protobuf.Message)
	err := g.call.gateway.Messages.Receive(m)
	g.call.etcdMetrics.CountReceived(protobuf.Size(m))
	return err
}

func (g gatewayStream) SendMsg(message any) error {
	g.call.leaveGate()
	if err := g.call.holdResponse(message); err != nil {
		return err
	}
	return g.call.gateway.Messages.Send(g.call, message, g.call.measure(message))
}
