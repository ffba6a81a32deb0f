package service

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
)

// HeaderRequestID is the HTTP header, and the gRPC metadata key, of a request's id in the log.
const HeaderRequestID = "X-Request-Id"

// requestIDBytesMax bounds a request id that is accepted from a client.
const requestIDBytesMax = 128

// RequestLog logs requests: all of them at level debug, and failures as rate-limited warnings.
type RequestLog struct {
	Logger *slog.Logger
	prefix string // of generated request ids
	number atomic.Uint64

	// These are separate, so that an outage hides no denial, and many addresses hide no client of
	// the access list.
	failures, deniedKnown, deniedUnknown repeatLimiter
}

const (
	// repeatsPerMinute bounds the log lines about one subject, so that neither an outage nor a
	// client that repeats a request fills a disk.
	repeatsPerMinute = 5
	// subjectsMax bounds the memory of a repeatLimiter. Further subjects count as a single one.
	subjectsMax = 1000
)

// repeatLimiter rate-limits log lines for each subject, so that a frequent one hides no other.
type repeatLimiter struct {
	mu         sync.Mutex
	since      time.Time   // start of the current minute
	lines      map[any]int // admitted in that minute, by subject
	suppressed int
}

// admit reports whether a line about a subject may be written and, if so, how many lines about any
// subject were suppressed since the last admitted one.
func (r *repeatLimiter) admit(now time.Time, subject any) (suppressed int, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if now.Sub(r.since) >= time.Minute {
		r.since, r.lines = now, map[any]int{}
	}
	if len(r.lines) >= subjectsMax && r.lines[subject] == 0 {
		subject = nil
	}
	if r.lines[subject] == repeatsPerMinute {
		r.suppressed++
		return 0, false
	}
	r.lines[subject]++
	suppressed, r.suppressed = r.suppressed, 0
	return suppressed, true
}

// newRequestLog returns a log whose request ids include the start time, so that they differ between
// restarts.
func newRequestLog(logger *slog.Logger, node uint64, start time.Time) *RequestLog {
	return &RequestLog{Logger: logger, prefix: fmt.Sprintf("n%d-%x-", node, start.UnixMilli())}
}

// RequestID returns the client's request id if it is safe to log, and otherwise generates one.
func (l *RequestLog) RequestID(given string) string {
	if isValidRequestID(given) {
		return given
	}
	return l.prefix + strconv.FormatUint(l.number.Add(1), 10)
}

func isValidRequestID(id string) bool {
	if id == "" || len(id) > requestIDBytesMax {
		return false
	}
	for i := 0; i < len(id); i++ {
		if c := id[i]; !IsUnreserved(c) && strings.IndexByte(":/+=@,", c) < 0 {
			return false
		}
	}
	return true
}

// IsDebugEnabled reports whether every request is logged.
func (l *RequestLog) IsDebugEnabled() bool {
	return l.Logger.Enabled(context.Background(), slog.LevelDebug)
}

// Failure logs a failure unless it is the caller's fault.
func (l *RequestLog) Failure(o Origin, f *Failure) {
	if f.Status < http.StatusInternalServerError {
		return
	}
	if suppressed, ok := l.failures.admit(time.Now(), [...]any{o.Transport, o.Method, f.Reason}); ok {
		l.write(slog.LevelWarn, "request failed", suppressed, "request", l.RequestID(o.RequestID),
			"transport", o.Transport.String(), "method", o.Method.String(), "reason", ReasonName(f.Reason))
	}
}

// Limited logs a line that any request may cause, within the rate limit for its message.
func (l *RequestLog) Limited(level slog.Level, message string, args ...any) {
	if suppressed, ok := l.failures.admit(time.Now(), message); ok {
		l.write(level, message, suppressed, args...)
	}
}

func (l *RequestLog) write(level slog.Level, message string, suppressed int, args ...any) {
	if suppressed > 0 {
		args = append(args, "suppressed", suppressed)
	}
	l.Logger.Log(context.Background(), level, message, args...)
}

// Denied logs that the access list refused a caller, without key or value, and returns f. It does
// nothing if f is nil.
func (l *RequestLog) Denied(o Origin, f *Failure) *Failure {
	if f == nil {
		return nil
	}
	if suppressed, ok := l.admitDenial(o, time.Now()); ok {
		caller := ""
		if o.Grant != nil {
			caller = o.Grant.Name
		}
		args := []any{"transport", o.Transport.String(), "method", o.Method.String(), "caller", caller}
		if o.Grant == nil && o.Certificate != "" { // the operator may have forgotten its entry
			args = append(args, "certificate", o.Certificate)
		}
		if o.Grant == nil && o.Address.IsValid() {
			args = append(args, "address", o.Address.Unmap().String())
		}
		if o.RequestID != "" {
			args = append(args, "request", o.RequestID)
		}
		l.write(slog.LevelWarn, "request denied", suppressed, args...)
	}
	return f
}

// admitDenial applies the rate limit for a caller's denials.
func (l *RequestLog) admitDenial(o Origin, now time.Time) (suppressed int, ok bool) {
	if o.Grant != nil {
		return l.deniedKnown.admit(now, [...]any{o.Grant.Name, o.Method})
	}
	// The clients of a proxy share an address, so use what else distinguishes them.
	return l.deniedUnknown.admit(now, [...]any{admission.ClientOf(nil, o.Address), o.Certificate, o.Method})
}

// warnOfAccessList logs the likely mistakes in an access list, now and after each reload.
func (l *RequestLog) warnOfAccessList(list *access.List) {
	warn := func() {
		for _, warning := range list.Warnings() {
			l.Logger.Warn("the access file may have a mistake", "warning", warning)
		}
	}
	list.OnLoad(warn)
	warn()
}

// Panic logs a panic in a handler. A failed assertion ends the process instead.
func (l *RequestLog) Panic(id string, t Transport, k Method, value any, stack []byte) {
	exitOnViolation(value, stack)
	if suppressed, ok := l.failures.admit(time.Now(), [...]any{t, k, "panic"}); ok {
		l.write(slog.LevelError, "panic in a request handler", suppressed, "request", id, "transport", t.String(),
			"method", k.String(), "panic", fmt.Sprint(value), "stack", string(stack))
	}
}

// IsUnreserved reports whether c never needs escaping in a URI (RFC 3986, section 2.3).
func IsUnreserved(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.IndexByte("-_.~", c) >= 0
}
