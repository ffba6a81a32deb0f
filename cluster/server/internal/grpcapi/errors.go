package grpcapi

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/protoadapt"
	"google.golang.org/protobuf/types/known/durationpb"
)

// errorDomain is the domain of every ErrorInfo.
const errorDomain = "lockstep"

// failOrContext is fail, except that it reports the caller's own deadline or cancellation if that
// has ended the call: the failure is then only its consequence.
func (s *Server) failOrContext(ctx context.Context, f *service.Failure) error {
	if f != nil && ctx.Err() != nil {
		s.Metrics.CountFailure(f)
		return status.FromContextError(ctx.Err()).Err()
	}
	return s.fail(ctx, f)
}

// fail counts and logs a failure, and returns its gRPC status. It returns nil if f is nil.
func (s *Server) fail(ctx context.Context, f *service.Failure) error {
	if f == nil {
		return nil
	}
	o := callOf(ctx).origin(nil)
	o.RequestID = requestID(ctx)
	return statusError(f.WithDetail(s.FailureDetail(f)), s.RecordFailure(o, f))
}

// statusMessage returns the text of a gRPC status.
func statusMessage(title, detail string) string {
	if detail == "" {
		return title
	}
	return title + ": " + detail
}

// statusError converts a failure to a gRPC status with details. hint may be nil.
func statusError(f *service.Failure, hint *kvpb.LeaderHint) error {
	details := []protoadapt.MessageV1{
		&errdetails.ErrorInfo{Reason: service.ReasonName(f.Reason), Domain: errorDomain, Metadata: f.Facts.Metadata()},
	}
	if f.RetryAfter > 0 {
		details = append(details, &errdetails.RetryInfo{RetryDelay: durationpb.New(f.RetryAfter)})
	}
	if hint != nil {
		details = append(details, protoadapt.MessageV1Of(hint))
	}
	st, err := status.New(f.Code, statusMessage(f.Title, f.Detail)).WithDetails(details...)
	if err != nil {
		panic(err) // only for an OK status or a message that cannot be marshalled
	}
	return st.Err()
}

// rejectionError returns the status for an error of Backend.Transfer, ChangeMember or Backup, or
// nil for nil. conflict becomes the detail if the request does not fit the membership.
func (s *Server) rejectionError(ctx context.Context, err error, conflict string) error {
	if err == nil {
		return nil
	}
	r, ok := errors.AsType[*cluster.Rejection](err)
	if !ok {
		return s.failOrContext(ctx, service.FailUnknown)
	}
	f := service.FailUnknown
	if r.Outcome == cluster.Refused {
		f = service.RefusalFor(r.Reason)
	}
	if r.Reason == cluster.ReasonFoundsAlone {
		conflict = fmt.Sprintf("node %d would found a second cluster if it lost its disk: list all nodes in the "+
			"setting peers of node %[1]d, restart it, and repeat the command; in Kubernetes, delete its pod instead", r.Leader)
	}
	if f == service.FailMembership {
		f = f.WithDetail(conflict)
	}
	return s.fail(ctx, f.WithLeader(r.Leader))
}

// codeIndex returns the gRPC code of an error for metrics. Codes that gRPC does not define count as
// UNKNOWN.
func codeIndex(err error) int {
	if c := status.Code(err); c <= codes.Unauthenticated {
		return int(c)
	}
	return int(codes.Unknown)
}
