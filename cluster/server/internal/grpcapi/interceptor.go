package grpcapi

import (
	"context"
	"runtime/debug"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

// interceptUnary is the one interceptor of unary calls, after receive: it counts, logs at debug, refuses keys that are not the caller's, and turns a panic into INTERNAL.
func (s *Server) interceptUnary(ctx context.Context, q any, info *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (r any, err error) {
	start := time.Now()
	c := callOf(ctx)
	k := c.method
	s.Metrics.Inflight[c.transport].Inc()
	defer func() {
		if v := recover(); v != nil {
			r, err = nil, s.panicError(ctx, v)
		}
		c.claim.Close()
		c.finishSending()
		s.Metrics.Inflight[c.transport].Dec()
		err = c.translateError(err)
		s.recordCall(ctx, k, start, err)
		c.conn.client.EndRequest()
	}()
	if err := s.authorizeKeys(ctx, q); err != nil {
		return nil, err
	}
	if c.transport == service.OverEtcd {
		if err := s.checkLeader(c); err != nil {
			return nil, err
		}
	}
	if r, err = handle(ctx, q); err != nil {
		return nil, err
	}
	c.claim.Close() // a request holds no memory while its response waits for some
	return c.prepareResponse(r)
}

// panicError logs a panic and is the error that the caller gets for it. Whether the call had an effect is not known.
func (s *Server) panicError(ctx context.Context, v any) error {
	s.Log.Panic(s.Log.RequestID(requestID(ctx)), service.OverGRPC, callOf(ctx).method, v, debug.Stack())
	return status.Error(codes.Internal, "a defect in the server; the outcome is unknown")
}

// recordCall counts and logs one call or stream.
func (s *Server) recordCall(ctx context.Context, k service.Method, start time.Time, err error) {
	t, took := callOf(ctx).transport, time.Since(start)
	s.Metrics.CountRequests(t, k, codeIndex(err), 1)
	if !k.IsLongLived() { // how long a stream was open is no latency
		s.Metrics.ObserveDuration(t, k, took)
	}
	if s.Log.IsDebugEnabled() {
		s.Log.Logger.Debug("request", "request", s.Log.RequestID(requestID(ctx)), "transport", t.String(), "method", k.String(),
			"code", status.Code(err).String(), "took", took)
	}
}

// ReauthorizeInterval is how often a backup's caller is looked up: its stream may last for long, and asks for nothing on the way.
const ReauthorizeInterval = time.Second

// interceptStream is the one interceptor of streams.
func (s *Server) interceptStream(impl any, stream grpc.ServerStream, info *grpc.StreamServerInfo, handle grpc.StreamHandler) (err error) {
	start, ctx := time.Now(), stream.Context()
	c := callOf(ctx)
	// Watches and etcd's streams end with their context. Pipelines and supervised watch c.refused.
	withContext := c.method == service.MethodWatch || c.mayPause() && c.transport == service.OverEtcd
	if err = c.beginHandler(ctx, !withContext); err == nil {
		c.sender() // now, since the handler may send from any goroutine
		counted := &budgetedStream{ServerStream: stream, call: c}
		defer counted.end()
		if withContext || c.mayPause() { // they end by themselves when they are to
			err = s.handleWithRecovery(impl, counted, handle)
		} else {
			err = s.superviseStream(impl, counted, handle)
		}
	}
	if refusal := c.finishReceiving(); refusal != nil {
		err = refusal
	}
	c.claim.Close()
	c.finishSending()
	err = c.translateError(err)
	s.recordCall(ctx, c.method, start, err)
	return err
}

// superviseStream ends a stream whose handler would go on for as long as its client wishes: when the server stops, except for watches of health, which report
// that first; when the client owes a message for too long; and a backup also when its caller may not have it any more.
func (s *Server) superviseStream(impl any, stream *budgetedStream, handle grpc.StreamHandler) error {
	k, ctx := stream.call.method, stream.Context()
	ended := make(chan error, 1)
	go func() { ended <- s.handleWithRecovery(impl, stream, handle) }()
	draining := s.Draining
	if k == service.MethodHealth {
		draining = nil
	}
	caller, rights := s.newCaller(ctx), time.NewTicker(ReauthorizeInterval)
	defer rights.Stop()
	if caller == nil || k.IsPublic() {
		rights.Stop()
	}
	for {
		select {
		case err := <-ended:
			return err
		case <-draining:
			return statusError(service.FailStopping, nil)
		case <-stream.call.refused:
			return errRefused
		case <-rights.C:
			if f := service.Authorize(caller.Grant(), k, nil); f != nil {
				return s.deny(stream.call, caller.Grant(), f.WithDetail("the access list has changed"))
			}
		}
	}
}

func (s *Server) handleWithRecovery(impl any, stream grpc.ServerStream, handle grpc.StreamHandler) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = s.panicError(stream.Context(), v)
		}
	}()
	return handle(impl, stream)
}

// requestID is the x-request-id that the caller sent.
func requestID(ctx context.Context) string {
	if ids := metadata.ValueFromIncomingContext(ctx, service.HeaderRequestID); len(ids) > 0 {
		return ids[0]
	}
	return ""
}
