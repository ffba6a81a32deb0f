package grpcapi

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"
)

func TestOnlyRefusalsOfRepeatedCallsAreDelayed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		delays := map[string]time.Duration{"Range": noLeaderDelay, "Put": 0}
		clientv3 := metadata.Pairs(rpctypes.MetadataClientAPIVersionKey, "3.7")
		for method, want := range delays {
			s := &Server{Service: &service.Service{}}
			c := &callState{Context: t.Context(), s: s, methodName: method, headers: clientv3}
			began := time.Now()
			c.delayRefusal(rpctypes.ErrGRPCNoLeader)
			require.Equal(t, want, time.Since(began), method)
		}
	})
}
