package httpapi

import (
	"fmt"
	"net/http"
	"runtime/debug"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// sessionsPath is where sessions are opened, and closed below it. It is outside of /v1/, where every path is a key.
const sessionsPath = "/sessions"

// Names of headers, as net/http writes them.
const (
	headerRevision       = "Lockstep-Revision"
	headerCreateRevision = "Lockstep-Create-Revision"
	headerVersion        = "Lockstep-Version"
	headerSession        = "Lockstep-Session"
	headerSequence       = "Lockstep-Sequence"
	headerAcknowledged   = "Lockstep-Acknowledged"
	headerNonce          = "Lockstep-Nonce"
	headerInstance       = "Lockstep-Instance"
)

// Header values that many responses share. Nobody changes them.
var (
	octetStream = []string{"application/octet-stream"}
	noCache     = []string{"no-cache"}
	nosniff     = []string{"nosniff"}
)

// exchange is one HTTP request on its way to its response.
type exchange struct {
	s      *Server
	w      http.ResponseWriter
	r      *http.Request
	path   string // raw
	query  string // raw
	id     string
	start  time.Time
	method service.Method
	grant  *access.Grant // the caller's; nil: it is not known, or has not been asked for
	// connection is set while the whole request is here and is not answered; nil until then.
	connection    *admission.Connection
	isEventStream bool // the request is for a watch as server-sent events
	status        int  // 0 until the response's header is written
	bytesIn       int  // bytes of key and value
	bytesOut      int  // bytes of value
}

// ServeHTTP answers one request of the public address. There is no mux: it would clean paths, and keys are not paths.
func (s *Server) serveHTTP(w http.ResponseWriter, r *http.Request) {
	target := r.RequestURI
	if target == "" { // a request that came by no connection
		target = r.URL.RequestURI()
	}
	x := exchange{s: s, w: w, r: r, start: time.Now(), method: service.MethodOther}
	x.path, x.query = SplitTarget(target)
	x.id = s.Log.RequestID(r.Header.Get(service.HeaderRequestID))
	w.Header()[service.HeaderRequestID] = []string{x.id}
	s.Metrics.Inflight[service.OverHTTP].Inc()
	defer x.finish()
	if r.Body == nil || r.Body == http.NoBody {
		x.markReceived()
	}
	x.route()
}

func (x *exchange) route() {
	if service.CountHeaders(x.r.Header) > x.s.HeadersMax {
		x.writeProblem(problemHeaders, fmt.Sprintf("A request has at most %d headers.", x.s.HeadersMax), nil)
		return
	}
	if x.handleCORS() {
		return
	}
	if detail := x.explainIgnoredHeader(); detail != "" {
		x.writeProblem(problemInvalid, detail, nil)
		return
	}
	switch {
	case strings.HasPrefix(x.path, KeyPrefix):
		x.serveKey()
	case x.path == keysPath:
		x.serveKeys()
	case x.path == txnPath:
		x.serveTxn()
	case x.path == compactPath:
		x.serveCompact()
	case x.path == limitsPath:
		x.serveLimits()
	case x.path == watchPath:
		x.serveWatch()
	case x.path == leasesPath:
		x.serveLeases()
	case strings.HasPrefix(x.path, leasesPath+"/"):
		x.serveLease(x.path[len(leasesPath)+1:])
	case x.path == sessionsPath:
		x.serveSessions()
	case strings.HasPrefix(x.path, sessionsPath+"/"):
		x.serveSession(x.path[len(sessionsPath)+1:])
	default:
		x.servePage()
	}
}

// markReceived says that the whole request is here.
func (x *exchange) markReceived() {
	x.connection = admission.ConnectionOf(x.r)
	x.connection.BeginRequest()
}

// finish counts and logs, and turns a panic into a 500 where that is still possible.
func (x *exchange) finish() {
	abort := false
	if v := recover(); v != nil {
		abort = x.handlePanic(v)
	}
	m := x.s.Metrics
	m.Inflight[service.OverHTTP].Dec()
	took := time.Since(x.start)
	x.annotateSpan()
	m.CountRequests(service.OverHTTP, x.method, service.HTTPCodeIndex(x.status), 1)
	if !x.method.IsLongLived() {
		m.ObserveDuration(service.OverHTTP, x.method, took)
	}
	m.ReceivedBytes[service.OverHTTP].Add(float64(x.bytesIn))
	m.SentBytes[service.OverHTTP].Add(float64(x.bytesOut))
	if x.s.Log.IsDebugEnabled() {
		x.s.Log.Logger.Debug("request", "request", x.id, "transport", "http", "method", x.r.Method, "path", x.path,
			"status", x.status, "took", took, "in", x.bytesIn, "out", x.bytesOut, "remote", x.r.RemoteAddr)
	}
	if x.connection != nil {
		x.connection.EndRequest()
	} else if !abort {
		abort = !linger(x.w, x.r, x.start.Add(x.s.BodyTimeout))
	}
	if abort {
		panic(http.ErrAbortHandler)
	}
}

// handlePanic says whether the connection must be closed, the only way to tell a client that half a response is no response.
func (x *exchange) handlePanic(v any) (abort bool) {
	if v == http.ErrAbortHandler {
		return true
	}
	x.s.Log.Panic(x.id, service.OverHTTP, x.method, v, debug.Stack())
	if x.status != 0 {
		return true
	}
	x.writeProblem(problemInternal, "", nil)
	return false
}

// writeHeader starts the response, which the client must take within Options.BodyTimeout.
func (x *exchange) writeHeader(status int) {
	x.status = status
	if d, ok := x.w.(interface{ SetWriteDeadline(time.Time) error }); ok {
		d.SetWriteDeadline(time.Now().Add(x.s.BodyTimeout)) // not supported by a recorder in tests, and then not needed
	}
	if x.unread() {
		x.answerFirst()
	}
	x.w.WriteHeader(status)
}

// respondWithAllow answers a method that the path does not take: OPTIONS with the list, others with 405.
func (x *exchange) respondWithAllow(list string) {
	x.w.Header().Set("Allow", list)
	if x.r.Method == http.MethodOptions {
		x.writeHeader(http.StatusNoContent)
		return
	}
	x.writeProblem(problemMethod, "", nil)
}

// redirectsWrites says whether a write that this node cannot take itself is redirected rather than forwarded.
func (s *Server) redirectsWrites() bool { return s.Writes != service.WritesForward }

// wouldRedirectWrite says that a write would be redirected, as far as this node knows.
func (s *Server) wouldRedirectWrite() bool {
	if !s.redirectsWrites() {
		return false
	}
	role := s.Backend.Status().Role
	return role.State != cluster.Leader && role.Leader != 0
}

// fail answers with a failure: 307 to the leader where the operation is one for the leader and redirects are on.
func (x *exchange) fail(f *service.Failure, leader uint64, detail string) {
	x.s.Metrics.CountFailure(f)
	if f.Status >= 500 {
		if suppressed, ok := x.s.Log.Admit(time.Now()); ok {
			x.s.Log.Failure(x.id, service.OverHTTP, x.method, f, suppressed)
		}
	}
	var hint *kvpb.LeaderHint
	if f.NeedsLeaderHint() {
		hint = x.s.LeaderHint(leader)
	}
	if f == service.FailNotLeader && hint.GetHttpAddress() != "" && hint.GetNode() != x.s.NodeID && (x.s.redirectsWrites() || x.method.ReadsFirst()) {
		x.redirect(hint)
		return
	}
	if detail = x.s.FailureDetail(f, detail); !x.refuseWithEvent(f, detail) {
		x.writeProblem(problemOf(f), detail, hint)
	}
}

// redirect sends the client to the leader, with path and query as they came.
func (x *exchange) redirect(hint *kvpb.LeaderHint) {
	scheme := "http://"
	if x.s.TLS != nil { // all nodes speak it, or none
		scheme = "https://"
	}
	location := scheme + hint.HttpAddress + RedirectPath(x.path)
	if x.query != "" {
		location += "?" + x.query
	}
	x.w.Header().Set("Location", location)
	x.writeProblem(problemRedirect, "Send the same request to the address in Location. Nothing was done here.", hint)
}
