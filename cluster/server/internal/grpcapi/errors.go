package grpcapi

import (
	"context"
	"errors"
	"time"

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

// failOrContext prefers the caller's own deadline or cancellation to an outcome that is only unknown because of it.
func (s *Server) failOrContext(ctx context.Context, k service.Method, f *service.Failure, leader uint64) error {
	if err := ctx.Err(); err != nil {
		s.Metrics.CountFailure(f)
		return status.FromContextError(err).Err()
	}
	return s.fail(ctx, k, f, leader, "")
}

// fail is the error for a failure, counted and logged. detail may be empty.
func (s *Server) fail(ctx context.Context, k service.Method, f *service.Failure, leader uint64, detail string) error {
	s.Metrics.CountFailure(f)
	var hint *kvpb.LeaderHint
	if f.NeedsLeaderHint() {
		hint = s.LeaderHint(leader)
	}
	if f.Status >= 500 {
		s.logFailure(ctx, service.OverGRPC, k, f)
	}
	return statusError(f, s.FailureDetail(f, detail), hint)
}

// logFailure reports a failure that is not the caller's fault, with the request id that the caller sent, or one made now.
func (s *Server) logFailure(ctx context.Context, t service.Transport, k service.Method, f *service.Failure) {
	if suppressed, ok := s.Log.Admit(time.Now()); ok {
		s.Log.Failure(s.Log.RequestID(requestID(ctx)), t, k, f, suppressed)
	}
}

// statusMessage is the text for people.
func statusMessage(f *service.Failure, detail string) string {
	if detail == "" {
		detail = f.Detail
	}
	if detail == "" {
		return f.Title
	}
	return f.Title + ": " + detail
}

// statusError is the failure as a gRPC status with details.
func statusError(f *service.Failure, detail string, hint *kvpb.LeaderHint) error {
	details := []protoadapt.MessageV1{&errdetails.ErrorInfo{Reason: service.ReasonName(f.Reason), Domain: errorDomain, Metadata: f.Facts.Metadata()}}
	if f.RetryAfter > 0 {
		details = append(details, &errdetails.RetryInfo{RetryDelay: durationpb.New(f.RetryAfter)})
	}
	if hint != nil {
		details = append(details, protoadapt.MessageV1Of(hint))
	}
	st, err := status.New(f.Code, statusMessage(f, detail)).WithDetails(details...)
	if err != nil {
		panic(err) // only for an OK status or a message that cannot be marshalled
	}
	return st.Err()
}

// rejectionError is the error for a change of leader or members that did not come about; misfit is told if the membership is the reason.
func (s *Server) rejectionError(ctx context.Context, k service.Method, err error, misfit string) error {
	var r *cluster.Rejection
	if !errors.As(err, &r) {
		return s.failOrContext(ctx, k, service.FailUnknown, 0)
	}
	f := service.FailUnknown
	if r.Outcome == cluster.Refused {
		f = service.RefusalFor(r.Reason)
	}
	if f != service.FailMembership {
		misfit = ""
	}
	return s.fail(ctx, k, f, r.Leader, misfit)
}

// codeIndex folds codes that gRPC does not define.
func codeIndex(err error) int {
	c := uint32(status.Code(err))
	if c > uint32(codes.Unauthenticated) {
		return int(service.GRPCCodeOther)
	}
	return int(c)
}
