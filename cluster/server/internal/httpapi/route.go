package httpapi

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// Paths that responses refer to. They are outside of KeyPrefix, where every path is a key.
const (
	keysPath     = "/keys"
	leasesPath   = "/leases"
	sessionsPath = "/sessions"
	limitsPath   = "/limits"
)

// route is the handler of one HTTP method on one path.
type route struct {
	verb   string
	method service.Method
	serve  func(*exchange)
	// hasKeys means that the URL names a key or a range, which serve authorizes once it has parsed
	// it. Other routes are authorized before serve runs.
	hasKeys bool
}

// routes has the operations of the public address by path pattern; see also pages.
var routes = map[string][]route{
	KeyPrefix: {
		{"GET", service.MethodGet, (*exchange).serveGet, true},
		{"HEAD", service.MethodHead, (*exchange).serveGet, true},
		{"PUT", service.MethodPut, (*exchange).serveWrite, true},
		{"DELETE", service.MethodDelete, (*exchange).serveWrite, true},
	},
	keysPath: {
		{"GET", service.MethodList, (*exchange).serveList, true},
		{"DELETE", service.MethodDelete, (*exchange).serveDeleteRange, true},
	},
	"/watch":   {{"GET", service.MethodWatch, (*exchange).serveWatch, true}},
	"/txn":     {{"POST", service.MethodTxn, (*exchange).serveTxn, false}},
	"/compact": {{"POST", service.MethodCompact, (*exchange).serveCompact, false}},
	limitsPath: {
		{"GET", service.MethodLimits, (*exchange).serveLimits, false},
		{"HEAD", service.MethodLimits, (*exchange).serveLimits, false},
		{"PUT", service.MethodLimits, (*exchange).serveLimits, false},
	},
	leasesPath: {
		{"GET", service.MethodListLeases, (*exchange).serveListLeases, false},
		{"POST", service.MethodGrantLease, (*exchange).serveGrantLease, false},
	},
	"/leases/{id}": {
		{"GET", service.MethodGetLease, (*exchange).serveGetLease, false},
		{"DELETE", service.MethodRevokeLease, (*exchange).serveRevokeLease, false},
	},
	"/leases/{id}/keep-alive": {{"POST", service.MethodKeepAlive, (*exchange).serveKeepAlive, false}},
	sessionsPath:              {{"POST", service.MethodOpenSession, (*exchange).serveOpenSession, false}},
	"/sessions/{id}":          {{"DELETE", service.MethodCloseSession, (*exchange).serveCloseSession, false}},
}

// matchPath returns the routes of a raw path, and the lease or session that it names.
func matchPath(path string) (matched []route, id string) {
	if strings.HasPrefix(path, KeyPrefix) {
		return routes[KeyPrefix], ""
	}
	if id, ok := strings.CutPrefix(path, sessionsPath+"/"); ok {
		return routes["/sessions/{id}"], id
	}
	id, ok := strings.CutPrefix(path, leasesPath+"/")
	if !ok {
		return routes[path], ""
	}
	if decoded, err := url.PathUnescape(id); err == nil { // the id may be in quotes, as in JSON
		id = decoded
	}
	if id, ok = strings.CutSuffix(id, "/keep-alive"); ok {
		return routes["/leases/{id}/keep-alive"], id
	}
	return routes["/leases/{id}"], id
}

// enter counts long headers, and waits for the request's turn in overload. It returns false if it
// has responded.
func (x *exchange) enter() bool {
	bytes := int64(len(x.r.RequestURI)) + service.HeaderBytes(x.r.Header)
	if bytes > admission.SmallBytesMax && !x.hold.Grow(bytes) {
		return x.check(service.QuotaFull(x.hold.Quota))
	}
	return x.hasUnreadBody() || x.enterGate() // a body is read first, since its client may be slow
}

// enterGate waits for the request's turn, if it needs one. It returns false if it has responded.
func (x *exchange) enterGate() bool {
	if !x.Method.IsGated() || x.hasEntered {
		return true
	}
	x.hasEntered = x.check(x.s.Enter(x.r.Context()))
	return x.hasEntered
}

// leaveGate ends the request's turn, if it has one. That must precede any wait for its client.
func (x *exchange) leaveGate() {
	if x.hasEntered {
		x.hasEntered = false
		x.s.Gate.Leave()
	}
}

// dispatch makes the checks that apply to all requests, and calls the handler.
func (x *exchange) dispatch() {
	if service.CountHeaders(x.r.Header) > x.s.HeadersMax {
		x.writeProblem(problemHeaders, fmt.Sprintf("A request has at most %d headers.", x.s.HeadersMax))
		return
	}
	if x.s.AddCORSHeaders(x.w.Header(), x.r) {
		x.writeHeader(http.StatusNoContent)
		return
	}
	if detail := x.explainIgnoredHeader(); detail != "" {
		x.failInvalid(detail)
		return
	}
	matched, id := matchPath(x.path)
	if matched == nil {
		x.servePage()
		return
	}
	for _, r := range matched {
		if r.verb == x.r.Method {
			x.Method, x.pathID, x.Hold = r.method, id, &x.hold
			x.s.InitHold(x.Hold, x.Method, admission.ConnectionOf(x.r))
			if x.enter() && (r.hasKeys || x.authorize(nil) && x.checkOrigin()) {
				r.serve(x)
			}
			return
		}
	}
	allowed := ""
	for _, r := range matched {
		allowed += r.verb + ", "
	}
	x.respondWithAllow(allowed + "OPTIONS")
}
