package grpcapi

import (
	"testing"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// However clients vary what they send, the number of series stays within what this package names
// itself.
func TestCardinality(t *testing.T) {
	m, err := service.NewMetrics(prometheus.NewRegistry())
	require.NoError(t, err)
	for status := range 1000 {
		m.CountRequest(service.OverHTTP, service.MethodGet, service.HTTPCodeIndex(status))
	}
	for code := range 100 {
		m.CountRequest(service.OverGRPC, service.MethodGet, codeIndex(status.Error(codes.Code(code), "x")))
	}
	series := make(chan prometheus.Metric, 1000)
	m.Requests.Collect(series)
	require.LessOrEqual(t, len(series), len(service.HTTPCodes)+17)
	require.Less(t, len(service.HTTPCodes), service.CodeCount)
	for _, full := range []string{"", "/", "x", "/a/b", "/lockstep.kv.v1.KV/Nope", "/lockstep.kv.v1.KV"} {
		require.Equal(t, service.MethodOther, service.MethodOf(full))
	}
}

// A method without a row in the table would be served without a check of the caller's role.
func TestEveryRegisteredMethodIsInTheTable(t *testing.T) {
	m, err := service.NewMetrics(nil)
	require.NoError(t, err)
	s := New(&service.Service{Options: service.Options{}.WithDefaults(), Metrics: m})
	for _, g := range []*grpc.Server{s.NewNativeServer(), s.NewEtcdServer()} {
		for name, info := range g.GetServiceInfo() {
			for _, m := range info.Methods {
				require.NotEqual(t, service.MethodOther, service.MethodOf("/"+name+"/"+m.Name), "%s/%s", name, m.Name)
			}
		}
		g.Stop()
	}
}
