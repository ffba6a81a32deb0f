package grpcapi

import (
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"google.golang.org/grpc"
)

// AddEtcdMetrics creates the series of each method of etcd's API that g serves. Health checks are
// left out, since a call does not know on which port it arrived.
func (s *Server) AddEtcdMetrics(g *grpc.Server) {
	for name, info := range g.GetServiceInfo() {
		for _, m := range info.Methods {
			if transportOf("/"+name+"/"+m.Name) == service.OverEtcd {
				s.Metrics.Etcd.AddMethod(name, m)
			}
		}
	}
}
