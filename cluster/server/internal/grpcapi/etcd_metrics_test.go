package grpcapi

import (
	"context"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

func TestHandledCodeSeparatesTheClientsChoiceFromTheNodesFault(t *testing.T) {
	const took = time.Hour
	// ended returns a cancelled context that had so much time left.
	ended := func(left time.Duration) context.Context {
		ctx, cancel := context.WithTimeout(t.Context(), left)
		cancel()
		return ctx
	}
	for _, test := range []struct {
		name       string
		call       *callState
		code, want codes.Code
	}{
		{"unknown outcome", &callState{Context: t.Context()}, codes.Unknown, codes.Unknown},
		{"answered in time", &callState{Context: ended(0)}, codes.OK, codes.OK},
		{"message too large", &callState{Context: ended(took)}, codes.ResourceExhausted, codes.ResourceExhausted},
		{"cancelled", &callState{Context: ended(took)}, codes.Unknown, codes.Canceled},
		{"send to a client that left", &callState{Context: ended(took)}, codes.Unavailable, codes.Canceled},
		{"reset at the deadline", &callState{Context: ended(time.Second)}, codes.Canceled, codes.DeadlineExceeded},
		{"deadline of a watch", &callState{Context: ended(0), method: service.MethodWatches},
			codes.DeadlineExceeded, codes.Canceled},
		{"refused", &callState{Context: ended(took), refusal: service.FailDeadline},
			codes.Unavailable, codes.Unavailable},
	} {
		require.Equal(t, test.want, test.call.handledCode(status.Error(test.code, ""), took), test.name)
	}
	closing := status.Error(codes.Unavailable, "transport is closing")
	require.Equal(t, codes.Canceled, (&callState{Context: t.Context()}).handledCode(closing, took))
}

// countingOfAPut returns a function that does all that etcd's series add to a call.
func countingOfAPut(t testing.TB) func() {
	m, err := service.NewMetrics(nil)
	require.NoError(t, err)
	m.Etcd.AddMethod("etcdserverpb.KV", grpc.MethodInfo{Name: "Put"})
	require.Nil(t, m.Etcd.Method(service.MethodPut, "/lockstep.kv.v1.KV/Put"))
	headers := map[string][]string{"client-api-version": {"3.7"}}
	return func() {
		one := m.Etcd.Method(service.MethodPut, "/etcdserverpb.KV/Put")
		if one == nil {
			t.Fatal("the method has no series")
		}
		one.CountStarted()
		one.CountReceived(100)
		one.CountSent(30)
		one.CountClientVersion(headers)
		one.CountHandled(codes.OK, time.Millisecond)
	}
}

func TestCountingACallOfEtcdAllocatesNothing(t *testing.T) {
	require.Zero(t, testing.AllocsPerRun(100, countingOfAPut(t)))
}

func BenchmarkCountingACallOfEtcd(b *testing.B) {
	count := countingOfAPut(b)
	for b.Loop() {
		count()
	}
}
