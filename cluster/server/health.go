package server

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	healthpb "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/status"
)

// healthInterval is how often a watched health is looked at. A node does not report when it becomes ready.
const healthInterval = 200 * time.Millisecond

// readiness looks at the node for all who watch its health together, and wakes them when it has changed.
type readiness struct {
	ready func() bool

	mu       sync.Mutex
	watchers int
	now      bool
	changed  chan struct{} // closed at the next change
	stop     chan struct{} // closed when the last watcher leaves
}

// join begins to look for another watcher, which must call leave.
func (r *readiness) join() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.watchers++; r.watchers > 1 {
		return
	}
	r.now, r.changed, r.stop = r.ready(), make(chan struct{}), make(chan struct{})
	go r.follow(r.stop)
}

func (r *readiness) leave() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.watchers--; r.watchers == 0 {
		close(r.stop)
	}
}

func (r *readiness) follow(stop <-chan struct{}) {
	ticker := time.NewTicker(healthInterval)
	defer ticker.Stop()
	for {
		select {
		case <-stop:
			return
		case <-ticker.C:
			r.look()
		}
	}
}

// look returns whether the node is ready, and what is closed when that has changed.
func (r *readiness) look() (ready bool, changed <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if now := r.ready(); now != r.now {
		r.now = now
		close(r.changed)
		r.changed = make(chan struct{})
	}
	return r.now, r.changed
}

// healthService answers grpc.health.v1 with the node's readiness of the moment, which is why it is not grpc's own
// health.Server: that one keeps what it was last told.
type healthService struct {
	healthpb.UnimplementedHealthServer
	s *Server
}

// healthServices are the services whose health can be asked for; the empty one is the whole server.
var healthServices = []string{"", kvpb.KV_ServiceDesc.ServiceName, kvpb.Lease_ServiceDesc.ServiceName,
	kvpb.TTL_ServiceDesc.ServiceName, kvpb.Cluster_ServiceDesc.ServiceName}

func statusOf(service string, ready bool) healthpb.HealthCheckResponse_ServingStatus {
	switch {
	case !slices.Contains(healthServices, service):
		return healthpb.HealthCheckResponse_SERVICE_UNKNOWN
	case ready:
		return healthpb.HealthCheckResponse_SERVING
	}
	return healthpb.HealthCheckResponse_NOT_SERVING
}

func (h healthService) Check(_ context.Context, q *healthpb.HealthCheckRequest) (*healthpb.HealthCheckResponse, error) {
	serving := statusOf(q.Service, h.s.unready() == "")
	if serving == healthpb.HealthCheckResponse_SERVICE_UNKNOWN {
		return nil, status.Error(codes.NotFound, "unknown service")
	}
	return &healthpb.HealthCheckResponse{Status: serving}, nil
}

func (h healthService) List(context.Context, *healthpb.HealthListRequest) (*healthpb.HealthListResponse, error) {
	r := &healthpb.HealthListResponse{Statuses: map[string]*healthpb.HealthCheckResponse{}}
	ready := h.s.unready() == ""
	for _, service := range healthServices {
		r.Statuses[service] = &healthpb.HealthCheckResponse{Status: statusOf(service, ready)}
	}
	return r, nil
}

// Watch reports the health and each change of it, and ends when the server stops.
func (h healthService) Watch(q *healthpb.HealthCheckRequest, stream grpc.ServerStreamingServer[healthpb.HealthCheckResponse]) error {
	h.s.readiness.join()
	defer h.s.readiness.leave()
	last := healthpb.HealthCheckResponse_UNKNOWN
	for {
		draining := h.s.isDraining() // before the look, so that the last status is that of a stopping server
		ready, changed := h.s.readiness.look()
		if serving := statusOf(q.Service, ready); serving != last {
			last = serving
			if err := stream.Send(&healthpb.HealthCheckResponse{Status: serving}); err != nil {
				return err
			}
		}
		if draining {
			return failStopping.err("", nil)
		}
		select {
		case <-changed:
		case <-h.s.draining:
		case <-stream.Context().Done():
			return status.FromContextError(stream.Context().Err()).Err()
		}
	}
}
