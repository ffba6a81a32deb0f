package admission

import (
	"fmt"
	"testing"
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
