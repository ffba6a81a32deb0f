package httpapi

import (
	"math"
	"net/http"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/apidoc"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/cluster/server/statuspage"
	"github.com/lockstepdb/lockstep/kv"
)

// Server serves the public HTTP address and the admin address.
type Server struct {
	*service.Service
	History     *statuspage.History // the charts and elections of the status page
	description *apidoc.Description
	began       time.Time
}

// parseDescription parses the OpenAPI document once for all nodes of a process, since that takes
// longer than the rest of a node's start.
var parseDescription = sync.OnceValues(func() (*apidoc.Description, error) { return apidoc.Parse(apidoc.Source) })

// New returns the HTTP API of a service. It fails if the embedded OpenAPI document is malformed.
func New(s *service.Service) (*Server, error) {
	description, err := parseDescription()
	return &Server{Service: s, History: statuspage.NewHistory(), description: description, began: time.Now()}, err
}

// NewAdminServer returns the server of the admin address.
func (s *Server) NewAdminServer() *http.Server {
	return s.newHTTPServer(s.guardAdmin(s.adminMux()))
}

func (s *Server) newHTTPServer(handler http.Handler) *http.Server {
	return &http.Server{
		Handler:     handler,
		ConnContext: admission.WithConnection,
		ConnState:   admission.TrackHeaders,
		// bodies have their own deadline, see exchange.readBody
		ReadHeaderTimeout: s.ReadHeaderTimeout,
		IdleTimeout:       s.IdleTimeout,
		MaxHeaderBytes:    s.HeaderBytesMax,
		ErrorLog:          s.Log.ForHTTP(),
		// MaxHeaderBytes bounds them, and the API refuses too many with its own error.
		MaxHeaderValueCount: math.MaxInt,
	}
}

// NewPublicServer returns the server of the public HTTP address.
func (s *Server) NewPublicServer() *http.Server {
	h := s.newHTTPServer(s.withTracing(s.serveHTTP))
	h.Protocols = new(http.Protocols)
	h.Protocols.SetHTTP1(true)
	// exchange.writeHeader replaces this deadline when a response begins.
	h.WriteTimeout = s.RequestTimeout + service.ReplyGrace + 2*s.BodyTimeout
	// A path may name the longest key that etcd's API writes. With every byte escaped it would take
	// three times as much on each connection, so such a key goes into the body of a transaction.
	if len(s.EtcdAddresses) > 0 {
		h.MaxHeaderBytes = max(h.MaxHeaderBytes, kv.KeyBytesLimit+service.HeaderBytesSlack)
	}
	return h
}
