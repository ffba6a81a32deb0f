package etcdhttp

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/grpcapi"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
)

const (
	// bodyCopies times a body's length is reserved for it: for itself, and for its decoded form.
	bodyCopies = 2
	// unreservedBytesMax is the memory that decoding may add without a reservation of its own.
	unreservedBytesMax = 64 << 10
	whitespace         = " \t\r\n"
)

// Open implements grpcapi.GatewayMessages. It reads the complete body, also that of a stream: most
// clients of HTTP/1.1 read no response before they have sent it.
func (x *exchange) Open(l grpcapi.MessageLimits) *service.Failure {
	x.isAuthorized = true
	bytesMax := base64.StdEncoding.EncodedLen(l.BytesMax)
	err := x.body.Read(x.w, x.r, admission.BodyLimits{
		Budget: l.Budget, BytesMax: bytesMax, Copies: bodyCopies, Timeout: x.s.BodyTimeout,
	})
	if _, tooLong := errors.AsType[*http.MaxBytesError](err); tooLong {
		return service.Invalid(fmt.Sprintf("the request is too large: its body may have %d bytes", bytesMax))
	}
	if err != nil {
		if x.r.ProtoMajor == 1 {
			x.w.Header().Set("Connection", "close")
		}
		if err == admission.ErrEvicted {
			return service.BudgetFull(l.Budget)
		}
		return service.Invalid(fmt.Sprintf("the body ended early, or paused for more than %v (server.body-timeout)",
			x.s.BodyTimeout))
	}
	x.markReceived()
	decodedBytes := 0
	for rest := x.body.Bytes; len(rest) > 0; {
		length, cost := measureMessage(rest)
		if decodedBytes, rest = max(decodedBytes, cost), rest[length:]; !x.route.receivesStream {
			break
		}
	}
	switch {
	case decodedBytes > l.DecodedBytesMax:
		return l.TooManyFields
	case decodedBytes > unreservedBytesMax:
		if x.body.Upload == nil {
			x.body.Upload = admission.NewUpload(l.Budget, x.w, x.r)
		}
		size := admission.Size{Own: int64(bodyCopies*len(x.body.Bytes) + decodedBytes)}
		if !x.body.Upload.Reserve(x.r.Context(), size, x.s.RequestTimeout) {
			return service.BudgetFull(l.Budget)
		}
	case x.route.sendsStream:
		// As in gRPC, no budget counts a stream's requests once they have arrived.
		x.body.Bytes = bytes.Clone(x.body.Bytes) // the buffer of a chunked body may be much larger
		x.ReleaseRequest()
	}
	return nil
}

// ReleaseRequest implements grpcapi.GatewayMessages.
func (x *exchange) ReleaseRequest() {
	if x.body.Upload != nil {
		x.body.Upload.Close()
	}
}

// markReceived records that the request has been received completely.
func (x *exchange) markReceived() {
	if !x.isReceived {
		x.isReceived = true
		admission.ConnectionOf(x.r).BeginRequest()
	}
}

// unmarshalOptions allow one level for the request, two for each nested transaction, and two for an
// operation. Deeper transactions than the store's still reach its validation, which has etcd's
// error for them.
var unmarshalOptions = protojson.UnmarshalOptions{DiscardUnknown: true, RecursionLimit: 4 * kv.TxnDepthMax}

// Receive implements grpcapi.GatewayMessages. As in etcd, an empty body is an empty message, and a
// method that takes one message ignores what follows it.
func (x *exchange) Receive(m proto.Message) error {
	rest := bytes.TrimLeft(x.body.Bytes, whitespace)
	length, _ := measureMessage(rest)
	if x.body.Bytes = nil; x.route.receivesStream && length < len(rest) {
		x.body.Bytes = rest[length:]
	}
	switch {
	case length > 0:
		if err := unmarshalOptions.Unmarshal(rest[:length], m); err != nil {
			return status.Error(codes.InvalidArgument, err.Error())
		}
	case x.route.receivesStream:
		return io.EOF
	}
	return nil
}

// measureMessage returns the length of the JSON object at the start of b, and the memory that
// decoding it adds to its keys and values. Two bytes of JSON can decode to a struct of 200. It
// leaves malformed input to the decoder.
func measureMessage(b []byte) (length, decodedBytes int) {
	depth, containers, commas, inString := 0, 0, 0, false
	for length < len(b) && (depth > 0 || containers == 0) {
		switch c := b[length]; {
		case inString && c == '\\':
			length++
		case c == '"':
			inString = !inString
		case inString:
		case c == '{' || c == '[':
			depth, containers = depth+1, containers+1
		case c == '}' || c == ']':
			depth--
		case c == ',':
			commas++
		}
		length++
	}
	return min(length, len(b)), grpcapi.DecodedBytes(containers, commas)
}
