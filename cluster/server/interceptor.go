package server

import (
	"context"
	"runtime/debug"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// unary is the one interceptor of unary calls, after receive: it counts, logs at debug, refuses keys that are not the caller's, and turns a panic into INTERNAL.
func (s *Server) unary(ctx context.Context, q any, info *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (r any, err error) {
	start := time.Now()
	c := incomingOf(ctx)
	k := c.method
	s.metrics.inflight[c.transport].Inc()
	defer func() {
		if v := recover(); v != nil {
			r, err = nil, s.recovered(ctx, k, v)
		}
		s.metrics.inflight[c.transport].Dec()
		err = c.translated(err)
		s.finish(ctx, k, start, err)
		c.frames.client.end()
	}()
	if err := s.permitKey(ctx, q); err != nil {
		return nil, err
	}
	if c.transport == overEtcd {
		return s.etcdUnary(ctx, q, handle)
	}
	r, err = handle(ctx, q)
	return s.watched(ctx, r), err
}

// recovered logs a panic and is the error that the caller gets for it. Whether the call had an effect is not known.
func (s *Server) recovered(ctx context.Context, k method, v any) error {
	s.log.panicked(s.log.id(requestID(ctx)), overGRPC, k, v, debug.Stack())
	return status.Error(codes.Internal, "a defect in the server; the outcome is unknown")
}

// finish counts and logs one call or stream.
func (s *Server) finish(ctx context.Context, k method, start time.Time, err error) {
	t, took := incomingOf(ctx).transport, time.Since(start)
	s.metrics.count(t, k, codeIndex(err), 1)
	if !lasting[k] { // how long a stream was open is no latency
		s.metrics.observe(t, k, took)
	}
	if s.log.debugs() {
		s.log.logger.Debug("request", "request", s.log.id(requestID(ctx)), "transport", transportNames[t], "method", methodNames[k],
			"code", status.Code(err).String(), "took", took)
	}
}

// lasting are the methods whose calls last for as long as their clients wish.
var lasting = [methods]bool{methodPipeline: true, methodWatches: true, methodBackup: true, methodList: true, methodWatch: true, methodKeepAlive: true, methodHealth: true, methodReflection: true}

// rightsInterval is how often a backup's caller is looked up: its stream may last for long, and asks for nothing on the way.
const rightsInterval = time.Second

// streaming is the one interceptor of streams.
func (s *Server) streaming(service any, stream grpc.ServerStream, info *grpc.StreamServerInfo, handle grpc.StreamHandler) (err error) {
	start, ctx := time.Now(), stream.Context()
	c := incomingOf(ctx)
	// Watches and etcd's streams end with their context. Pipelines and supervised watch c.over.
	withContext := c.method == methodWatch || c.mayRest() && c.transport == overEtcd
	if err = c.handle(ctx, !withContext); err == nil {
		counted := &incomingStream{ServerStream: stream, call: c}
		defer counted.end()
		if withContext || c.mayRest() { // they end by themselves when they are to
			err = s.guarded(service, counted, c.method, handle)
		} else {
			err = s.supervised(service, counted, handle)
		}
	}
	if refusal := c.finish(); refusal != nil {
		err = refusal
	}
	err = c.translated(err)
	s.finish(ctx, c.method, start, err)
	return err
}

// supervised ends a stream whose handler would go on for as long as its client wishes: when the server stops, except for watches of health, which report
// that first; when the client owes a message for too long; and a backup also when its caller may not have it any more.
func (s *Server) supervised(service any, stream *incomingStream, handle grpc.StreamHandler) error {
	k, ctx := stream.call.method, stream.Context()
	ended := make(chan error, 1)
	go func() { ended <- s.guarded(service, stream, k, handle) }()
	draining := s.draining
	if k == methodHealth {
		draining = nil
	}
	caller, rights := s.caller(ctx), time.NewTicker(rightsInterval)
	defer rights.Stop()
	if caller == nil || needs[k] == 0 {
		rights.Stop()
	}
	for {
		select {
		case err := <-ended:
			return err
		case <-draining:
			return failStopping.err("", nil)
		case <-stream.call.over:
			return errRefused
		case <-rights.C:
			if why := judge(caller.Grant(), k, nil); why != cluster.ReasonNone {
				s.logDenied("", overGRPC, k, caller.Grant())
				return s.fail(ctx, k, refusedBy(why), 0, "the access list has changed")
			}
		}
	}
}

func (s *Server) guarded(service any, stream grpc.ServerStream, k method, handle grpc.StreamHandler) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = s.recovered(stream.Context(), k, v)
		}
	}()
	return handle(service, stream)
}
