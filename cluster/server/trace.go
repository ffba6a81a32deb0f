package server

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"
	"google.golang.org/genproto/googleapis/rpc/code"
	"google.golang.org/grpc"
	grpccodes "google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/cluster/tracing"
)

// Spans have the names of methods and transports that metrics have. The instrumentation that OpenTelemetry has for net/http and gRPC is
// not used: it puts paths into spans, and paths are keys.

// spanOptions say in which way an operation came. They are made once, since most requests are not sampled.
var spanOptions = func() (o [transports][]trace.SpanStartOption) {
	for t, name := range transportNames {
		o[t] = []trace.SpanStartOption{trace.WithSpanKind(trace.SpanKindServer), trace.WithAttributes(attribute.String("lockstep.transport", name))}
	}
	return o
}()

// tracedHTTP begins the spans of requests on keys and sessions. Without a tracer it is the handler itself.
func (s *Server) tracedHTTP(handle http.HandlerFunc) http.HandlerFunc {
	if s.o.Tracer == nil {
		return handle
	}
	return func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, keyPrefix) && !slices.Contains([]string{keysPath, txnPath, compactPath, watchPath}, r.URL.Path) && !strings.HasPrefix(r.URL.Path, sessionsPath) && !strings.HasPrefix(r.URL.Path, leasesPath) {
			handle(w, r)
			return
		}
		ctx := s.o.Tracer.Begin(r.Context(), r.Header.Get("Traceparent"), strings.Join(r.Header["Tracestate"], ","),
			methodNames[methodOther], spanOptions[overHTTP]...)
		defer trace.SpanFromContext(ctx).End()
		handle(w, r.WithContext(ctx))
	}
}

// tellTrace completes the exchange's span, if it has one, by what is known in the end.
func (x *exchange) tellTrace() {
	if x.s.o.Tracer == nil {
		return
	}
	span := trace.SpanFromContext(x.r.Context())
	span.SetName(methodNames[x.method])
	span.SetAttributes(attribute.Int("http.response.status_code", x.status), attribute.String("lockstep.request", x.id))
	if x.status >= http.StatusInternalServerError {
		span.SetStatus(codes.Error, http.StatusText(x.status))
	}
}

// tracedUnary puts spans around unary calls, except health checks and the like. Without a tracer it is the interceptor itself.
func (s *Server) tracedUnary() grpc.UnaryServerInterceptor {
	if s.o.Tracer == nil {
		return s.unary
	}
	return func(ctx context.Context, q any, info *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
		k := methodOf(info.FullMethod)
		if k >= methodStatus {
			return s.unary(ctx, q, info, handle)
		}
		ctx = s.o.Tracer.Begin(ctx, strings.Join(metadata.ValueFromIncomingContext(ctx, "traceparent"), ","),
			strings.Join(metadata.ValueFromIncomingContext(ctx, "tracestate"), ","), methodNames[k], spanOptions[transportOf(info.FullMethod)]...)
		span := trace.SpanFromContext(ctx)
		defer span.End()
		r, err := s.unary(ctx, q, info, handle)
		c := status.Code(err)
		span.SetAttributes(attribute.String("rpc.response.status_code", code.Code(c).String()))
		if serversFault(c) {
			span.SetStatus(codes.Error, code.Code(c).String())
		}
		return r, err
	}
}

// serversFault says whether OpenTelemetry's conventions for gRPC count a code as an error of the server's span. The other codes are about what the
// caller sent.
func serversFault(c grpccodes.Code) bool {
	switch c {
	case grpccodes.Unknown, grpccodes.DeadlineExceeded, grpccodes.Unimplemented, grpccodes.Internal, grpccodes.Unavailable, grpccodes.DataLoss:
		return true
	}
	return false
}

// rootTrace begins a trace for one operation of a pipeline: a stream lasts too long to be one itself.
func (s *Server) rootTrace(k method) *tracing.Request {
	return s.o.Tracer.Root(methodNames[k], spanOptions[overPipeline]...)
}
