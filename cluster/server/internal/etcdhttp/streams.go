package etcdhttp

import (
	"context"
	"net/http"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// streamBytes estimates the memory of a stream of HTTP/2 besides its headers: its stack, and the
// buffers of a small request and response.
const streamBytes = 32 << 10

// holdStream counts a request against a quota, until its response has left. It returns false if it
// has refused the request. With HTTP/1.1 the limit on connections bounds all but long headers.
func (s *server) holdStream(w http.ResponseWriter, r *http.Request) bool {
	bytes := int64(len(r.RequestURI)) + service.HeaderBytes(r.Header)
	if r.ProtoMajor == 2 {
		bytes += streamBytes
	} else if bytes <= admission.SmallBytesMax {
		return true
	}
	route, _ := routeOf(r.URL.Path)
	hold := new(admission.Hold)
	s.InitHold(hold, service.MethodOf(route.fullMethod))
	if hold.Grow(bytes) {
		context.AfterFunc(r.Context(), hold.Close)
		return true
	}
	// The refusal has no body, since a client could hold that up by flow control.
	s.Metrics.CountFailure(service.FailOverloaded)
	w.Header().Set("Retry-After", "1")
	w.WriteHeader(http.StatusTooManyRequests)
	return false
}
