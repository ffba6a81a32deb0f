package kvconvert

import (
	"strings"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/protoadapt"
)

// ReasonName returns a reason as a gRPC ErrorInfo and an HTTP problem document write it.
func ReasonName(r kvpb.Reason) string { return strings.TrimPrefix(r.String(), "REASON_") }

// Error returns the error of a failed call: s with an ErrorInfo, which holds the reason and the
// metadata, and with further details.
func Error(s *status.Status, r kvpb.Reason, metadata map[string]string, details ...protoadapt.MessageV1) error {
	info := &errdetails.ErrorInfo{Reason: ReasonName(r), Domain: "lockstep", Metadata: metadata}
	s, err := s.WithDetails(append([]protoadapt.MessageV1{info}, details...)...)
	if err != nil {
		panic(err) // only for an OK status or a message that cannot be marshalled
	}
	return s.Err()
}
