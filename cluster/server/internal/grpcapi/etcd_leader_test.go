package grpcapi

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

func TestOnlyRefusalsOfRepeatedCallsAreDelayed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		delays := map[service.Method]time.Duration{service.MethodRange: noLeaderDelay, service.MethodPut: 0}
		for method, want := range delays {
			c := &callState{Context: t.Context(), s: &Server{Service: &service.Service{}}, method: method}
			began := time.Now()
			c.delayRefusal(rpctypes.ErrGRPCNoLeader)
			require.Equal(t, want, time.Since(began), method)
		}
	})
}
