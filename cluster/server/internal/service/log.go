package service

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/loglimit"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
)

// HeaderRequestID is the HTTP header, and the gRPC metadata key, of a request's id in the log.
const HeaderRequestID = "X-Request-Id"

// warningsPerSecond bounds the log lines about failed requests, so that an outage does not fill a
// disk with them.
const warningsPerSecond = 10

// requestIDBytesMax bounds a request id that is accepted from a client.
const requestIDBytesMax = 128

// RequestLog logs requests: all of them at level debug, and failures as rate-limited warnings.
type RequestLog struct {
	Logger *slog.Logger
	prefix string // of generated request ids
	number atomic.Uint64

	warnings, denials loglimit.Limiter // separate, so that an outage hides no denial
	// The first denial of a client in each second is logged besides those that denials admits.
	// Unknown clients are kept apart, so that many addresses hide no client of the access list.
	deniedKnown, deniedUnknown recentClients
}

// recentClientsMax bounds a recentClients, and so the lines per second that it adds to the log.
const recentClientsMax = 50

// recentClients is the set of clients that were added in the current second.
type recentClients struct {
	mu      sync.Mutex
	since   time.Time
	clients []any
}

// add reports whether it has added a client, which it does if the client is new and there is room.
func (r *recentClients) add(now time.Time, client any) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if now.Sub(r.since) >= time.Second {
		r.since, r.clients = now, r.clients[:0]
	}
	if len(r.clients) == recentClientsMax || slices.Contains(r.clients, client) {
		return false
	}
	r.clients = append(r.clients, client)
	return true
}

// newRequestLog returns a log whose request ids include the start time, so that they differ between
// restarts.
func newRequestLog(logger *slog.Logger, node uint64, start time.Time) *RequestLog {
	return &RequestLog{Logger: logger, prefix: fmt.Sprintf("n%d-%x-", node, start.UnixMilli()),
		warnings: loglimit.Limiter{Every: time.Second, Lines: warningsPerSecond},
		denials:  loglimit.Limiter{Every: time.Second, Lines: warningsPerSecond}}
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
	if suppressed, ok := l.admit(time.Now()); ok {
		l.warn("request failed", suppressed, "request", l.RequestID(o.RequestID),
			"transport", o.Transport.String(), "method", o.Method.String(), "reason", ReasonName(f.Reason))
	}
}

// admit reports whether the rate limit allows another warning, and how many it suppressed since the
// last one.
func (l *RequestLog) admit(now time.Time) (suppressed int, ok bool) {
	return l.warnings.Admit(now, "")
}

func (l *RequestLog) warn(message string, suppressed int, args ...any) {
	if suppressed > 0 {
		args = append(args, "suppressed", suppressed)
	}
	l.Logger.Warn(message, args...)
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
		l.warn("request denied", suppressed, args...)
	}
	return f
}

// admitDenial is admit for a denial. A client that repeats a request uses up only the lines that
// all clients share, and not the first line of another client.
func (l *RequestLog) admitDenial(o Origin, now time.Time) (suppressed int, ok bool) {
	if o.Grant != nil {
		ok = l.deniedKnown.add(now, o.Grant.Name)
	} else { // the clients of a proxy share an address, so use what else distinguishes them
		isLogin := o.Method == MethodAuthenticate
		ok = l.deniedUnknown.add(now, [...]any{admission.ClientOf(nil, o.Address), o.Certificate, isLogin})
	}
	if ok {
		return 0, true
	}
	return l.denials.Admit(now, "")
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

// Panic logs a panic in a handler. It is not rate-limited.
func (l *RequestLog) Panic(id string, t Transport, k Method, value any, stack []byte) {
	l.Logger.Error("panic in a request handler", "request", id, "transport", t.String(), "method", k.String(),
		"panic", fmt.Sprint(value), "stack", string(stack))
}

// IsUnreserved reports whether c never needs escaping in a URI (RFC 3986, section 2.3).
func IsUnreserved(c byte) bool {
	return 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.IndexByte("-_.~", c) >= 0
}
