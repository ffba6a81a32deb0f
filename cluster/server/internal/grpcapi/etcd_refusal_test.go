package grpcapi

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"
)

// refuse returns for how long a server delays the refusal of one attempt.
func refuse(ctx context.Context, s *Server, conn *frameConn, method string, headers metadata.MD) time.Duration {
	began := time.Now()
	(&callState{Context: ctx, s: s, conn: conn, methodName: method, headers: headers}).
		delayRefusal(rpctypes.ErrGRPCNoLeader)
	return time.Since(began)
}

func timeoutAfter(t *testing.T, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), d)
	t.Cleanup(cancel)
	return ctx
}

func TestClientv3sAttemptsLastAlmostUntilItsDeadline(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := serverInOutage(t, 24*time.Hour)
		lasts := func(ctx context.Context) time.Duration {
			conns, began := make([]frameConn, 3), time.Now()
			for attempt := 0; attempt < 100 && ctx.Err() == nil; attempt++ {
				if attempt > 0 && attempt%2 == 0 { // clientv3's pause with three endpoints
					time.Sleep(25 * time.Millisecond)
				}
				refuse(ctx, s, &conns[attempt%3], "Range", clientv3Mark)
			}
			return time.Since(began)
		}
		for _, seconds := range []time.Duration{1, 10, 11, 15, 20, 30, 60, 90, 300} {
			timeout := seconds * time.Second
			require.GreaterOrEqual(t, lasts(timeoutAfter(t, timeout)), timeout*95/100, timeout)
		}
		require.Greater(t, lasts(timeoutAfter(t, time.Hour)), 10*time.Minute)
		require.Greater(t, lasts(t.Context()), 100*time.Second)
	})
}

func TestARefusalIsDelayedNoLongerThanNeeded(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const outage = time.Minute
		s, conn, began := serverInOutage(t, outage), &frameConn{}, time.Now()
		get := func(timeout time.Duration) time.Duration {
			return refuse(timeoutAfter(t, timeout), s, conn, "Range", clientv3Mark)
		}
		require.Zero(t, refuse(t.Context(), s, conn, "Put", clientv3Mark), "a call that is not repeated")
		require.Equal(t, noLeaderDelay, refuse(t.Context(), s, conn, "Range", bothMarks), "it requires a leader")
		require.Equal(t, time.Second, refuse(t.Context(), s, conn, "Range", clientv3Mark), "no deadline")
		for range 20 {
			require.Equal(t, noLeaderDelay, get(time.Hour), "first attempts with equal timeouts")
		}
		require.Equal(t, noLeaderDelay, get(10*time.Second), "a short deadline after long ones")
		require.Equal(t, 3*time.Second, get(30*time.Second), "a tenth of a shorter timeout")
		require.Equal(t, noLeaderDelayMax, get(10*time.Minute))

		others := &admission.Hold{Quota: s.Calls}
		require.True(t, others.Grow(s.Calls.Limit*3/4))
		require.Equal(t, noLeaderDelay, get(10*time.Minute), "many calls are held")
		others.Close()

		time.Sleep(outage - time.Second - time.Since(began))
		require.Equal(t, time.Second, get(10*time.Minute), "the node becomes ready")
		require.Equal(t, noLeaderDelay, get(10*time.Minute), "the node is ready")
	})
}
