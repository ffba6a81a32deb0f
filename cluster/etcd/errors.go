package etcd

import (
	"errors"
	"strings"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// errUnanswered is returned for a write that may have taken effect. clientv3 knows it by etcd's text. The code is one that no client retries: some
// send a write again after UNAVAILABLE, which etcd uses, and clientv3 does so after DEADLINE_EXCEEDED and CANCELLED while its own context lasts.
var errUnanswered = status.Error(codes.Unknown, rpctypes.ErrorDesc(rpctypes.ErrGRPCTimeout))

// texts are etcd's errors for the reasons of the node's own API. Clients compare their texts.
var texts = map[outcome.Reason]error{
	outcome.ReasonNotLeader:        rpctypes.ErrGRPCLeaderChanged,
	outcome.ReasonNoLeader:                    rpctypes.ErrGRPCNoLeader,
	outcome.ReasonOverloaded:       rpctypes.ErrGRPCRequestTooManyRequests,
	outcome.ReasonDataFull:         rpctypes.ErrGRPCNoSpace,
	outcome.ReasonDiskFull:         rpctypes.ErrGRPCNoSpace,
	outcome.ReasonStopping:         rpctypes.ErrGRPCStopped,
	outcome.ReasonSuperseded:       rpctypes.ErrGRPCLeaderChanged,
	outcome.ReasonOutcomeUnknown:   errUnanswered,
	outcome.ReasonDeadline:         rpctypes.ErrGRPCTimeout,
	outcome.ReasonLearnerBehind:    rpctypes.ErrGRPCLearnerNotReady,
	outcome.ReasonQuorumAtRisk:     rpctypes.ErrGRPCUnhealthy,
	outcome.ReasonUnauthenticated:  rpctypes.ErrGRPCInvalidAuthToken,
	outcome.ReasonPermissionDenied: rpctypes.ErrGRPCPermissionDenied,
	outcome.ReasonCompacted:        rpctypes.ErrGRPCCompacted,
	outcome.ReasonFutureRevision:   rpctypes.ErrGRPCFutureRev,
	outcome.ReasonTxnTooLarge:      rpctypes.ErrGRPCTooManyOps,
	outcome.ReasonLeaseNotFound:    rpctypes.ErrGRPCLeaseNotFound,
	outcome.ReasonLeaseExists:      rpctypes.ErrGRPCLeaseExist,
	outcome.ReasonLeasesFull:       rpctypes.ErrGRPCRequestTooManyRequests,
	outcome.ReasonWatchersFull:     rpctypes.ErrGRPCRequestTooManyRequests,
	outcome.ReasonKeyNotFound:      rpctypes.ErrGRPCKeyNotFound,
}

// Error is an error of the node's own API as etcd's clients know it. What etcd has no word for keeps its code and text.
func Error(err error) error {
	if known := texts[reasonOf(err)]; known != nil {
		return known
	}
	return err
}

// reasonOf returns the reason of the node's own API; empty: the error is none of its.
func reasonOf(err error) outcome.Reason {
	if err == nil { // before has, which is allocated
		return outcome.ReasonNone
	}
	var has interface{ GRPCStatus() *status.Status }
	if !errors.As(err, &has) {
		return outcome.ReasonNone
	}
	for _, detail := range has.GRPCStatus().Details() {
		if info, ok := detail.(*errdetails.ErrorInfo); ok {
			return outcome.Reason(kvpb.Reason_value["REASON_"+info.Reason])
		}
	}
	return outcome.ReasonNone
}

// Invalid is a request that the store refuses before it is proposed.
func Invalid(err error) error {
	var txn *kv.TxnError
	var field *kv.InvalidError
	switch {
	case errors.As(err, &txn) && txn.Rule == kv.TxnKeyWrittenTwice:
		return rpctypes.ErrGRPCDuplicateKey
	case errors.As(err, &txn) && (txn.Rule == kv.TxnOperations || txn.Rule == kv.TxnDepth || txn.Rule == kv.TxnCount):
		return rpctypes.ErrGRPCTooManyOps
	case errors.As(err, &field) && strings.HasSuffix(field.Field, "Value") && !strings.HasSuffix(field.Field, "KeepValue"):
		return rpctypes.ErrGRPCRequestTooLarge
	}
	return status.Error(codes.InvalidArgument, "etcdserver: "+err.Error())
}

// Unimplemented is the error for a method that is not served, with what to do instead.
func Unimplemented(fullMethod string) error {
	advice := "Lockstep does not have this method"
	switch {
	case strings.HasPrefix(fullMethod, "/etcdserverpb.Auth/"):
		advice = "Lockstep has an access list instead of users and roles: see server.access-file and `lockstep token`"
	case fullMethod == "/etcdserverpb.Maintenance/Downgrade":
		advice = "Lockstep has no downgrade to a version of etcd"
	case strings.HasPrefix(fullMethod, "/lockstep."):
		advice = "this address serves etcd's API: use the node's gRPC address"
	}
	return status.Error(codes.Unimplemented, "etcdserver: "+advice)
}
