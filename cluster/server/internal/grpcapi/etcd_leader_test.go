package grpcapi

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"
)

var (
	clientv3Mark = metadata.Pairs(rpctypes.MetadataClientAPIVersionKey, "3.7")
	leaderMark   = metadata.Pairs(rpctypes.MetadataRequireLeaderKey, rpctypes.MetadataHasLeader)
	bothMarks    = metadata.Join(clientv3Mark, leaderMark)
)

// serverInOutage returns a server whose node is not ready for a time that begins now. It needs
// synctest's clock.
func serverInOutage(t *testing.T, length time.Duration) *Server {
	s, began := &Server{Service: &service.Service{Calls: &admission.Quota{Limit: 1 << 20}}}, time.Now().Add(time.Minute)
	s.readiness.isReady = func() bool { return time.Since(began) < 0 || time.Since(began) >= length }
	s.readiness.subscribe() // as ServeEtcd does
	t.Cleanup(s.readiness.unsubscribe)
	time.Sleep(time.Until(began))
	synctest.Wait()
	return s
}

func TestWhenStreamsThatRequireALeaderEnd(t *testing.T) {
	t.Parallel()
	const keepAlive, watch, second = service.MethodKeepAlive, service.MethodWatches, time.Second
	const survives = time.Minute
	for name, test := range map[string]struct {
		method               service.Method
		headers              metadata.MD
		outage, opens, lasts time.Duration // opens counts from the start of the outage
	}{
		"jetcd's keep-alives in a short outage":      {keepAlive, leaderMark, 4 * second, 0, survives},
		"jetcd's keep-alives in a long outage":       {keepAlive, leaderMark, time.Hour, 0, 5 * second},
		"jetcd's new keep-alives early in an outage": {keepAlive, leaderMark, 4 * second, second, survives},
		"jetcd's new keep-alives later in an outage": {keepAlive, leaderMark, time.Hour, 2 * second, 0},
		"jetcd's new keep-alives after an outage":    {keepAlive, leaderMark, 9 * second, 10 * second, survives},
		"clientv3's KeepAlive":                       {keepAlive, bothMarks, 4 * second, 0, 2 * second},
		"clientv3's new KeepAlive":                   {keepAlive, bothMarks, 4 * second, second, 0},
		"watches":                                    {watch, leaderMark, 4 * second, 0, 2 * second},
		"new watches":                                {watch, leaderMark, 4 * second, second, 0},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, began := serverInOutage(t, test.outage), time.Now()
				check := func(*callState) error {
					if s.readiness.isReady() || time.Since(began) == 0 { // it came just in time
						return nil
					}
					return rpctypes.ErrGRPCNoLeader
				}
				time.Sleep(test.opens)
				ctx, cancel := context.WithTimeout(t.Context(), survives)
				defer cancel()
				_ = s.handleWhileLeaderKnown(&callState{method: test.method, headers: test.headers}, check,
					func() error { <-ctx.Done(); return nil })
				require.Equal(t, test.lasts, time.Since(began)-test.opens)
			})
		})
	}
}
