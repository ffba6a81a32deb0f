package httpapi

import (
	"net/http"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"
)

// withTracing wraps a handler to start a span for each request that has a route. Without a tracer
// it returns the handler unchanged.
func (s *Server) withTracing(handle http.HandlerFunc) http.HandlerFunc {
	if s.Tracer == nil {
		return handle
	}
	return func(w http.ResponseWriter, r *http.Request) {
		if matched, _ := matchPath(r.URL.Path); matched == nil {
			handle(w, r)
			return
		}
		ctx := s.Tracer.Begin(r.Context(), r.Header.Get("Traceparent"), strings.Join(r.Header["Tracestate"], ","),
			service.MethodOther.String(), service.SpanOptions[service.OverHTTP]...)
		defer trace.SpanFromContext(ctx).End()
		handle(w, r.WithContext(ctx))
	}
}

// annotateSpan sets the name and the status of the request's span, which are unknown when it
// starts.
func (x *exchange) annotateSpan() {
	if x.s.Tracer == nil {
		return
	}
	span := trace.SpanFromContext(x.r.Context())
	span.SetName(x.Method.String())
	span.SetAttributes(attribute.Int("http.response.status_code", x.status),
		attribute.String("lockstep.request", x.RequestID))
	if x.status >= http.StatusInternalServerError {
		span.SetStatus(codes.Error, http.StatusText(x.status))
	}
}
