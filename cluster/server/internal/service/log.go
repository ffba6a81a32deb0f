package service

import (
	"context"
	"fmt"
	"log/slog"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/loglimit"
)

// HeaderRequestID is the HTTP header, and the gRPC metadata key, of a request's id in the log.
const HeaderRequestID = "X-Request-Id"

// warningsPerSecond bounds the lines about failed requests, so that an outage does not fill a disk with them.
const warningsPerSecond = 10

// requestIDBytesMax bounds an X-Request-Id that is taken over from a client.
const requestIDBytesMax = 128

// RequestLog writes the lines about requests: each at debug, failures at warn and limited.
type RequestLog struct {
	Logger *slog.Logger
	prefix string // of request ids that are made here
	number atomic.Uint64

	warnings loglimit.Limiter
}

// newRequestLog makes ids from the time of the start, so that those of two runs differ.
func newRequestLog(logger *slog.Logger, node uint64, start time.Time) *RequestLog {
	return &RequestLog{Logger: logger, prefix: fmt.Sprintf("n%d-%x-", node, start.UnixMilli()),
		warnings: loglimit.Limiter{Every: time.Second, Lines: warningsPerSecond}}
}

// RequestID is the caller's request id if it is a harmless one, otherwise a new one.
func (l *RequestLog) RequestID(given string) string {
	if validRequestID(given) {
		return given
	}
	return l.prefix + strconv.FormatUint(l.number.Add(1), 10)
}

func validRequestID(id string) bool {
	if id == "" || len(id) > requestIDBytesMax {
		return false
	}
	for i := 0; i < len(id); i++ {
		if c := id[i]; !IsUnreserved(c) && c != ':' && c != '/' && c != '+' && c != '=' && c != '@' && c != ',' {
			return false
		}
	}
	return true
}

func (l *RequestLog) IsDebugEnabled() bool {
	return l.Logger.Enabled(context.Background(), slog.LevelDebug)
}

// Admit says whether another warning may be written now, and how many were not since the last.
func (l *RequestLog) Admit(now time.Time) (suppressed int, ok bool) {
	return l.warnings.Admit(now, "")
}

// Failure reports a failure that is not the caller's fault, after admit.
func (l *RequestLog) Failure(id string, t Transport, k Method, f *Failure, suppressed int) {
	args := []any{"request", id, "transport", t.String(), "method", k.String(), "reason", ReasonName(f.Reason)}
	if suppressed > 0 {
		args = append(args, "suppressed", suppressed)
	}
	l.Logger.Warn("request failed", args...)
}

// denied reports a caller that was turned away, after admit.
func (l *RequestLog) denied(id string, t Transport, k Method, caller string, suppressed int) {
	args := []any{"transport", t.String(), "method", k.String(), "caller", caller}
	if id != "" {
		args = append(args, "request", id)
	}
	if suppressed > 0 {
		args = append(args, "suppressed", suppressed)
	}
	l.Logger.Warn("request denied", args...)
}

// Panic reports a defect. It is never limited.
func (l *RequestLog) Panic(id string, t Transport, k Method, value any, stack []byte) {
	l.Logger.Error("panic in a request handler", "request", id, "transport", t.String(), "method", k.String(),
		"panic", fmt.Sprint(value), "stack", string(stack))
}

// IsUnreserved is RFC 3986's set of characters that never need escaping.
func IsUnreserved(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.IndexByte("-_.~", c) >= 0
}
