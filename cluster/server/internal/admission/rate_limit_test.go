package admission

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestRatesAreBounded(t *testing.T) {
	r := NewRateLimiter(1, 2)
	now := time.Now()
	for i := range clientsMax {
		require.True(t, r.Allow(client{name: fmt.Sprint(i)}, now))
	}
	late := func(name string) bool { return r.Allow(client{name: name}, now) }
	require.True(t, late("a"))
	require.True(t, late("b"))
	require.False(t, late("c"), "those without room share a bucket")
	require.Len(t, r.buckets, clientsMax)
	now = now.Add(sweepInterval)
	require.True(t, late("c"))
	require.Len(t, r.buckets, 1, "full buckets are forgotten")
}

func TestWaitingMessagesLeaveTokensForCalls(t *testing.T) {
	r, c, now := NewRateLimiter(1, 1), client{name: "a"}, time.Now()
	require.True(t, r.Wait(t.Context(), c))
	require.True(t, r.Allow(c, now))
	require.False(t, r.Allow(c, now))
}

// countRefused starts n goroutines that call wait, and returns how many are refused at once.
func countRefused(ctx context.Context, n int, wait func(context.Context, client) bool, c client) int {
	var refused atomic.Int64
	for range n {
		go func() {
			if !wait(ctx, c) {
				refused.Add(1)
			}
		}()
	}
	synctest.Wait()
	return int(refused.Load())
}

func TestALoginWaitsForAtMostASecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, c := NewRateLimiter(8, 2), client{name: "a"}
		require.Zero(t, countRefused(t.Context(), 100, r.Wait, c), "messages wait longer, in another bucket")
		require.Equal(t, 1000-2-8, countRefused(t.Context(), 1000, r.WaitForLogin, c))
		time.Sleep(loginWaitMax)
		require.Equal(t, 1000-8, countRefused(t.Context(), 1000, r.WaitForLogin, c), "refusals took no tokens")
	})
}

func TestWaitersAreBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r := NewRateLimiter(1, 1)
		ctx, cancel := context.WithCancel(t.Context())
		for i, free := 0, waitersMax; i < 15; i++ {
			waiting := waitersMax - countRefused(ctx, 1+waitersMax, r.Wait, client{name: fmt.Sprint(i)})
			require.Equal(t, (free+1)/2, waiting, "the first needs no place, and the others get half of the rest")
			free -= waiting
		}
		require.Equal(t, waitersMax, r.waiters)
		cancel()
		synctest.Wait()
		require.Zero(t, r.waiters)
		require.Zero(t, countRefused(t.Context(), 10, r.Wait, client{name: "0"}))
	})
}
