package etcdhttp

import (
	"context"
	"encoding/json"
	"math"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/grpcapi"
	"github.com/lockstepdb/lockstep/cluster/server/internal/portmux"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

// exchange is one HTTP request and its response. It implements grpcapi.GatewayMessages.
type exchange struct {
	s     *server
	w     http.ResponseWriter
	r     *http.Request
	conn  *portmux.Conn
	route route
	began time.Time

	isAuthorized bool // the call has passed the access list

	// See request.go.
	body       admission.Body // what Receive has not decoded yet
	isReceived bool           // the request is complete, so the connection counts as busy

	download *admission.Transfer
	// mu guards the response, since a stream's goroutines may outlive its handler.
	mu        sync.Mutex
	hasHeader bool
	isEnded   bool // nothing more may be sent
	isBroken  bool // a message is incomplete
}

// invoke runs the call of a route, and sends its error.
func (x *exchange) invoke(route route) {
	x.route, x.download = route, admission.NewDownload(x.s.Leaving, x.w, x.r)
	ctx, cancel, err := withTimeout(x.r.Context(), x.r.Header.Get("Grpc-Timeout"))
	defer cancel()
	if err == nil {
		err = x.s.Invoke(ctx, grpcapi.GatewayCall{
			FullMethod: route.fullMethod, Headers: metadataOf(x.r.Header), Peer: x.conn.RemoteAddr(), TLS: x.conn.TLS,
			Leaving: &x.download.Claim, Messages: x, Connection: admission.ConnectionOf(x.r),
		})
	}
	if status.Code(err) == codes.Canceled && ctx.Err() == context.DeadlineExceeded {
		err = status.FromContextError(ctx.Err()).Err() // a gRPC client reports that by itself
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.isEnded = true; err != nil && !x.isBroken {
		failure := status.Convert(err)
		x.writeError(httpStatus(failure.Code()), failure.Code(), failure.Message())
	}
}

// timeoutUnits are the units of the header Grpc-Timeout, by their letters.
var timeoutUnits = map[string]time.Duration{
	"H": time.Hour, "M": time.Minute, "S": time.Second, "m": time.Millisecond, "u": time.Microsecond, "n": 1,
}

// withTimeout applies the header Grpc-Timeout, such as 5S or 200m. As in etcd, 0 means no timeout.
func withTimeout(ctx context.Context, header string) (context.Context, context.CancelFunc, error) {
	last := max(0, len(header)-1)
	count, err := strconv.ParseInt(header[:last], 10, 64)
	switch unit := timeoutUnits[header[last:]]; {
	case header != "" && (err != nil || unit == 0 || count < 0):
		return ctx, func() {}, status.Errorf(codes.InvalidArgument,
			"invalid grpc-timeout: %s; write it like 5S for seconds or 200m for milliseconds", header)
	case count == 0 || time.Duration(count) > math.MaxInt64/unit:
		return ctx, func() {}, nil
	default:
		ctx, cancel := context.WithTimeout(ctx, time.Duration(count)*unit)
		return ctx, cancel, nil
	}
}

// finish runs after every handler.
func (x *exchange) finish() {
	if x.download != nil {
		x.download.Close()
	}
	x.ReleaseRequest()
	x.limitWriteTime() // for what net/http writes after the handler
	if x.isReceived {
		admission.ConnectionOf(x.r).EndRequest()
	} else if !admission.DrainBody(x.w, x.r, x.began.Add(x.s.BodyTimeout)) {
		x.isBroken = true
	}
	if x.isBroken {
		panic(http.ErrAbortHandler)
	}
}

// metadataOf returns the gRPC metadata that a request's headers stand for.
func metadataOf(h http.Header) metadata.MD {
	md := metadata.MD{}
	for name, values := range h {
		if key, ok := strings.CutPrefix(name, "Grpc-Metadata-"); ok || name == "Authorization" || name == "X-Request-Id" {
			md.Append(key, values...)
		}
	}
	return md
}

// httpStatuses has the HTTP status of each gRPC code, as google.rpc.Code defines it.
var httpStatuses = map[codes.Code]int{
	codes.Canceled: 499, codes.InvalidArgument: 400, codes.DeadlineExceeded: 504, codes.NotFound: 404,
	codes.AlreadyExists: 409, codes.PermissionDenied: 403, codes.ResourceExhausted: 429, codes.FailedPrecondition: 400,
	codes.Aborted: 409, codes.OutOfRange: 400, codes.Unimplemented: 501, codes.Unavailable: 503,
	codes.Unauthenticated: 401,
}

func httpStatus(code codes.Code) int {
	if s, ok := httpStatuses[code]; ok {
		return s
	}
	return http.StatusInternalServerError
}

// refuse responds to a request that reaches no handler.
func (x *exchange) refuse(httpStatus int, message string) {
	code := codes.InvalidArgument
	switch httpStatus {
	case http.StatusForbidden:
		code = codes.PermissionDenied
	case http.StatusNotFound:
		code = codes.NotFound
	case http.StatusMethodNotAllowed:
		code = codes.Unimplemented
	case http.StatusServiceUnavailable:
		code = codes.Unavailable
	}
	x.writeError(httpStatus, code, message)
}

// errorBytesMax bounds an error's text, which may quote the request.
const errorBytesMax = 1 << 10

// writeError sends an error as the response, or as the last message of a stream. Besides the fields
// of etcd 3.6 and later it has those of earlier releases, which Patroni 3 and APISIX read.
func (x *exchange) writeError(httpStatus int, code codes.Code, message string) {
	if len(message) > errorBytesMax {
		message = strings.ToValidUTF8(message[:errorBytesMax], "") + "..."
	}
	document := map[string]any{"code": code, "message": message, "error": message}
	if x.route.sendsStream {
		document = map[string]any{"error": map[string]any{"code": code, "message": message,
			"grpc_code": code, "http_code": httpStatus, "http_status": http.StatusText(httpStatus)}}
	}
	line, _ := json.Marshal(document) // strings and numbers always have an encoding
	x.writeHeader(httpStatus)
	x.limitWriteTime()
	x.w.Write(append(line, '\n'))
}

// writeHeader begins the response, unless an earlier message of a stream has begun it.
func (x *exchange) writeHeader(httpStatus int) {
	if x.hasHeader {
		invariant.Assert(x.route.sendsStream, "only a stream of the gateway responds again (%d)", httpStatus)
		return
	}
	if x.hasHeader = true; !x.isReceived {
		admission.RespondBeforeBody(x.w, x.r)
	}
	if httpStatus == http.StatusTooManyRequests || httpStatus == http.StatusServiceUnavailable {
		x.w.Header().Set("Retry-After", "1") // etcd's errors have no place for that
	}
	x.w.Header().Set("Content-Type", "application/json")
	x.w.Header().Set("X-Content-Type-Options", "nosniff")
	x.w.WriteHeader(httpStatus)
}

// limitWriteTime gives a client of HTTP/2 Options.BodyTimeout to take the writes that no claim
// times. For HTTP/1.1, admission.Listener.WriteTimeout does that.
func (x *exchange) limitWriteTime() {
	if x.r.ProtoMajor == 2 {
		http.NewResponseController(x.w).SetWriteDeadline(time.Now().Add(x.s.BodyTimeout))
	}
}
