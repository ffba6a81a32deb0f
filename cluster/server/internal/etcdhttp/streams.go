package etcdhttp

import (
	"net/http"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// streamBytes estimates the memory of a stream of HTTP/2 besides its headers: its stack, and the
// buffers of a small request and response.
const streamBytes = 32 << 10

// ServeHTTP serves a request within the node's memory. A call counts against a quota, and what
// needs no token against the budget Anonymous. With HTTP/1.1 the limit on connections bounds all
// but long headers.
func (s *server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	bytes := int64(len(r.RequestURI)) + service.HeaderBytes(r.Header)
	if r.ProtoMajor == 2 {
		bytes += streamBytes
	} else if bytes <= admission.SmallBytesMax {
		s.serve(w, r)
		return
	}
	var anonymous admission.Claim // its eviction closes the connection
	conn := admission.ConnectionOf(r)
	anonymous.Init(s.Anonymous, conn, conn)
	defer anonymous.Close()
	var hold admission.Hold
	defer hold.Close()
	route, isRoute := routeOf(r.URL.Path)
	method, served := service.MethodOf(route.fullMethod), false
	switch s.InitHold(&hold, method, conn); {
	case !isRoute || method.IsPublic():
		anonymous.Release(bytes)
		s.serve(w, r)
	case hold.Grow(bytes):
		served = s.serve(w, r)
	default: // the refusal has no body, since a client could hold that up by flow control
		s.Metrics.CountFailure(service.FailOverloaded)
		s.Leaving.Hurry()
		w.Header().Set("Retry-After", "1")
		w.WriteHeader(http.StatusTooManyRequests)
	}
	if r.ProtoMajor != 2 {
		return
	}
	// net/http would write the rest of the response after the handler, where nothing counts it.
	if served {
		rest := admission.NewDownload(s.Leaving, w, r)
		defer rest.Close()
		rest.Progress(0, 0, true)
	} else {
		hold.Close()
		anonymous.Release(bytes)
	}
	http.NewResponseController(w).Flush()
}
